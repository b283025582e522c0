import type { NodeId } from '#lib/model/clusters/node.ts';
import type { GroupUnit } from '#lib/model/clusters/replication-group.ts';
import type { Text } from '#lib/model/text.ts';

/** Worst first. */
const ANSWERS = ['no', 'unknown', 'yes'] as const;
export type Answer = (typeof ANSWERS)[number];

export const worstFirst = (a: { readonly answer: Answer }, b: { readonly answer: Answer }): number =>
  ANSWERS.indexOf(a.answer) - ANSWERS.indexOf(b.answer);

/** Why a member can't be counted on. Those that are `late` or `unread` may work. */
export type Obstacle = 'maintenance' | 'down' | 'suspect' | 'behind' | 'cut-off' | 'late' | 'unread';

export interface Hindered {
  readonly node: NodeId;
  readonly obstacle: Obstacle;
}

/** What stopping some nodes would do to one cluster. */
export interface ClusterAnswer {
  readonly id: string;
  readonly answer: Answer;
  readonly reason: Text;
  /** What the answer takes for granted. */
  readonly assumption: Text | null;
  /** The assumption is about a store that it needs, so it doesn't apply if `depends_on` names that. */
  readonly assumesStore?: true;
  /** It is a yes because only dead members would stop. */
  readonly changesNothing?: true | undefined;
  /** It is a no because a restart would lose data. The cluster would survive the loss of these members. */
  readonly onlyLosesData?: true | undefined;
  /** Its members that would stop. */
  readonly nodes: readonly NodeId[];
  /** How many more failures it would survive; negative: how many members it would lack; null: unknown, or no quorum. */
  readonly margin: number | null;
  readonly stopsLeader: boolean;
  /** The partitions, queues or streams that would accept no writes; null: it has none, or unknown. */
  readonly groups: {
    readonly unit: GroupUnit;
    readonly count: number;
    readonly names: readonly string[];
  } | null;
  /** The first of its other members that don't count. */
  readonly notCounted: readonly Hindered[];
}

/** How many names of groups and members an answer has at most. */
export const MAX_NAMED = 20;

/** The answer for a cluster of which no known member would stop. */
export const untouched = (id: string, answer: Answer, reason: Text): ClusterAnswer => ({
  id,
  answer,
  reason,
  assumption: null,
  nodes: [],
  margin: null,
  stopsLeader: false,
  groups: null,
  notCounted: [],
});

/** Turns an answer into `unknown`. */
export const doubted = (found: ClusterAnswer, reason: Text): ClusterAnswer => ({
  ...found,
  answer: 'unknown',
  reason,
  margin: null,
  groups: null,
  assumption: null,
  changesNothing: undefined,
});
