import { isDeepStrictEqual } from 'node:util';

import type { Ms } from '#lib/model/time.ts';
import type { StateReader } from '#lib/storage/state/state-store.ts';

import type { Lane, Segment } from '../lane.ts';
import { GAP_KINDS } from '../timeline.ts';

/** The lanes of one query in a range. */
export type ReadLanes = (from: Ms, to: Ms) => Promise<Lane[]>;

/** With more late events, the whole range is read again. */
const MAX_LATE = 1000;
const ANY_EVENT = { kinds: [], cluster: null, node: null };

/** The last result. */
interface Known {
  readonly from: Ms;
  readonly to: Ms;
  readonly lastEventId: string;
  readonly lanes: readonly Lane[];
}

const clipped = (segments: readonly Segment[], from: Ms, to: Ms): Segment[] =>
  segments
    .filter((each) => from < each.to && each.from < to)
    .map((each) =>
      from <= each.from && each.to <= to
        ? each
        : { ...each, from: Math.max(from, each.from), to: Math.min(to, each.to) },
    );

const continued = (older: readonly Segment[], newer: readonly Segment[]): Segment[] => {
  const [last, first] = [older.at(-1), newer[0]];
  return last !== undefined &&
    last.to === first?.from &&
    last.value === first.value &&
    isDeepStrictEqual(last.detail, first.detail)
    ? [...older.slice(0, -1), { ...last, to: first.to }, ...newer.slice(1)]
    : [...older, ...newer];
};

/** The older lanes from `from` until `at`, and the newer ones from then on. */
const joined = (older: readonly Lane[], from: Ms, at: Ms, newer: readonly Lane[]): Lane[] => {
  const keyOf = ({ kind, subject }: Lane): string => `${kind} ${subject}`;
  const lanes = new Map<string, Lane>();
  for (const lane of older) {
    const segments = clipped(lane.segments, from, at);
    if (segments.length > 0) lanes.set(keyOf(lane), { ...lane, segments });
  }
  for (const lane of newer)
    lanes.set(keyOf(lane), {
      ...lane,
      segments: continued(lanes.get(keyOf(lane))?.segments ?? [], lane.segments),
    });
  return [...lanes.values()];
};

/**
 * For a range that moves on with time: `read` is only asked for the part that is new, or that new events have changed.
 * It doesn't notice that events were erased.
 */
export const createRecentLanes = (
  log: Pick<StateReader, 'countEvents' | 'readEvents' | 'lastEventId'>,
  read: ReadLanes,
): ReadLanes => {
  let last: Known | null = null;
  /** Events may have been stored late, and a gap is only known after it has begun. */
  const holdsUntil = async ({ to, lastEventId }: Known): Promise<Ms> => {
    const late = await log.readEvents({ ...ANY_EVENT, from: null, to }, MAX_LATE, lastEventId, 'oldest');
    const holds =
      late.next === null &&
      !late.events.some(({ kind }) => GAP_KINDS.includes(kind)) &&
      (await log.countEvents({ ...ANY_EVENT, kinds: GAP_KINDS, from: to, to: null })) === 0;
    return holds ? Math.min(to, ...late.events.map(({ at }) => at)) : -Infinity;
  };
  return async (from, to) => {
    const known = last;
    // Read first, so that the next call notices what is stored during this one.
    const lastEventId = await log.lastEventId();
    const at = known === null ? from : Math.min(to - 1, await holdsUntil(known));
    const lanes =
      known !== null && known.from <= from && from < at
        ? joined(known.lanes, from, at, await read(at, to))
        : await read(from, to);
    // While the monitor is offline, these lanes end early, and an observer's report may still extend them.
    const isObserved = lanes.some(({ kind, segments }) => kind !== 'alert' && segments.at(-1)?.to === to);
    last = isObserved ? { from, to, lastEventId, lanes } : null;
    return lanes;
  };
};
