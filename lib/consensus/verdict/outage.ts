import type { ClusterStatus } from '#lib/events/projection.ts';
import type { FindingKind, StoredFinding } from '#lib/model/clusters/finding.ts';
import type { RefusalReason } from '#lib/model/clusters/write-refusal.ts';
import type { Ms } from '#lib/model/time.ts';

/** Longer than an election. */
const DEFAULT_MS: Ms = 10_000;

/** How long a finding must stand before it is an outage, by its kind or by the reason of a refusal. */
const WAIT_MS: Readonly<Record<string, Ms>> = {
  // These are only found after repeated failures.
  'write-fails': 0,
  'some-writes-fail': 0,
  'requests-fail': 0,
  'some-requests-fail': 0,
  'writes-stalled': 0,
  // These are part of an ordinary failover or restart.
  shard: 30_000,
  clusterdown: 30_000,
  leaderless: 30_000,
  loading: 30_000,
  // `NoLeader` and `GroupsWithoutLeader` report these.
  'no-leader': Infinity,
  'groups-leaderless': Infinity,
  'all-groups-leaderless': Infinity,
} satisfies Partial<Record<FindingKind | RefusalReason, Ms>>;

const stopsWrites = ({ effect }: StoredFinding): boolean =>
  effect === 'stops-writes' || effect === 'stops-some-writes';

/**
 * Whether writes have failed for long enough to raise `WritesFailing`. That doesn't begin while `QuorumLost` or
 * `ClusterSplit` says so. Once it has begun, it lasts until writes work again, whatever the cause becomes.
 * @param now wall clock
 */
export const isOutage = (
  { findings = [], level, quorum, splitLeaders }: ClusterStatus,
  before: ClusterStatus | null,
  now: Ms,
): boolean => {
  const stopping = findings.filter(stopsWrites);
  if (before?.isOutage === true) return stopping.length > 0 || level === 'unknown';
  if (splitLeaders !== undefined || (quorum?.margin.optimistic ?? 0) < 0) return false;
  return stopping.some(({ kind, reason, since }) => now - since >= (WAIT_MS[reason ?? kind] ?? DEFAULT_MS));
};
