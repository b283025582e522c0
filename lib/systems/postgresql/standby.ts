import type { Adapter } from '#lib/consensus/readings/adapter.ts';
import type { Rules } from '#lib/consensus/readings/rules.ts';
import { STALE } from '#lib/consensus/readings/states.ts';
import type { ListedState } from '#lib/consensus/readings/states.ts';
import { text } from '#lib/consensus/readings/statement.ts';
import type { StateSeen } from '#lib/model/clusters/member-state.ts';
import type { Ms } from '#lib/model/time.ts';

/** Twice the default of `wal_retrieve_retry_interval`, after which a standby tries all of its sources again. */
const STILL_MS: Ms = 10_000;
/** By then, a working standby has got and replayed a record, and we have read that. */
const SETTLED_MS: Ms = 5000;
/** Less than this may be the first part of one record, whose rest never came. */
const RECORD_BYTES = 2 ** 20;

const rebuild = (
  meaning: ListedState['meaning'] & string,
  remedy: ListedState['remedy'] & string,
): ListedState => ({
  is: 'fault',
  ...STALE,
  meaning,
  remedy,
  remedyStops: true,
});
const OTHER_TIMELINE = rebuild('state.postgresql.other-timeline', 'next.postgresql.other-timeline');
const WAL_REMOVED = rebuild('state.postgresql.wal-removed', 'next.postgresql.wal-removed');
const SLOT_MISSING: ListedState = {
  is: 'fault',
  ...STALE,
  meaning: 'state.postgresql.slot-missing',
  remedy: 'next.postgresql.slot-missing',
};
const REPLAY_STUCK: ListedState = {
  is: 'symptom',
  ...STALE,
  meaning: 'state.postgresql.replay-stuck',
  remedy: 'next.postgresql.replay-stuck',
};
const SILENT_STREAM: ListedState = {
  is: 'symptom',
  ...STALE,
  meaning: 'state.postgresql.silent-stream',
  remedy: 'next.postgresql.not-streaming',
};

export type StandbyField =
  | 'stream'
  | 'isPaused'
  | 'isDelaying'
  | 'stillSince'
  | 'isStill'
  | 'period'
  | 'notedIndex'
  | 'earlierIndex';

export const STANDBY_MEASURES: readonly StandbyField[] = [
  'stillSince',
  'period',
  'notedIndex',
  'earlierIndex',
];

const numberOf = (field: unknown): number | null => (field == null ? null : Number(field));

/**
 * Follows whether replay moves. These rules come after those for `appliedIndex` and `lastIndex`, and for `stream` and `isPaused`, which
 * `STANDBY_STATES` reads.
 */
export const standbyRules: Rules<StandbyField> = {
  standby: { field: 'stream', map: { streaming: 'ready' }, mapDefault: 'detached' },
  stillSince: {
    derive: ({ appliedIndex, stream, isPaused, observedAt }, before) => {
      if (stream == null || appliedIndex == null) return null;
      const isSame =
        appliedIndex === before.appliedIndex && stream === before.stream && isPaused === before.isPaused;
      return Number((isSame ? before.stillSince : null) ?? observedAt ?? 0);
    },
  },
  isStill: {
    derive: ({ stillSince, observedAt }) =>
      stillSince != null && Number(observedAt) - Number(stillSince) >= STILL_MS,
  },
  // An idle standby stands still too, and lacks each new record for a moment. So it is held to an earlier end of the WAL.
  period: { derive: ({ observedAt }) => Math.floor(Number(observedAt) / SETTLED_MS) },
  notedIndex: {
    derive: (now, before) => numberOf(now.period === before.period ? before.notedIndex : now.lastIndex),
  },
  earlierIndex: {
    derive: (now, before) => numberOf(now.period === before.period ? before.earlierIndex : before.notedIndex),
  },
};

/** A position as PostgreSQL writes it. */
const lsnOf = (position: number): string =>
  `${Math.floor(position / 2 ** 32).toString(16)}/${(position % 2 ** 32).toString(16)}`.toUpperCase();

/** Why the replay of a standby doesn't move. PostgreSQL says that only in its log, so it follows from the positions. */
export const statesBeside: NonNullable<Adapter['statesBeside']> = (own, primary, isDirect): StateSeen[] => {
  if (own.isStill !== true || own.isPaused === true || own.isDelaying === true) return [];
  const isStreaming = own.stream === 'streaming';
  const [received, replayed] = [Number(own.lastIndex), Number(own.appliedIndex)];
  const at = `pg_last_wal_replay_lsn: ${lsnOf(replayed)}`;
  if (Number(own.earlierIndex) - replayed > (isStreaming ? 0 : RECORD_BYTES) && own.term === primary.term)
    return [{ words: at, state: REPLAY_STUCK }];
  if (isStreaming)
    return Math.max(received, replayed) < Number(primary.earlierIndex)
      ? [{ words: at, state: SILENT_STREAM }]
      : [];
  // An archive may get the next file only much later.
  if (own.stream === 'no primary_conninfo') return [];
  // Whatever keeps a standby from streaming also keeps it on its old timeline. That is the cause only if it is past the fork.
  const behind = Number(primary.term ?? Number.NaN) - Number(own.term ?? Number.NaN);
  if (behind < 0 || (behind > 0 && replayed > Number(primary.promotedAt ?? Infinity)))
    return [{ words: `timeline: ${text(own.term)}`, state: OTHER_TIMELINE }];
  if (received < Number(primary.firstIndex ?? 0)) return [{ words: at, state: WAL_REMOVED }];
  const [slot, slots] = [text(own.slot), text(primary.slots)?.split(/[( )]/)];
  return isDirect && slot !== null && slots?.includes(slot) === false
    ? [{ words: `primary_slot_name: ${slot}`, state: SLOT_MISSING }]
    : [];
};

/** Where the timelines have forked. Only the server that was promoted knows, until it restarts. */
export const writesBeside: NonNullable<Adapter['writesBeside']> = (own, others) => {
  const [newer, older, third] = [own, ...others].sort((a, b) => Number(b.term) - Number(a.term));
  const isFork = third === undefined && older?.term != null && Number(newer?.term) === Number(older.term) + 1;
  return isFork && typeof newer?.promotedAt === 'number' ? lsnOf(newer.promotedAt) : null;
};
