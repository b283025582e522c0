import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Text } from '#lib/model/text.ts';

import type { ClusterAnswer } from './answer.ts';

/** The answer by one of the things that a cluster needs. */
export type PartAnswer = Pick<ClusterAnswer, 'answer' | 'reason'> &
  Partial<Pick<ClusterAnswer, 'margin' | 'groups' | 'assumption' | 'changesNothing' | 'onlyLosesData'>>;

/** A cluster after the stop. */
export interface After {
  readonly name: string;
  readonly members: readonly NodeId[];
  stops(node: NodeId): boolean;
  /** Whether it is down or suspect already. */
  isAway(node: NodeId): boolean;
  /** Whether a member is known to take part. */
  counts(node: NodeId): boolean;
  mayCount(node: NodeId): boolean;
}

export const no = (reason: Text): PartAnswer => ({ answer: 'no', reason });
export const unknown = (reason: Text): PartAnswer => ({ answer: 'unknown', reason });
export const yes = (reason: Text): PartAnswer => ({ answer: 'yes', reason });
