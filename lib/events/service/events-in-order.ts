import type { Ms } from '#lib/model/time.ts';
import type { StateReader } from '#lib/storage/state/state-store.ts';

import { lastAliveOf, MAX_BACK_MS } from '../set-back.ts';

/**
 * Events from before the clock was set back have later times than those that follow them. States and lanes need the order
 * in which they happened, so there they count as having happened just before the start with the new time.
 */

const PAGE = 1000;

type Log = Pick<StateReader, 'eventsUntil' | 'readEvents'>;

/** `eventsUntil` of a log, with the events that happened until then but have a later time. */
export const eventsInOrder =
  (log: Log, now: () => Ms): Log['eventsUntil'] =>
  async (id, to, kinds = [], subject = { cluster: null, node: null }) => {
    const events = await log.eventsUntil(id, to, kinds, subject);
    const starts = (await log.eventsUntil(id, to, ['monitor.started'])).filter(
      (start) => lastAliveOf(start) > start.at,
    );
    if (starts.length === 0) return events;
    const byId = new Map(events.map((event) => [event.id, event]));
    for (const start of starts) {
      // Events that are still in the future were wrong, however far back the start went.
      const until = lastAliveOf(start) > now() ? null : start.at + MAX_BACK_MS;
      const ahead = { ...subject, kinds, from: start.at + 1, to: until };
      for (let cursor: string | null = start.id; cursor !== null && Number(cursor) > Number(id);) {
        const page: Awaited<ReturnType<Log['readEvents']>> = await log.readEvents(
          ahead,
          PAGE,
          cursor,
          'newest',
        );
        for (const event of page.events)
          if (Number(event.id) > Number(id))
            byId.set(event.id, { ...event, at: Math.min(start.at, byId.get(event.id)?.at ?? start.at) });
        cursor = page.next;
      }
    }
    return [...byId.values()].sort((a, b) => Number(a.id) - Number(b.id));
  };
