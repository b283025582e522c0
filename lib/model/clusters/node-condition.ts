import { z } from 'zod';

import type { Text } from '../text.ts';
import type { NodeFlag } from './node.ts';

/** What is wrong with a node that still responds, at least at times. */
export const NodeConditionSchema = z.discriminatedUnion('kind', [
  /** A share of its checks fail, from 0 to 1. */
  z.object({ kind: z.literal('errors'), share: z.number(), error: z.string() }),
  /** Without `usualMs`, it has never been much faster. */
  z.object({ kind: z.literal('slow'), responseMs: z.number(), usualMs: z.number().nullable() }),
  /** It has gone down this often without becoming stable in between. */
  z.object({ kind: z.literal('flapping'), count: z.number() }),
  /** It has restarted this often, too quickly to be down. */
  z.object({ kind: z.literal('restarts'), count: z.number() }),
  /** Kubernetes reports that its condition `Ready` is false or unknown. */
  z.object({ kind: z.literal('unready') }),
]);
export type NodeCondition = Readonly<z.infer<typeof NodeConditionSchema>>;
export type ConditionOf<Kind extends NodeCondition['kind']> = Extract<NodeCondition, { kind: Kind }>;

export const CONDITION_FLAGS: Readonly<Record<NodeCondition['kind'], readonly NodeFlag[]>> = {
  unready: ['degraded'],
  errors: ['degraded'],
  slow: ['degraded'],
  flapping: ['flapping', 'unstable'],
  restarts: ['unstable'],
};

/** One sentence about a condition of the node with this name. */
export const conditionText = (node: string, condition: NodeCondition): Text => {
  const { kind, ...params } = condition;
  const isLate = condition.kind === 'slow' && condition.usualMs === null;
  return { code: `condition.${isLate ? 'late' : kind}`, params: { node, ...params } };
};
