import { markup } from './markup.ts';

/** The style and the script of a status page. They are part of it, so a visit takes one request. */

const DARK = markup`color-scheme: dark; --ground: #0b1220; --ink: #e9eef6; --note: #8a97a9; --line: #2a364a;
  --ok: #56b1f2; --day: #56b1f2; --warn: #f0c81a; --dip: #f0c81a; --down: #ff8473; --planned: #ae8efb`;

export const STYLE = markup`<style>
:root { color-scheme: light; --ground: #fff; --ink: #0b1220; --note: #565f6d; --line: #cdd3db;
  --ok: #17649f; --day: #329be3; --warn: #895404; --dip: #c47d12; --down: #95030b; --planned: #1e1470 }
@media (prefers-color-scheme: dark) { :root.auto { ${DARK} } }
:root.dark { ${DARK} }
* { margin: 0; padding: 0 }
body { max-width: 760px; margin: auto; padding: clamp(20px, 6vw, 56px) 16px; background: var(--ground); color: var(--ink);
  font: 15px/1.5 system-ui, sans-serif; overflow-wrap: anywhere }
header { display: flex; flex-wrap: wrap; gap: 8px 16px; align-items: center; margin-bottom: 6px }
header img { height: 48px; max-width: 240px; padding: 4px; border-radius: 6px; background: #fff; object-fit: contain }
nav { display: flex; flex-wrap: wrap; gap: 4px 20px; margin-top: 6px }
h1 { font-size: 26px; line-height: 1.25 }
h2 { margin: 32px 0 8px; font-size: 17px }
h3 { font-size: 15px }
a { color: inherit }
ul { list-style: none }
li, article { padding: 12px 0; border-top: 1px solid var(--line) }
.row { display: flex; flex-wrap: wrap; gap: 0 16px; align-items: baseline; justify-content: space-between }
.note { color: var(--note); font-size: 13px }
.text { white-space: pre-line }
.update { margin-top: 10px; padding-left: 12px; border-left: 2px solid var(--line) }
.banner { margin: 20px 0; padding: 14px 16px; border: 1px solid; border-left-width: 6px; border-radius: 6px; font-size: 18px; font-weight: 600 }
.operational { color: var(--ok) }
.degraded, .incident { color: var(--warn) }
.outage { color: var(--down) }
.maintenance { color: var(--planned) }
.unknown { color: var(--note) }
.days { display: flex; gap: min(2px, .3vw); align-items: end; height: 28px; margin: 4px 0 }
.days > * { flex: 1; height: 14px; border-radius: 2px; background: var(--day) }
.days > .none { height: 4px; background: var(--line) }
.days > .dip { height: 21px; background: var(--dip) }
.days > .low { height: 28px; background: var(--down) }
footer { margin-top: 32px }
body:not(.stale) #stale, .stale #state { display: none }
.stale main { filter: grayscale(1) }
</style>`;

/** Writes times in the reader's zone and refreshes the page. Unlike a reload, a failed refresh is tried again. */
export const SCRIPT = markup`<script>
const localize = () => {
  const style = { month: 'short', day: 'numeric', hour: '2-digit', minute: '2-digit', timeZoneName: 'short' };
  for (const time of document.querySelectorAll('time'))
    time.textContent = new Date(time.dateTime).toLocaleString(document.documentElement.lang, style);
};
let shown = '';
const refresh = async () => {
  const signal = AbortSignal.timeout(15000);
  try {
    // A sandboxed frame may not read the answer, only learn that there is one.
    if (origin === 'null') return await fetch(location.href, { mode: 'no-cors', signal }).then(() => location.reload());
    const response = await fetch(location.href, { signal, redirect: 'manual' });
    // The login page of a proxy can't be shown in a frame.
    const needsLogin = top === self && (response.type === 'opaqueredirect' || [401, 403].includes(response.status));
    if (response.status === 404 || needsLogin) return location.reload();
    const html = await response.text();
    const main = new DOMParser().parseFromString(html, 'text/html').querySelector('main#status');
    if (!response.ok || main === null) throw new Error('no status page');
    if (html !== shown) document.querySelector('main').replaceWith(main);
    shown = html;
    document.body.className = '';
    localize();
  } catch {
    document.body.className = 'stale';
  }
};
localize();
setInterval(refresh, 30000);
document.addEventListener('visibilitychange', () => document.hidden || refresh());
</script>`;
