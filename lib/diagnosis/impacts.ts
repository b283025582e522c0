import type { ClusterStatus } from '#lib/events/projection.ts';
import type { NodeId, QuorumRule } from '#lib/model/clusters/node.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';
import type { Ms } from '#lib/model/time.ts';

import { unheardIn } from './cause.ts';
import type { Scope } from './cause.ts';
import type { Diagnosis } from './diagnose.ts';

/** How a problem affects a cluster. */
export type Impact =
  | { readonly kind: 'quorum-lost'; readonly missing: number; readonly rule: QuorumRule }
  /** The unreachable members may still form a quorum. */
  | { readonly kind: 'unknown'; readonly unreachable: number; readonly voters: number }
  | { readonly kind: 'leaderless'; readonly isLasting: boolean; readonly rule: QuorumRule }
  | { readonly kind: 'commit-stalled' }
  | {
      readonly kind: 'works';
      /** The leader elected since the problem started; null if leadership didn't change. */
      readonly elected: NodeId | null;
      /** How many more failures it tolerates, at least and at most. */
      readonly margin: { readonly pessimistic: number; readonly optimistic: number };
    }
  /** Losing any one of these zones would now lose the quorum. */
  | { readonly kind: 'zones-needed'; readonly zones: readonly string[]; readonly rule: QuorumRule }
  | { readonly kind: 'leader-unreachable'; readonly leader: NodeId }
  | { readonly kind: 'lagging'; readonly nodes: readonly NodeId[] };

/** Nodes that can't be reached but may still work among themselves. */
export const unreachableOf = (diagnosis: Diagnosis, scope: Scope): NodeId[] =>
  diagnosis.flatMap(({ cause, certainty }) => {
    if (cause.kind === 'partition') return unheardIn(cause, scope) ?? [];
    const isSilent = cause.kind === 'host-gone' || cause.kind === 'cut-off' || cause.kind === 'zone-outage';
    return isSilent && certainty === 'inferred' ? cause.subjects : [];
  });

export interface ImpactInput {
  readonly cluster: Pick<ClusterStatus, 'level' | 'leader' | 'quorum'>;
  /** When the problem started. */
  readonly since: Ms;
  readonly isCommitStalled: boolean;
  /** Members that are behind in replication. */
  readonly lagging: readonly NodeId[];
  /** Members that can't be reached but may still work: see `unreachableOf`. */
  readonly unreachable: readonly NodeId[];
}

/**
 * The impacts on a cluster, most severe first, from its quorum and leadership. Empty for groups without a quorum.
 */
export const impactsOf = ({
  cluster,
  since,
  isCommitStalled,
  lagging,
  unreachable,
}: ImpactInput): Impact[] => {
  const { quorum, leader, level } = cluster;
  if (quorum === null) return [];
  const { rule } = quorum;
  const behind: Impact[] = lagging.length === 0 ? [] : [{ kind: 'lagging', nodes: lagging }];
  if (quorum.margin.optimistic < 0 && unreachable.length >= quorum.quorumSize)
    return [{ kind: 'unknown', unreachable: unreachable.length, voters: quorum.voters }];
  if (quorum.margin.optimistic < 0)
    return [{ kind: 'quorum-lost', missing: -quorum.margin.optimistic, rule }, ...behind];
  // A group with views may have no leader when it works.
  const isUnknown =
    leader === null ? !QUORUM[rule].isByView || level === 'unknown' : leader.state === 'unknown';
  if (isUnknown) return behind;
  if (leader !== null && (leader.state !== 'one' || leader.node === null))
    return [{ kind: 'leaderless', isLasting: level === 'lost', rule }, ...behind];
  if (isCommitStalled) return [{ kind: 'commit-stalled' }, ...behind];
  // It refuses writes for a reason of its own, which its verdict names.
  if (level === 'lost') return behind;
  const zones = quorum.zones.filter(({ losesQuorum }) => losesQuorum).map(({ zone }) => zone);
  const node = leader?.node ?? null;
  const isElected = leader !== null && leader.since !== null && leader.since >= since;
  // Its data is on other nodes.
  if (rule === 'placement') return behind;
  return [
    { kind: 'works', elected: isElected ? node : null, margin: quorum.margin },
    ...(zones.length === 0 ? [] : [{ kind: 'zones-needed' as const, zones, rule }]),
    ...(node !== null && unreachable.includes(node)
      ? [{ kind: 'leader-unreachable' as const, leader: node }]
      : []),
    ...behind,
  ];
};
