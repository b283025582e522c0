import { address } from '#lib/view/api.ts';
import type { EventDto } from '#lib/events/api/schema.ts';
import { getJson } from '#lib/view/client/http.ts';
import type { Ms } from '#lib/model/time.ts';
import { formatRange, rangeBetween } from '#lib/view/time-range.ts';
import { serverNow } from '#lib/view/client/server-clock.ts';

import { readInstant } from './instant.tsx';
import { mayLeave } from './unsaved.ts';

/** Events worth jumping to: they change the leader, the state of a node, or whether the group has a quorum. */
export const NOTABLE: readonly EventDto['kind'][] = [
  'leader.lost',
  'leader.elected',
  'leader.contested',
  'quorum.lost',
  'quorum.at-risk',
  'quorum.restored',
  'node.down',
  'node.up',
  'node.restarted',
  'link.cut',
  'link.healed',
  'fault.injected',
  'fault.healed',
  'alert.firing',
  'alert.resolved',
];

/** Null removes a parameter. */
type Params = Readonly<Record<string, string | null>>;

/**
 * Changes only the URL. Pages read their time from it, so no page has to be requested from the server again.
 * @param isChange whether it is a change even if the URL looks the same; see `SETTLING_MS`
 */
const setParams = (params: Params, keep: 'push' | 'replace', isChange = false): void => {
  const url = new URL(location.href);
  for (const [name, value] of Object.entries(params))
    if (value === null) url.searchParams.delete(name);
    else url.searchParams.set(name, value);
  if (url.href === location.href && !isChange) return;
  if (keep === 'push') history.pushState(null, '', url);
  else history.replaceState(null, '', url);
};

const iso = (at: number): string => new Date(at).toISOString();

/**
 * Next.js may briefly restore the previous URL while it renders. For this long, the last selection has priority.
 */
const SETTLING_MS = 1000;
let chosen: { readonly at: string | null; readonly since: number } | null = null;

const chosenInstant = (): string | null =>
  chosen !== null && performance.now() - chosen.since < SETTLING_MS
    ? chosen.at
    : new URL(location.href).searchParams.get('at');

type Destination = Params & { readonly at: string | null };

const show = (params: Destination, keep: 'push' | 'replace'): boolean => {
  const isChange = params.at !== chosenInstant();
  if (isChange && !mayLeave()) return false;
  chosen = { at: params.at, since: performance.now() };
  setParams(params, keep, isChange);
  return true;
};

/** How often the user has chosen a time. Steps don't count, since each continues the one before it. */
let choices = 0;

/** For a move that takes effect later. @returns a check whether the user has chosen another time meanwhile */
export const watchChoices = (): (() => boolean) => {
  const before = choices;
  return () => choices !== before;
};

const travel = (params: Destination, keep: 'push' | 'replace'): boolean => {
  choices += 1;
  return show(params, keep);
};

/**
 * Shows a time; null for now.
 * @returns false if the user stays, because changes would be lost
 */
export const goTo = (at: number | null, keep: 'push' | 'replace' = 'push'): boolean =>
  travel({ at: at === null ? null : iso(at) }, keep);

/** Wall mode shows only the page, enlarged, for a screen that everybody sees. */
export const setWall = (isOn: boolean): void => setParams({ wall: isOn ? '1' : null }, 'replace');

/** Sets the length of the range. */
export const setRange = (spanMs: Ms): void => setParams({ range: formatRange(spanMs) }, 'replace');

/** For each time that a zoom ended at, what the page showed before the first zoom in a row. */
const beforeZoom = new Map<string | null, Readonly<Record<'at' | 'range', string | null>>>();

/** Shows the range between two times. The later one becomes the page's time. */
export const zoomTo = (a: Ms, b: Ms, others: Params = {}): void => {
  const { to, spanMs } = rangeBetween(a, b, serverNow());
  const at = chosenInstant();
  beforeZoom.set(
    iso(to),
    beforeZoom.get(at) ?? { at, range: new URL(location.href).searchParams.get('range') },
  );
  travel({ ...others, at: iso(to), range: formatRange(spanMs) }, 'push');
};

/** Whether a zoom led to the page's time. */
export const isZoomed = (at: string | null): boolean => beforeZoom.has(at);

/** Shows the time and range from before the zoom. */
export const resetZoom = (): void => {
  const before = beforeZoom.get(chosenInstant());
  if (before !== undefined && travel(before, 'push')) beforeZoom.delete(before.at);
};

/** The log is sorted by storage time, which differs from the order of timestamps by a few events at most. */
const NEIGHBOURS = 20;

const stepOnce = async (direction: 'back' | 'on', isOutdated: () => boolean): Promise<boolean> => {
  const { isPast, now } = readInstant(chosenInstant());
  if (isOutdated() || (direction === 'on' && !isPast)) return true;
  const { events } = await getJson(
    address('/api/events', {
      kind: NOTABLE,
      limit: NEIGHBOURS,
      ...(direction === 'back'
        ? { to: iso(now() - 1), order: 'newest' }
        : { from: iso(now() + 1), order: 'oldest' }),
    }),
  );
  if (isOutdated()) return true;
  const instants = events.map((event) => Date.parse(event.at));
  if (instants.length === 0 && direction === 'back') return false;
  const nearest = direction === 'back' ? Math.max : Math.min;
  show({ at: instants.length === 0 ? null : iso(nearest(...instants)) }, 'push');
  return true;
};

let steps: Promise<unknown> = Promise.resolve();

/**
 * Moves to the previous or next notable event. After the last event comes the current time. Steps in quick
 * succession run one after another, so that none is lost. Any other choice of a time cancels those that are left.
 * @returns false if there is no earlier event
 */
export const step = (direction: 'back' | 'on'): Promise<boolean> => {
  const isOutdated = watchChoices();
  const taken = steps.then(() => stepOnce(direction, isOutdated));
  steps = taken.catch(() => undefined);
  return taken;
};
