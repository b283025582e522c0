import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Reading } from '#lib/model/clusters/reading.ts';
import { holdsUpCommits, isWaits } from '#lib/model/clusters/wait.ts';
import type { WaitSeen } from '#lib/model/clusters/wait.ts';
import { CLIENT_CHECK } from '#lib/model/targets/client-check.ts';
import type { Ms } from '#lib/model/time.ts';

import { createCounters } from './counters.ts';
import type { Counters } from './counters.ts';
import { nextQueues } from './queues.ts';
import type { Queue } from './queues.ts';

/** A queue that has stood for some seconds. Times are by the wall clock. */
export interface Backlog extends Omit<WaitSeen, 'head' | 'ageMs' | 'graceMs'> {
  readonly node: NodeId;
  readonly since: Ms;
  /** When its blocker began. */
  readonly blockedAt: Ms;
  /** Which writes of this member suffer from it; null: none yet, or the member no longer tells. */
  readonly stops: 'all' | 'some' | null;
}

/** What the members of a cluster tell about their clients. Times are by the wall clock. */
export interface Traffic {
  /** The longest queue first. */
  readonly backlogs: readonly Backlog[];
  /** The members at which writes have failed for a while. */
  readonly failing: readonly { readonly node: NodeId; readonly since: Ms }[];
  /** The members that would tell if their clients waited. */
  readonly telling: readonly NodeId[];
}

/** Commits are in order, so one that waits this long holds up all others. */
const STANDING_MS: Ms = 4000;
/** A migration may hold a lock for some seconds, and an outage must be reported within twenty. */
const HELD_MS: Ms = 14_000;
const FAILING = { ms: 12_000, count: 5 } as const;
/** A few requests that wait matter where little else is done. Many always do. */
const WAITERS = { few: 3, many: 10 } as const;
/** A session may publish its counters this long after its last commit. */
const LATE_MS: Ms = 11_000;
/** A queue may take all connections, ours too. It then remains the best explanation for this long. */
const UNREAD_MS: Ms = 600_000;

/** For what comes with a client check, and not from an endpoint. */
const CHECK_MS: Ms = CLIENT_CHECK.calmMs + CLIENT_CHECK.timeoutMs;
/** Longer than any endpoint's interval while a cluster is calm. */
const TOLD_MS: Ms = 60_000;
/** A larger step of the wall clock means that it was set. */
const CLOCK_SET_MS: Ms = 1000;

const stopsOf = (queue: Queue, counters: Counters): Backlog['stops'] => {
  const { told, since, lastAt, count, gaveUp, wasBusy } = queue;
  if (holdsUpCommits(told.for)) return 'all';
  if (told.for === 'replay' || lastAt - since < HELD_MS || count + gaveUp === 0) return null;
  const [rate, doneAt] = [counters.rate(), counters.doneAt() ?? -Infinity];
  const waiters = count + gaveUp;
  const hasStopped = rate === 0 && doneAt - since <= LATE_MS;
  const suffer =
    waiters >= WAITERS.many ||
    (waiters >= WAITERS.few && rate !== null && waiters > (rate * STANDING_MS) / 1000) ||
    (wasBusy && hasStopped);
  if (!suffer) return null;
  return rate === 0 && lastAt - doneAt > LATE_MS ? 'all' : 'some';
};

const numberOf = (value: unknown): number => Number(value ?? 0) || 0;

/**
 * Follows what waits, is done and fails at each member.
 * @param staleMs how long a response counts as current, by endpoint
 */
export const createTraffic = (staleMs: Readonly<Record<string, Ms>>) => {
  const counters = new Map<NodeId, Counters>();
  /** By member and endpoint. */
  const waiting = new Map<string, { node: NodeId; endpoint: string; readAt: Ms; queues: readonly Queue[] }>();
  let offset: Ms = 0;
  const toldAt = new Map<NodeId, Ms>();
  const countersOf = (node: NodeId): Counters => {
    const own = counters.get(node) ?? createCounters();
    counters.set(node, own);
    return own;
  };
  return {
    /** @returns whether clients of this member wait or fail */
    take: ({
      node,
      endpoint,
      observedAt: at,
      fields,
    }: Pick<Reading, 'node' | 'endpoint' | 'observedAt' | 'fields'>): boolean => {
      const { begun, done, failed, rolledBack, pending, waiting: waits } = fields;
      if (waits != null || pending != null) toldAt.set(node, at);
      if (done != null)
        countersOf(node).take({
          at,
          begun: numberOf(begun),
          done: numberOf(done),
          failed: numberOf(failed),
          rolledBack: numberOf(rolledBack),
        });
      const isFailing = counters.get(node)?.failures(at) != null;
      if (!isWaits(waits)) return isFailing;
      const key = `${node} ${endpoint}`;
      const before = waiting.get(key)?.queues ?? [];
      const queues =
        waits.length + before.length === 0 ? [] : nextQueues(before, waits, at, countersOf(node).wasSteadyAt);
      if (queues.length === 0) waiting.delete(key);
      else waiting.set(key, { node, endpoint, readAt: at, queues });
      return isFailing || queues.length > 0;
    },
    /**
     * @param now monotonic
     * @param counts whether a member is alive, and one of ours
     */
    at: (now: Ms, wall: Ms, counts: (node: NodeId) => boolean): Traffic => {
      // The two clocks differ by a little more or less each time, and each change of a status is stored.
      if (Math.abs(wall - now - offset) > CLOCK_SET_MS) offset = wall - now;
      const shown = (at: Ms): Ms => at + offset;
      for (const [key, { node, readAt }] of waiting)
        if (!counts(node) || now - readAt > UNREAD_MS) waiting.delete(key);
      const backlogs = [...waiting.values()].flatMap(({ node, endpoint, readAt, queues }) => {
        const isCurrent = now - readAt <= (staleMs[endpoint] ?? CHECK_MS);
        return queues
          .filter(
            ({ seenAt, lastAt, told }) =>
              lastAt - seenAt >= STANDING_MS && (isCurrent || told.blocker !== undefined),
          )
          .map((queue): Backlog => {
            const { head: _head, ageMs: _ageMs, graceMs: _graceMs, ...told } = queue.told;
            return {
              ...told,
              node,
              since: shown(queue.since),
              blockedAt: shown(queue.toldAt - (told.blocker?.ageMs ?? 0)),
              stops: isCurrent ? stopsOf(queue, countersOf(node)) : null,
            };
          });
      });
      const failing = [...counters].flatMap(([node, own]) => {
        const { since = 0, lastAt = 0, count = 0 } = (counts(node) ? own.failures(now) : null) ?? {};
        return lastAt - since >= FAILING.ms && count >= FAILING.count ? { node, since: shown(since) } : [];
      });
      return {
        backlogs: backlogs.sort((a, b) => b.count - a.count),
        failing,
        telling: [...toldAt].flatMap(([node, at]) => (now - at <= TOLD_MS ? node : [])),
      };
    },
  };
};
