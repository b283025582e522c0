import { iso } from '#lib/http/dto.ts';
import { localeOf } from '#lib/messages/lang.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { renderText } from '#lib/messages/render.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';

import type { PublicStatus } from './api/schema.ts';
import { SCRIPT, STYLE } from './assets.ts';
import { link, withLinks } from './links.ts';
import { markup, utcText } from './markup.ts';
import type { Markup } from './markup.ts';

type Translate = (code: string, params?: Text['params']) => string;

export const THEMES = ['light', 'dark', 'auto'] as const;
export type Theme = (typeof THEMES)[number];

/** A day with less uptime is drawn as a large outage. */
const LOW_PERCENT = 99;
const MINUTE_MS: Ms = 60_000;

const time = (at: string): Markup => markup`<time datetime="${at}">${utcText(at)}</time>`;

const section = (title: string, items: readonly Markup[]): Markup | false =>
  items.length > 0 && markup`<section><h2>${title}</h2>${items}</section>`;

const component = (
  { name, state, isPartial, uptimePercent, days }: PublicStatus['components'][number],
  t: Translate,
): Markup => {
  const uptime = (percent: number | null): string =>
    percent === null ? t('status.no-data') : t('status.uptime', { percent });
  const bars = days.map(({ date, uptimePercent: percent }) => {
    const look = percent === null ? 'none' : percent < LOW_PERCENT ? 'low' : percent < 100 ? 'dip' : 'full';
    return markup`<span role="img" class="${look}" title="${date}: ${uptime(percent)}"></span>`;
  });
  return markup`<li><p class="row"><b>${name}</b> <span class="${state}">${t(`status.state.${isPartial ? 'partial-outage' : state}`)}</span></p>
<div class="days">${bars}</div>
<p class="row note"><span>${days[0]?.date ?? ''}</span> <span>${uptime(uptimePercent)}</span> <span>${t('status.today')}</span></p></li>`;
};

/** Leaves out the first days if nothing was observed on them, as on a new page. */
const sinceObserved = (components: PublicStatus['components']): PublicStatus['components'] => {
  const first = components[0]?.days.findIndex((_, i) =>
    components.some(({ days }) => days[i]?.uptimePercent != null),
  );
  return components.map((each) => ({ ...each, days: each.days.slice(Math.max(0, first ?? 0)) }));
};

/** Components without a group come first. Groups follow in the order of their first components. */
const componentSections = ({ components }: PublicStatus, t: Translate): Markup[] =>
  [...Map.groupBy(sinceObserved(components), ({ group }) => group ?? null)]
    .sort(([a], [b]) => Number(a !== null) - Number(b !== null))
    .map(
      ([group, own]) =>
        markup`<section><h2>${group ?? t('status.components')}</h2><ul>${own.map((each) => component(each, t))}</ul></section>`,
    );

const notice = (
  { id, title, window, components, updates }: PublicStatus['notices'][number],
  t: Translate,
): Markup => {
  const written = updates.map(
    ({
      at,
      state,
      text,
    }) => markup`<div class="update"><p><b>${t(`status.update.${state}`)}</b> <span class="note">${time(at)}</span></p>
<p class="text">${withLinks(text)}</p></div>`,
  );
  return markup`<article id="${id}"><h3>${title}</h3>
${window !== null && markup`<p>${time(window.startsAt)} &ndash; ${time(window.endsAt)}</p>`}
<p class="note">${components.join(', ')}</p>${written}</article>`;
};

const outage = (
  { component: name, from, to, isPartial }: PublicStatus['outages'][number],
  t: Translate,
): Markup => {
  const length =
    to === null
      ? t('embed.uptime.ongoing')
      : t(isPartial ? 'embed.uptime.lasted-partly' : 'embed.uptime.lasted', {
          spanMs: Date.parse(to) - Date.parse(from),
        });
  return markup`<article class="row"><p><b>${name}</b> <span class="note">${time(from)}</span></p> <p>${length}</p></article>`;
};

/**
 * A status page as one document. It names its time to the minute, so that its ETag lasts.
 * @param path of the published page
 */
export const statusHtml = (
  status: PublicStatus,
  { lang, theme, logo }: { readonly lang: Lang; readonly theme: Theme; readonly logo: string | null },
  path: string,
  at: Ms,
): string => {
  const t: Translate = (code, params = {}) => renderText({ code, params }, lang);
  const notices = (phase: PublicStatus['notices'][number]['phase']): Markup | false =>
    section(
      t(`status.notices.${phase}`),
      status.notices.filter((each) => each.phase === phase).map((each) => notice(each, t)),
    );
  const links = status.links.map(({ url, text }) => link(url, text));
  const outages = status.outages.map((each) => outage(each, t));
  const feed = `${path}/feed?lang=${lang}`;
  const asOf = time(iso(at - (at % MINUTE_MS)));
  return markup`<!doctype html><html lang="${localeOf(lang)}" class="${theme}"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1"><title>${status.title}</title>
<link rel="icon" href="data:,"><link rel="alternate" type="application/atom+xml" href="${feed}">
<noscript><meta http-equiv="refresh" content="60"></noscript>${STYLE}</head><body><main id="status">
<header>${logo !== null && markup`<img src="${logo}" alt="">`}<h1>${status.title}</h1></header>
<p class="text">${withLinks(status.description)}</p>
<nav>${links}${link(feed, t('status.subscribe'))}</nav>
<p id="state" class="banner ${status.state}">${t(`status.all.${status.state}`)}</p>
<p id="stale" role="alert" class="banner unknown">${t('status.stale')} ${asOf}</p>
${notices('current')}${notices('upcoming')}
${componentSections(status, t)}
${notices('past')}${section(t('embed.uptime.outages'), outages)}
<footer class="row note"><span>${t('status.counted')}</span> ${asOf}</footer>
</main>${SCRIPT}</body></html>`.source;
};
