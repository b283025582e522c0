import { isCrashed } from '#lib/consensus/findings/safe-step.ts';
import type { NodeStatus } from '#lib/events/projection.ts';
import type { Ms } from '#lib/model/time.ts';

/** When the outage of a node began. A crash is known at once, but a silence or wrong answers only after some seconds. */
export const downSince = (node: NodeStatus): Ms =>
  node.lastHeardAt == null || isCrashed(node) ? node.since : Math.min(node.since, node.lastHeardAt);
