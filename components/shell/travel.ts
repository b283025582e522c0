import { address } from '#lib/view/api.ts';
import type { EventDto } from '#lib/events/api/schema.ts';
import { getJson } from '#lib/view/client/http.ts';

import { readInstant } from './instant.tsx';
import type { RangeName } from './time-range.ts';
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

/** Changes only the URL. Pages read their time from it, so no page has to be requested from the server again. */
const setParam = (name: 'at' | 'range' | 'wall', value: string | null, keep: 'push' | 'replace'): void => {
  const url = new URL(location.href);
  if (value === null) url.searchParams.delete(name);
  else url.searchParams.set(name, value);
  if (url.href === location.href) return;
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

/**
 * Shows a time; null for now.
 * @returns false if the user stays, because changes would be lost
 */
export const goTo = (at: number | null, keep: 'push' | 'replace' = 'push'): boolean => {
  const text = at === null ? null : iso(at);
  if (text !== chosenInstant() && !mayLeave()) return false;
  chosen = { at: text, since: performance.now() };
  setParam('at', text, keep);
  return true;
};

/** Wall mode shows only the page, enlarged, for a screen that everybody sees. */
export const setWall = (isOn: boolean): void => setParam('wall', isOn ? '1' : null, 'replace');

export const setRange = (name: RangeName): void => setParam('range', name, 'replace');

/** The log is sorted by storage time, which differs from the order of timestamps by a few events at most. */
const NEIGHBOURS = 20;

const stepOnce = async (direction: 'back' | 'on'): Promise<boolean> => {
  const { isPast, now } = readInstant(chosenInstant());
  if (direction === 'on' && !isPast) return true;
  const { events } = await getJson(
    address('/api/events', {
      kind: NOTABLE,
      limit: NEIGHBOURS,
      ...(direction === 'back'
        ? { to: iso(now() - 1), order: 'newest' }
        : { from: iso(now() + 1), order: 'oldest' }),
    }),
  );
  const instants = events.map((event) => Date.parse(event.at));
  if (instants.length > 0) goTo(direction === 'back' ? Math.max(...instants) : Math.min(...instants));
  else if (direction === 'on') goTo(null);
  return instants.length > 0 || direction === 'on';
};

let steps: Promise<unknown> = Promise.resolve();

/**
 * Moves to the previous or next notable event. After the last event comes the current time. Steps in quick
 * succession run one after another, so that none is lost.
 * @returns whether there was such an event
 */
export const step = (direction: 'back' | 'on'): Promise<boolean> => {
  const taken = steps.then(() => stepOnce(direction));
  steps = taken.catch(() => undefined);
  return taken;
};
