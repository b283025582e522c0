import type { NodeId } from '#lib/model/clusters/node.ts';
import type { GroupUnit } from '#lib/model/clusters/replication-group.ts';
import { majorityOf, QUORUM } from '#lib/model/clusters/quorum-rules.ts';
import type { Ms } from '#lib/model/time.ts';

import type { GroupQuorumInput, Writes } from './quorum/group-quorum.ts';
import type { Placement } from './partitions/placements.ts';
import type { Statement } from '../readings/statement.ts';
import { spareOfLimits } from './quorum/write-limits.ts';

/** What the last evaluation of a cluster knows about doing without members. Times are monotonic. */
export interface Outlook {
  readonly at: Ms;
  readonly statedBy: ReadonlyMap<NodeId, Statement>;
  readonly isStalled: boolean;
  /** See `WriteRules`. */
  readonly assumes: string | null;
  /** The margin if only some members took part, and some links were mended; negative: it would stop. Leaves out replication groups. */
  marginWith(takesPart: (node: NodeId) => boolean, isMended?: (from: NodeId, to: NodeId) => boolean): number;
  /** The writers of the shards that would then lack servers. */
  stoppedWriters(takesPart: (node: NodeId) => boolean): readonly NodeId[];
  /** Null: the system has none. */
  readonly groups: {
    readonly unit: GroupUnit;
    /** Null: there is no current report. */
    readonly reportedAt: Ms | null;
    /** Whether groups that only this member would report may be missing. */
    lacksReportOf(node: NodeId): boolean;
    placements(): readonly Placement[] | null;
  } | null;
}

/** Applies the verdict's rule to other states. Unlike there, one report of a broken link is enough. */
export const marginWith = (
  quorumOf: (input: GroupQuorumInput) => Writes,
  now: GroupQuorumInput,
  takesPart: (node: NodeId) => boolean,
  isMended: (from: NodeId, to: NodeId) => boolean = () => false,
): number => {
  const doubted = [...now.statedBy.values()].flatMap(({ node, peers }) =>
    peers.flatMap(({ id, up }) => (up === false && id !== node ? { from: id, to: node } : [])),
  );
  const links = [...now.broken, ...now.unconfirmed, ...doubted].filter(
    ({ from, to }) => takesPart(from) && takesPart(to) && !isMended(from, to),
  );
  const input: GroupQuorumInput = {
    ...now,
    broken: [...new Map(links.map((link) => [`${link.from} ${link.to}`, link])).values()],
    unconfirmed: [],
    groupsSpare: undefined,
    stateOf: (node) => (takesPart(node) ? 'up' : 'down'),
  };
  const { quorum } = quorumOf(input);
  const margin = Math.min(quorum.margin.pessimistic, spareOfLimits(quorum, input));
  // A master goes on without its sentinels, but clients find it through them, and nothing would replace it.
  const votes = quorum.alive.pessimistic - majorityOf(quorum.voters);
  return QUORUM[quorum.rule].hasSentinels && quorum.voters > 0 && votes < 0
    ? Math.min(margin, votes)
    : margin;
};
