import type { ClusterStatus } from '#lib/events/projection.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Reading } from '#lib/model/clusters/reading.ts';
import { CLIENT_CHECK, isUnanswered, WRITE_ENDPOINT } from '#lib/model/targets/client-check.ts';
import type { ClientResult, WriteCheck } from '#lib/model/targets/client-check.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';

import { concurrentWriters } from '../leader/split.ts';
import { CheckLog } from './check-log.ts';
import type { Checked } from './check-log.ts';

export type WriteLimits = Pick<WriteCheck, 'intervalMs' | 'timeoutMs' | 'slowMs' | 'address'>;

/** What requests like those of clients have shown. Times are monotonic. */
export interface ClientEvidence {
  /** The current result of each member that has one. */
  readonly members: ReadonlyMap<NodeId, Checked>;
  /** The members that are up, but keep failing them. */
  readonly failing: ReadonlyMap<NodeId, Checked>;
  /** The members that act as the only writer at the same time. */
  readonly writable: readonly NodeId[];
  /** Null: there is no write check, or no current result. */
  readonly write: {
    readonly limits: WriteLimits;
    readonly last: Checked;
    /** Oldest first. */
    readonly recent: readonly Checked[];
    readonly wasReached: boolean;
    /** Null: it hasn't failed for long enough. */
    readonly failure: Checked | null;
    /** The members that have been silent at some time since the last write was sent. */
    readonly silent: readonly NodeId[];
  } | null;
}

/** Members report their own health less often. */
const MEMBER_CURRENT_MS: Ms = 3 * CLIENT_CHECK.intervalMs;

/** The results that have led to a finding. */
const RESUMED_WRITES: Readonly<Record<string, Omit<ClientResult, 'did'>>> = {
  'write-fails': { outcome: 'failed' },
  'some-writes-fail': { outcome: 'failed', isPartial: true },
  'write-unreachable': { outcome: 'unreachable' },
};
const RESUMED_CHECKS: Readonly<Record<string, ClientResult['outcome']>> = {
  'requests-fail': 'failed',
  'no-connections': 'unreachable',
};

/** Null: the check couldn't be run. */
export const resultOf = ({ result, isRepeated, error }: ProbeAnswer): ClientResult | null =>
  // Quorate itself may have held the check back, as it does at a port of another protocol.
  result ?? (isRepeated === true && error !== null ? { outcome: 'denied', did: 'connect', error } : null);

/** Whether a request has worked. A plain connection that stands in for a denied read hasn't. */
export const hasSucceeded = ({ kind }: ProbeSpec['target'], answer: ProbeAnswer): boolean =>
  answer.outcome === 'ok' && (kind !== 'client' || resultOf(answer)?.error === undefined);

/** Whether the write check says nothing about the cluster: it is denied, or its address may just be out of our reach. */
export const isBroken = ({ last, wasReached }: NonNullable<ClientEvidence['write']>): boolean =>
  last.outcome === 'denied' || (last.outcome === 'unreachable' && !wasReached);

/** What a client would get, by a member's own word; null: the reading doesn't say. */
const healthIn = ({ isServing, turnsAway }: Reading['fields']): ClientResult | null => {
  if (typeof turnsAway === 'string')
    return { outcome: 'unreachable', did: 'connect', isTurnedAway: true, error: turnsAway };
  if (isServing === false) return { outcome: 'failed', did: 'read', error: 'its own health check fails' };
  return isServing === true || turnsAway === false ? { outcome: 'ok', did: 'read' } : null;
};

/**
 * Follows the checks that use a cluster as its clients do.
 * @param restored the status before our restart, whose failures last until a check succeeds
 * @param readIntervalMs as in the plan
 */
export const createClientChecks = (
  limits: WriteLimits | undefined,
  restored: ClusterStatus | null,
  madeAt: Ms,
  readIntervalMs?: Ms,
) => {
  const checks = new Map<NodeId, CheckLog>();
  const healths = new Map<NodeId, CheckLog>();
  const silentAt = new Map<NodeId, Ms>();
  const writes = new CheckLog(2 * (limits?.intervalMs ?? 0) + (limits?.timeoutMs ?? 0));
  const logOf = (logs: Map<NodeId, CheckLog>, node: NodeId): CheckLog => {
    const log = logs.get(node) ?? new CheckLog(MEMBER_CURRENT_MS, logs === checks ? readIntervalMs : 0);
    logs.set(node, log);
    return log;
  };
  for (const { kind, subjects } of restored?.findings ?? []) {
    const ofWrite = RESUMED_WRITES[kind];
    if (ofWrite !== undefined) writes.resume({ ...ofWrite, did: 'write' }, madeAt);
    const outcome = RESUMED_CHECKS[kind];
    if (outcome !== undefined)
      for (const node of subjects) logOf(checks, node).resume({ outcome, did: 'read' }, madeAt);
  }
  return {
    /** @returns whether the check should be repeated soon */
    take: ({ node, endpoint }: ProbeSpec, answer: ProbeAnswer): boolean => {
      const result = resultOf(answer);
      if (result === null) return answer.outcome === 'timeout'; // the member was busy with another request
      const { monoAt: at, rttMs, awakeMs } = answer;
      const checked = {
        ...result,
        durationMs: result.durationMs ?? rttMs ?? 0,
        ...(awakeMs !== undefined && { awakeMs }),
        sentAt: at - (rttMs ?? 0),
        at,
      };
      return (endpoint === WRITE_ENDPOINT ? writes : logOf(checks, node)).take(checked);
    },
    /** Takes what a member says about its own health. @returns whether to ask it again soon */
    takeHealth: ({ node, sentAt, observedAt: at, fields }: Reading): boolean => {
      const health = healthIn(fields);
      return health !== null && logOf(healths, node).take({ ...health, sentAt, at });
    },
    /** The monitor itself has stalled or had no network, which explains the failures that began meanwhile. */
    excuseBetween: (from: Ms, to: Ms): void => {
      for (const log of [writes, ...checks.values()]) log.excuseBetween(from, to);
    },
    /** Forgets all other members. */
    keep: (nodes: readonly NodeId[]): void => {
      for (const byNode of [checks, healths, silentAt])
        for (const node of byNode.keys()) if (!nodes.includes(node)) byNode.delete(node);
    },
    noteSilence: (node: NodeId, now: Ms): void => void silentAt.set(node, now),
    /** A lost quorum explains why writes fail, so they must fail anew once it is back. */
    excuseWrites: (now: Ms): void => writes.excuse(now),
    /**
     * @param explains whether something that is known already explains this failure of a member
     * @param countsSilence whether a read that gets no answer shows a fault of this member, and not of the check
     */
    evidence: (
      nodes: readonly NodeId[],
      explains: (node: NodeId, last: Checked, isOwnWord: boolean) => boolean,
      now: Ms,
      countsSilence: (node: NodeId) => boolean = () => true,
    ): ClientEvidence => {
      const members = new Map<NodeId, Checked>();
      const failing = new Map<NodeId, Checked>();
      for (const node of nodes) {
        const own = checks.get(node)?.last(now) ?? null;
        if (own !== null) members.set(node, own);
        for (const logs of [healths, checks]) {
          const log = logs.get(node);
          const last = log?.last(now) ?? null;
          if (last !== null && last.outcome !== 'ok' && explains(node, last, logs === healths))
            log?.excuse(now);
          const failure = log?.failure(now) ?? null;
          // A read that has succeeded since outranks the member's word.
          const isRefuted = own?.outcome === 'ok' && own.did === 'read' && own.sentAt > (failure?.at ?? 0);
          if (failure === null || isRefuted) continue;
          if (!isUnanswered(failure) || countsSilence(node)) failing.set(node, failure);
        }
      }
      const last = writes.last(now);
      const { recent, wasReached } = writes;
      return {
        members,
        failing,
        writable: concurrentWriters([...members.keys()], (node) => checks.get(node)?.recent ?? []),
        write:
          limits === undefined || last === null
            ? null
            : {
                limits,
                last,
                recent,
                wasReached,
                failure: writes.failure(now),
                silent: nodes.filter((node) => (silentAt.get(node) ?? -Infinity) >= last.sentAt),
              },
      };
    },
  };
};

export type ClientChecks = ReturnType<typeof createClientChecks>;
