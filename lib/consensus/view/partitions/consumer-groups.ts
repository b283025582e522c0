import type { ConsumerGroupState } from '#lib/model/clusters/consumer-group.ts';
import { asConsumerGroups } from '#lib/model/clusters/reading.ts';
import type { ConsumerGroupSeen, ConsumerGroupsSeen, Reading } from '#lib/model/clusters/reading.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import { createLogGrowth } from '../log/log-growth.ts';
import type { LogGrowth } from '../log/log-growth.ts';

/** How far a group of consumers is behind the end of the partitions that it reads. */
export interface ConsumerGroup {
  readonly id: string;
  readonly state: ConsumerGroupState;
  /** Null: unknown. */
  readonly members: number | null;
  /** How many records at least it hasn't read yet; null: unknown. */
  readonly lag: number | null;
  /** For how long at least the oldest of them has been waiting; null: unknown. */
  readonly lagMs: Ms | null;
}

export interface ConsumerGroupsSummary {
  /** Wall clock. */
  readonly observedAt: Ms;
  /** How many groups there are, as far as brokers respond. */
  readonly total: number;
  /** Groups that couldn't be read, or that exceed the limits. */
  readonly unread: number;
  /** Groups whose oldest unread record has been waiting for more than a minute. */
  readonly late: number;
  readonly silentBrokers: number;
  /** At most 20, those that are furthest behind first. */
  readonly worst: readonly ConsumerGroup[];
}

/** The consumer groups of a cluster. They stay in the thread that reads them; others get a summary. */
export interface ConsumerGroups {
  take(reading: Reading): void;
  /** All groups that were read lately. */
  all(now: Ms): readonly ConsumerGroup[];
  /** Null: none were read lately. */
  summary(now: Instant): ConsumerGroupsSummary | null;
}

const WORST = 20;
const LATE_MS: Ms = 60_000;

const furthestFirst = (a: ConsumerGroup, b: ConsumerGroup): number =>
  (b.lagMs ?? -1) - (a.lagMs ?? -1) || (b.lag ?? -1) - (a.lag ?? -1) || (a.id < b.id ? -1 : 1);

/** Partitions of which nothing is known don't hide the lag on others. */
const atLeast = (sum: number, isComplete: boolean): number | null => (isComplete || sum > 0 ? sum : null);

interface Known {
  readonly at: Ms;
  readonly seen: ConsumerGroupSeen;
  readonly group: ConsumerGroup;
}

/** @param currentMs how long a reading of a group counts: a broker may miss one */
export const createConsumerGroups = (currentMs: Ms): ConsumerGroups => {
  const logs = new Map<string, LogGrowth>();
  const groups = new Map<string, Known>();
  /** As of the last reading; null: there was none. */
  let summary: ConsumerGroupsSummary | null = null;

  /** Keeps only groups that this reading lacks, unless they were deleted. They may be back in the next one. */
  const keepMissing = ({ silentBrokers, total, consumerGroups }: ConsumerGroupsSeen, at: Ms): void => {
    const isComplete = silentBrokers === 0 && total === consumerGroups.length;
    const listed = new Set(consumerGroups.map(({ id }) => id));
    for (const [id, known] of groups)
      if (listed.has(id) || isComplete || at - known.at > currentMs) groups.delete(id);
  };

  const followLogs = (consumerGroups: readonly ConsumerGroupSeen[], at: Ms): void => {
    const needed = new Map<string, number>();
    const missing = [...groups.values()].map(({ seen }) => seen);
    for (const { offsets } of [...consumerGroups, ...missing])
      for (const [partition, next] of offsets)
        needed.set(partition, Math.min(next, needed.get(partition) ?? next));
    for (const partition of logs.keys()) if (!needed.has(partition)) logs.delete(partition);
    const ends = new Map(consumerGroups.flatMap(({ offsets }) => offsets.map(([id, , end]) => [id, end])));
    for (const [partition, end] of ends) {
      const log = logs.get(partition) ?? createLogGrowth();
      logs.set(partition, log);
      if (end !== null) log.add(at, end, needed.get(partition) ?? 0);
    }
  };

  const measured = ({ id, state, members, offsets }: ConsumerGroupSeen): ConsumerGroup => {
    const lags = offsets.map(([partition, next]) => {
      const log = logs.get(partition);
      const end = log?.end() ?? null;
      if (end === null) return { lag: null, lagMs: null };
      return end <= next ? { lag: 0, lagMs: 0 } : { lag: end - next, lagMs: log?.ageMs(next) ?? null };
    });
    const [known, timed] = [
      lags.flatMap(({ lag }) => lag ?? []),
      lags.flatMap(({ lagMs }) => (lagMs === null ? [] : Math.round(lagMs))),
    ];
    return {
      id,
      state,
      members,
      lag: atLeast(
        known.reduce((sum, lag) => sum + lag, 0),
        lags.length > 0 && known.length === lags.length,
      ),
      lagMs: atLeast(Math.max(0, ...timed), lags.length > 0 && timed.length === lags.length),
    };
  };

  const isCurrent = (now: Ms): boolean => summary !== null && now - summary.observedAt <= currentMs;

  return {
    take: ({ fields, observedAt: at }) => {
      const seen = asConsumerGroups(fields.consumerGroups);
      if (seen === null) return;
      keepMissing(seen, at);
      followLogs(seen.consumerGroups, at);
      for (const each of seen.consumerGroups) groups.set(each.id, { at, seen: each, group: measured(each) });
      const known = [...groups.values()].map(({ group }) => group);
      const total = Math.max(seen.total, known.length);
      summary = {
        observedAt: at,
        total,
        unread: total - known.length,
        late: known.filter(({ lagMs }) => (lagMs ?? 0) > LATE_MS).length,
        silentBrokers: seen.silentBrokers,
        worst: known.sort(furthestFirst).slice(0, WORST),
      };
    },
    all: (now) => (isCurrent(now) ? [...groups.values()].map(({ group }) => group) : []),
    summary: ({ mono, wall }) =>
      summary !== null && isCurrent(mono)
        ? { ...summary, observedAt: summary.observedAt + wall - mono }
        : null,
  };
};
