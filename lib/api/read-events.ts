import 'server-only';

import type { Engine } from '#lib/engine/handle.ts';
import type { Event } from '#lib/model/event.ts';
import type { Ms } from '#lib/model/time.ts';

const MAX_EVENTS = 5000;

export interface EventRange {
  /** Null: from the first event. */
  readonly from: Ms | null;
  /** Null: up to the last event. */
  readonly to: Ms | null;
  /** None: all kinds. */
  readonly kinds: readonly string[];
  readonly order?: 'newest' | 'oldest';
}

/** Returns the events of a time range, newest first by default, and whether there were too many to return. */
export const eventsIn = async (
  engine: Engine,
  { order = 'newest', ...range }: EventRange,
): Promise<{ readonly events: readonly Event[]; readonly isCut: boolean }> => {
  const filter = { ...range, cluster: null, node: null };
  const { events, next } = await engine.history.readEvents(filter, MAX_EVENTS, null, order);
  return { events, isCut: next !== null };
};
