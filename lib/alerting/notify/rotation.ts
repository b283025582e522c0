import { localTime } from '#lib/model/local-time.ts';
import type { Ms } from '#lib/model/time.ts';

/** Receivers that take turns. Each is notified only during its shifts. */
export interface Rotation {
  readonly name: string;
  /** Ids, in the order of their shifts. */
  readonly receivers: readonly string[];
  /** When the first shift started, in local time: `2026-01-05T09:00`. The others start at the same time of day. */
  readonly starts: string;
  readonly every: 'day' | 'week';
  /** An IANA time zone. */
  readonly timeZone: string;
  /** Times in which another of the receivers is on call. The last one that applies counts. */
  readonly overrides: readonly { readonly receiver: string; readonly from: Ms; readonly to: Ms }[];
}

/** Who is on call, and until when. */
export interface Shift {
  readonly receiver: string;
  readonly from: Ms;
  readonly until: Ms;
}

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const DAYS = { day: 1, week: 7 } as const;

/** The local time, written as a timestamp in UTC. */
const localAt = (at: Ms, timeZone: string): Ms => {
  const { year, month, day, minute } = localTime(at, timeZone);
  return Date.UTC(year, month - 1, day) + minute * MINUTE_MS;
};

/**
 * When a local time is reached: if the clocks are set back, the first time; if they skip it, as much later (as ECMAScript's
 * `Temporal` does by default).
 */
const instantOf = (local: Ms, timeZone: string): Ms => {
  const offsetAt = (at: Ms): Ms => localAt(at, timeZone) - Math.floor(at / MINUTE_MS) * MINUTE_MS;
  const before = local - offsetAt(local - DAY_MS);
  const after = local - offsetAt(local + DAY_MS);
  return localAt(before, timeZone) !== local && localAt(after, timeZone) === local ? after : before;
};

/** The regular shift at a time. */
const regularShift = ({ receivers, starts, every, timeZone }: Rotation, at: Ms): Shift => {
  const first = Date.parse(`${starts}Z`);
  const handOver = (day: number): Ms => instantOf(first + day * DAY_MS, timeZone);
  const days = Math.floor((localAt(at, timeZone) - first) / DAY_MS);
  // The clocks may have been set back after today's hand-over.
  const day = handOver(days + 1) <= at ? days + 1 : handOver(days) > at ? days - 1 : days;
  const shift = Math.floor(day / DAYS[every]);
  const turn = ((shift % receivers.length) + receivers.length) % receivers.length;
  return {
    receiver: receivers[turn] ?? '',
    from: handOver(shift * DAYS[every]),
    until: handOver((shift + 1) * DAYS[every]),
  };
};

/** Who is on call at a time. */
export const shiftAt = (rotation: Rotation, at: Ms): Shift => {
  const { overrides } = rotation;
  const override = overrides.findLast(({ from, to }) => from <= at && at < to);
  const { receiver, from, until } =
    override === undefined ? regularShift(rotation, at) : { ...override, until: override.to };
  const edges = overrides.flatMap((each) => [each.from, each.to]);
  return {
    receiver,
    from: Math.max(from, ...edges.filter((edge) => edge <= at)),
    until: Math.min(until, ...edges.filter((edge) => edge > at)),
  };
};

/** Whether a receiver is on call at a time; null: it is in no rotation, and always notified. */
export type IsOnCall = (receiver: string, at: Ms) => boolean | null;

/** Remembers the current shifts, because many alerts are checked. */
export const createRoster = (rotations: readonly Rotation[]): IsOnCall => {
  const shifts = new Map<Rotation, Shift>();
  const shiftOf = (rotation: Rotation, at: Ms): Shift => {
    const known = shifts.get(rotation);
    if (known !== undefined && known.from <= at && at < known.until) return known;
    const shift = shiftAt(rotation, at);
    shifts.set(rotation, shift);
    return shift;
  };
  return (receiver, at) => {
    const own = rotations.filter(({ receivers }) => receivers.includes(receiver));
    return own.length === 0 ? null : own.some((rotation) => shiftOf(rotation, at).receiver === receiver);
  };
};
