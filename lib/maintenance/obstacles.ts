import type { Group } from '#lib/consensus/group.ts';
import { CRASH_LOOP } from '#lib/detection/conditions/stability.ts';
import { SILENCE_STANDS_OUT_PHI } from '#lib/detection/live.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Obstacle } from './answer.ts';

/** Whether what we know of a cluster is about now. Times are monotonic. */
export const isCurrent = (state: MonitorState, group: Group, at: Ms): boolean =>
  state.projection().monitor.isolatedSince === null &&
  (group.plan.adapter === null || state.isEvaluated(group, at));

/** By its heartbeats. The first sign is enough: waiting a second costs nothing. */
export const obstacleOfNode = ({ nodes, witnesses }: MonitorState, node: NodeId, at: Ms): Obstacle | null => {
  const entry = nodes.get(node);
  if (entry === undefined) return 'unread';
  const { decision, runtime } = entry;
  const { via } = runtime.plan;
  if (via !== undefined && witnesses.linkOf(via, at) !== 'current') return 'unread';
  if (decision.state === 'unknown' || decision.flags.includes('withheld')) return 'unread';
  if (decision.state === 'down' || decision.state === 'suspect') return decision.state;
  const [worst] = decision.conditions ?? [];
  if (worst !== undefined && 'count' in worst && worst.count >= CRASH_LOOP) return 'suspect';
  if (runtime.conditions.isNotReady) return 'suspect';
  if (decision.state === 'recovering' && (via !== undefined || !runtime.hasRecovered())) return 'behind';
  const last = runtime.last();
  if (last === null && via === undefined) return 'unread'; // its state is from before our start
  return (last?.outcome ?? 'ok') !== 'ok' || (runtime.phi(at) ?? 0) >= SILENCE_STANDS_OUT_PHI ? 'late' : null;
};

/** A replica that has stopped may be listed as in sync for this long: an election, and Kafka's session timeout. */
const STILL_LISTED_MS: Ms = 15_000;

/** By what the margin counts, too, and by whether the reports are newer than the member's last stop. */
const obstacleOfMember = (group: Group, node: NodeId): Obstacle | null => {
  const outlook = group.outlook();
  const { recovery } = group.memory;
  const stoppedAt = recovery.stoppedAt(node);
  if (outlook === null || (outlook.statedBy.get(node)?.observedAt ?? -Infinity) < stoppedAt) return 'unread';
  const obstacle = group.obstacleOf(node);
  if (obstacle === 'stuck' || obstacle === 'passive' || obstacle === 'diverged') return 'suspect';
  if (obstacle !== null) return obstacle === 'disputed' ? 'unread' : obstacle;
  const reportedAt = (outlook.groups ?? recovery.data(outlook.at))?.reportedAt ?? Infinity;
  return reportedAt < stoppedAt + STILL_LISTED_MS ? 'behind' : null;
};

/** Finds why a member of a cluster can't be counted on; null: it can. Maintenance isn't considered. */
export const obstaclesIn = (
  state: MonitorState,
  group: Group,
  at: Ms,
): ((node: NodeId) => Obstacle | null) => {
  const { adapter, seriesMs } = group.plan;
  if (adapter === null) return (node) => obstacleOfNode(state, node, at);
  return (node) =>
    (seriesMs !== undefined && !state.nodes.has(node) ? null : obstacleOfNode(state, node, at)) ??
    obstacleOfMember(group, node);
};
