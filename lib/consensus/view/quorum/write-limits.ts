import type { QuorumStatus } from '#lib/events/projection.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { majorityOf, QUORUM } from '#lib/model/clusters/quorum-rules.ts';

import type { GroupQuorumInput } from './group-quorum.ts';
import type { Shard } from './write-rules.ts';

/** Something besides votes that writes depend on: a writer and some others, of which a number must be left. */
interface Limit {
  /** A case of the message `verdict.no-spare`. */
  readonly kind: 'replicas' | 'shard' | 'partition' | 'replies' | 'electable' | 'majority';
  readonly nodes: readonly NodeId[];
  readonly needed: number;
}

export interface LimitedQuorum {
  readonly quorum: QuorumStatus;
  /** What leaves no member to spare, although the votes would; null: nothing. */
  readonly limit: Limit['kind'] | 'groups' | 'uncounted' | null;
}

const limitsOf = (
  { rule }: QuorumStatus,
  { rules, roster, leader, statedBy, broken }: GroupQuorumInput,
): Limit[] => {
  const standbyOf = (node: NodeId): string => statedBy.get(node)?.standby ?? 'ready';
  const isReady = (node: NodeId): boolean => standbyOf(node) === 'ready';
  const isHeard = (node: NodeId): boolean =>
    broken.filter(({ from }) => from === node).length < majorityOf(roster.voters.length);
  /** Sentinels promote only a replica that they know, and they learn of it from the master. */
  const isListed = (node: NodeId): boolean => {
    const lists = roster.voters.map((voter) => statedBy.get(voter)?.peers ?? []);
    const lacking = lists.filter((peers) => peers.length > 0 && peers.every(({ id }) => id !== node));
    return lacking.length < majorityOf(roster.voters.length);
  };
  /** A former leader may not know of its successor yet. */
  const replicates = (node: NodeId): boolean =>
    standbyOf(node) !== 'detached' && statedBy.get(node)?.role !== 'leader';
  /** A replica may accept connections, and yet answer neither us nor its peers. */
  const confirms = (node: NodeId): boolean =>
    (statedBy.has(node) ? replicates(node) : isHeard(node)) && rules.confirmsWrites(node);
  const ofShard = ({ writer, replicas }: Shard): Limit[] => {
    const limit = (kind: Limit['kind'], counts: (node: NodeId) => boolean, others = 0): Limit => ({
      kind,
      nodes: [writer, ...replicas.filter(counts)],
      needed: 1 + others,
    });
    // A replica's own setting holds once it has taken over.
    const needed = Math.max(
      ...[writer, ...replicas.filter((node) => statedBy.has(node))].map(rules.replicasNeeded),
    );
    return [
      ...(needed > 0 ? [limit('replicas', confirms, needed)] : []),
      ...(rules.shards === null ? [] : [limit('shard', isReady)]),
      ...(QUORUM[rule].hasSentinels
        ? [limit('replies', (node) => isReady(node) && isHeard(node) && isListed(node))]
        : []),
      ...(QUORUM[rule].isPlainMajority && !replicas.every(isReady) ? [limit('electable', isReady)] : []),
    ];
  };
  if (rules.shards !== null) return rules.shards.flatMap(ofShard);
  const { node: writer } = leader;
  const servers = QUORUM[rule].hasSentinels ? roster.learners : roster.voters;
  return [
    ...(rules.confirming === null ? [] : [{ kind: 'majority', ...rules.confirming } as const]),
    ...(writer === null ? [] : ofShard({ writer, replicas: servers.filter((node) => node !== writer) })),
  ];
};

const spareOf = ({ nodes, needed }: Limit, counts: (node: NodeId) => boolean): number =>
  nodes.filter(counts).length - needed;

/** How many of the members that are up the system's own settings can do without; negative: how many they lack. */
export const spareOfLimits = (quorum: QuorumStatus, input: GroupQuorumInput): number =>
  Math.min(...limitsOf(quorum, input).map((limit) => spareOf(limit, (node) => input.stateOf(node) === 'up')));

/** The writers that would lack a successor or replicas if only some members took part. */
export const stoppedWriters = (
  quorum: QuorumStatus,
  input: GroupQuorumInput,
  takesPart: (node: NodeId) => boolean,
): NodeId[] =>
  limitsOf(quorum, input).flatMap((limit) => (spareOf(limit, takesPart) < 0 ? limit.nodes.slice(0, 1) : []));

/**
 * Lowers the margin of the votes to what the system's own settings leave. It doesn't become negative by that: whether
 * writes fail is for the system to say.
 */
export const withLimits = (
  quorum: QuorumStatus,
  input: GroupQuorumInput,
  zones: ReadonlyMap<NodeId, string | null>,
): LimitedQuorum => {
  const limits = limitsOf(quorum, input);
  const { groupsSpare = Infinity } = input;
  const mayLive = (node: NodeId): boolean => input.stateOf(node) !== 'down';
  const isUp = (node: NodeId): boolean => ['up', 'recovering'].includes(input.stateOf(node));
  const lowered = (margin: number, counts: (node: NodeId) => boolean): number =>
    Math.min(margin, groupsSpare, ...limits.map((limit) => Math.max(0, spareOf(limit, counts))));
  const { optimistic, pessimistic } = quorum.margin;
  const ofGroups = groupsSpare === 0 ? 'groups' : null;
  // Votes that only manage the cluster say nothing about writes.
  const hasVotes =
    optimistic > 0 || (optimistic === 0 && QUORUM[quorum.rule].hasDataMajorities && ofGroups !== null);
  return {
    quorum: {
      ...quorum,
      margin: { optimistic: lowered(optimistic, mayLive), pessimistic: lowered(pessimistic, isUp) },
      zones: quorum.zones.map(({ zone, losesQuorum }) => ({
        zone,
        losesQuorum:
          losesQuorum ||
          limits.some((limit) => spareOf(limit, (node) => mayLive(node) && zones.get(node) !== zone) < 0),
      })),
    },
    limit: hasVotes ? (limits.find((limit) => spareOf(limit, mayLive) <= 0)?.kind ?? ofGroups) : null,
  };
};
