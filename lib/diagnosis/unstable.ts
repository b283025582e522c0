import type { ClusterStatus, DiagnosisStatus, NodeStatus, Projection } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { isMaintained } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Cause, CauseKind } from './cause.ts';

const PHASES: readonly CauseKind[] = ['process-gone', 'restart', 'crash-loop'];
/** A node that stays down for this long has left its loop. */
const STAYS_DOWN_MS: Ms = 30_000;

/** Two outages make a node unstable, but may well be two separate faults. */
const LOOP_FAILURES = 3;

const isLooping = (node: NodeStatus | undefined, wall: Ms): node is NodeStatus =>
  node?.flags.includes('unstable') === true &&
  node.conditions?.some((each) => 'count' in each && each.count >= LOOP_FAILURES) === true &&
  !isMaintained(node) &&
  (node.state !== 'down' || wall - node.since < STAYS_DOWN_MS);

/** Whether a cause is only the current phase of a crash loop. Its advice, a restart, wouldn't help. */
export const isPhaseOfLoop = ({ kind, subjects }: Cause, nodes: Projection['nodes'], wall: Ms): boolean =>
  PHASES.includes(kind) && subjects.every((id) => isLooping(nodes.get(id), wall));

/** Adds the nodes that keep failing to a diagnosis, unless it has another cause for them. Null: nothing is wrong. */
export const withUnstableNodes = (
  found: DiagnosisStatus | null,
  { members, since, diagnosis }: ClusterStatus,
  nodes: Projection['nodes'],
  wall: Ms,
): DiagnosisStatus | null => {
  const unstable = members
    .map(({ node }) => nodes.get(node))
    .filter((node) => isLooping(node, wall))
    .filter(({ id }) => found?.nodes.includes(id) !== true);
  if (unstable.length === 0) return found;
  const params = { nodes: unstable.map(({ name }) => name).join(', '), count: unstable.length };
  return {
    ...found,
    since: found?.since ?? diagnosis?.since ?? since,
    nodes: [...(found?.nodes ?? []), ...unstable.map(({ id }) => id)],
    news: [...(found?.news ?? []), message('cause.unstable', params)],
    next: found?.next ?? message('next.logs', params),
    isQuiet: false,
  };
};
