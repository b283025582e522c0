import type { Ms } from '#lib/model/time.ts';

/** A heartbeat with its sequence number. */
export interface NumberedHeartbeat {
  /** Identifies one run of the sender; each run restarts the numbering. */
  readonly incarnation: string | null;
  readonly seq: number;
  /** When it arrived, monotonic. */
  readonly at: Ms;
}

/** What is remembered of a sender's sequence numbers. */
export interface Sequence {
  /** The last heartbeat that counted. */
  readonly last: NumberedHeartbeat;
  /** Incarnations before that one, newest first. */
  readonly former: readonly (string | null)[];
  /** The latest run of rejected heartbeats with rising numbers: the newest one, and when the first one arrived. */
  readonly rejected: (NumberedHeartbeat & { readonly since: Ms }) | null;
}

const MAX_FORMER = 8;
/**
 * Some senders use their clock as the number, in microseconds at the finest. One minute is allowed for heartbeats
 * in flight.
 */
const MAX_PER_MS = 1000;
const UNDER_WAY_MS = 60_000;

const isNext = (last: NumberedHeartbeat, heartbeat: NumberedHeartbeat): boolean =>
  heartbeat.seq > last.seq &&
  heartbeat.seq - last.seq <= (heartbeat.at - last.at + UNDER_WAY_MS) * MAX_PER_MS;

/**
 * Whether a heartbeat is new or an old one that arrives again (a retry, a replay).
 *
 * It counts if its number is higher than the last one of its incarnation, by no more than a clock would advance, or
 * if its incarnation is new. Anything else is rejected. If rejected heartbeats keep rising for half an interval,
 * with no accepted one in between, the sender is alive and its numbering was lost or forged: from then on, they
 * count. So one wrong number costs a sender at most one heartbeat.
 * @param before null: no heartbeat of the sender so far
 */
export const follow = (
  before: Sequence | null,
  heartbeat: NumberedHeartbeat,
  intervalMs: Ms,
): { readonly counts: boolean; readonly sequence: Sequence } => {
  if (before === null) return { counts: true, sequence: { last: heartbeat, former: [], rejected: null } };
  const { last, former, rejected } = before;
  const isSameLife = heartbeat.incarnation === last.incarnation;
  const isNews = isSameLife ? isNext(last, heartbeat) : !former.includes(heartbeat.incarnation);
  const isRising =
    rejected !== null && rejected.incarnation === heartbeat.incarnation && heartbeat.seq > rejected.seq;
  const since = isRising ? rejected.since : heartbeat.at;
  if (!isNews && heartbeat.at - since < intervalMs / 2)
    return { counts: false, sequence: { last, former, rejected: { ...heartbeat, since } } };
  const ended = [last.incarnation, ...former.filter((each) => each !== heartbeat.incarnation)];
  return {
    counts: true,
    sequence: { last: heartbeat, former: isSameLife ? former : ended.slice(0, MAX_FORMER), rejected: null },
  };
};
