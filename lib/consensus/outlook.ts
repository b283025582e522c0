import type { NodeId } from '#lib/model/clusters/node.ts';
import type { GroupUnit } from '#lib/model/clusters/replication-group.ts';
import type { Ms } from '#lib/model/time.ts';

import type { GroupQuorumInput, Writes } from './group-quorum.ts';
import type { Placement } from './placements.ts';
import type { Statement } from './statement.ts';
import { spareOfLimits } from './write-limits.ts';

/** What the last evaluation of a cluster knows about doing without members. Times are monotonic. */
export interface Outlook {
  readonly at: Ms;
  readonly statedBy: ReadonlyMap<NodeId, Statement>;
  /** When members last were down or refused connections. */
  readonly stoppedAt: ReadonlyMap<NodeId, Ms>;
  readonly isStalled: boolean;
  /** See `WriteRules`. */
  readonly assumes: string | null;
  /** The margin if only some members took part; negative: it would stop. Leaves out replication groups. */
  marginWith(takesPart: (node: NodeId) => boolean): number;
  /** Null: the system has none. */
  readonly groups: {
    readonly unit: GroupUnit;
    /** Null: there is no current report. */
    readonly reportedAt: Ms | null;
    placements(): readonly Placement[] | null;
  } | null;
}

/** Applies the verdict's rule to other states. Unlike there, one report of a broken link is enough. */
export const marginWith = (
  quorumOf: (input: GroupQuorumInput) => Writes,
  now: GroupQuorumInput,
  takesPart: (node: NodeId) => boolean,
): number => {
  const doubted = [...now.statedBy.values()].flatMap(({ node, peers }) =>
    peers.flatMap(({ id, up }) => (up === false && id !== node ? { from: id, to: node } : [])),
  );
  const links = [...now.broken, ...now.unconfirmed, ...doubted].filter(
    ({ from, to }) => takesPart(from) && takesPart(to),
  );
  const input: GroupQuorumInput = {
    ...now,
    broken: [...new Map(links.map((link) => [`${link.from} ${link.to}`, link])).values()],
    unconfirmed: [],
    groupsSpare: undefined,
    stateOf: (node) => (takesPart(node) ? 'up' : 'down'),
  };
  const { quorum } = quorumOf(input);
  return Math.min(quorum.margin.pessimistic, spareOfLimits(quorum, input));
};
