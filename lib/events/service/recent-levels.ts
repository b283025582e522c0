import type { Ms } from '#lib/model/time.ts';
import type { StateReader } from '#lib/storage/state/state-store.ts';

import type { Lane, Segment } from '../lane.ts';
import { GAP_KINDS, MAX_SEGMENTS } from '../timeline.ts';

/** The level of each cluster in a range. */
export type ReadLevels = (from: Ms, to: Ms) => Promise<Lane[]>;

/** Nearly all events are stored within this time. */
const SETTLING_MS = 60_000;
const ANY_EVENT = { kinds: [], cluster: null, node: null };

/** The part of an earlier result that shouldn't change any more. */
interface Settled {
  readonly from: Ms;
  readonly to: Ms;
  /** How many the log had in that range. */
  readonly events: number;
  readonly lastEventId: string;
  readonly lanes: readonly Lane[];
}

const clipped = (lanes: readonly Lane[], from: Ms, to: Ms): Lane[] =>
  lanes.flatMap((lane) => {
    const segments = lane.segments
      .map((each) => ({ ...each, from: Math.max(from, each.from), to: Math.min(to, each.to) }))
      .filter((each) => each.from < each.to);
    return segments.length === 0 ? [] : { ...lane, segments };
  });

const continued = (older: readonly Segment[], newer: readonly Segment[]): Segment[] => {
  const [last, first] = [older.at(-1), newer[0]];
  return last !== undefined && last.to === first?.from && last.value === first.value
    ? [...older.slice(0, -1), { ...last, to: first.to }, ...newer.slice(1)]
    : [...older, ...newer];
};

const joined = (older: readonly Lane[], newer: readonly Lane[]): Lane[] => {
  const lanes = new Map(older.map((lane) => [lane.subject, lane]));
  for (const lane of newer) {
    const segments = continued(lanes.get(lane.subject)?.segments ?? [], lane.segments);
    lanes.set(lane.subject, { ...lane, segments: segments.slice(-MAX_SEGMENTS) });
  }
  return [...lanes.values()];
};

/** For a range that moves on with time: `read` is only asked for its new end, unless the log has changed before that. */
export const createRecentLevels = (
  log: Pick<StateReader, 'countEvents' | 'readEvents' | 'lastEventId'>,
  read: ReadLevels,
): ReadLevels => {
  let settled: Settled | null = null;
  /** Events may have been stored late or erased, and a gap is only known after it has begun. */
  const holds = async ({ from, to, events, lastEventId }: Settled): Promise<boolean> =>
    (await log.readEvents({ ...ANY_EVENT, from: null, to }, 1, lastEventId, 'oldest')).events.length === 0 &&
    (await log.countEvents({ ...ANY_EVENT, from, to })) === events &&
    (await log.countEvents({ ...ANY_EVENT, kinds: GAP_KINDS, from: to, to: null })) === 0;
  return async (from, to) => {
    const known = settled;
    const next = { from, to: to - SETTLING_MS };
    // Read first, so that the next call notices what is stored during this one.
    const lastEventId = await log.lastEventId();
    const events = await log.countEvents({ ...ANY_EVENT, ...next });
    const isContinued =
      known !== null && known.from <= from && from < known.to && known.to < to && (await holds(known));
    const lanes = isContinued
      ? joined(clipped(known.lanes, from, known.to), await read(known.to, to))
      : await read(from, to);
    // While the monitor is offline, all lanes end early, and an observer's report may still extend them.
    const isObserved = lanes.some(({ segments }) => segments.at(-1)?.to === to);
    settled = isObserved ? { ...next, events, lastEventId, lanes } : null;
    return lanes;
  };
};
