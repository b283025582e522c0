import type { Group } from '#lib/consensus/group.ts';
import type { Outlook } from '#lib/consensus/outlook.ts';
import { SILENCE_STANDS_OUT_PHI } from '#lib/detection/live.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import type { MemberStatus } from '#lib/events/projection.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Obstacle } from './answer.ts';

/** Clusters are evaluated at least once a second. */
const CURRENT_MS: Ms = 2500;
/** Some members' positions are known only through the leader, and so are a few seconds old. */
const BEHIND_MS: Ms = 5000;
/** A replica that has stopped may be listed as in sync for this long: an election, and Kafka's session timeout. */
const STILL_LISTED_MS: Ms = 15_000;

/** Whether what we know of a cluster is about now. Times are monotonic. */
export const isCurrent = (state: MonitorState, group: Group, at: Ms): boolean =>
  state.projection().monitor.isolatedSince === null &&
  (group.plan.adapter === null || at - (group.outlook()?.at ?? -Infinity) <= CURRENT_MS);

/** By its heartbeats. The first sign is enough: waiting a second costs nothing. */
export const obstacleOfNode = ({ nodes }: MonitorState, node: NodeId, at: Ms): Obstacle | null => {
  const entry = nodes.get(node);
  if (entry === undefined) return 'unread';
  const { decision, runtime } = entry;
  if (decision.state === 'unknown' || decision.flags.includes('withheld')) return 'unread';
  if (decision.state !== 'up') return decision.state === 'recovering' ? 'behind' : decision.state;
  const last = runtime.last();
  if (last === null) return 'unread'; // its state is from before our start
  return last.outcome !== 'ok' || (runtime.phi(at) ?? 0) >= SILENCE_STANDS_OUT_PHI ? 'late' : null;
};

/** By what it and its leader report. */
const obstacleOfMember = (
  { node, role, agrees }: MemberStatus,
  { statedBy, stoppedAt, groups }: Outlook,
  leader: NodeId | null,
): Obstacle | null => {
  const stated = statedBy.get(node);
  if (stated === undefined || role === 'unknown') return 'unread';
  const misses = (from: NodeId, to: NodeId): boolean =>
    statedBy.get(from)?.peers.some(({ id, up }) => id === to && up === false) === true;
  if (agrees === false || role === 'candidate' || stated.standby === 'detached') return 'cut-off';
  if (leader !== null && leader !== node && (misses(leader, node) || misses(node, leader))) return 'cut-off';
  if (stated.followsUnknown) return 'unread';
  return (groups?.reportedAt ?? Infinity) < (stoppedAt.get(node) ?? -Infinity) + STILL_LISTED_MS
    ? 'behind'
    : null;
};

/** For each member of a cluster, why it can't be counted on; null: it can. Maintenance isn't considered. */
export const obstaclesIn = (state: MonitorState, group: Group, at: Ms): Map<NodeId, Obstacle | null> => {
  const [status, outlook] = [group.status(), group.outlook()];
  const members = new Map(outlook === null ? [] : status?.members.map((member) => [member.node, member]));
  const behind = new Set(
    group
      .numbers()
      .members.flatMap(({ node, isLagging, lagMs, truncation }) =>
        isLagging === true || (lagMs ?? 0) >= BEHIND_MS || truncation !== null ? node : [],
      ),
  );
  const obstacleOf = (node: NodeId): Obstacle | null => {
    const own =
      group.plan.seriesMs !== undefined && !state.nodes.has(node) ? null : obstacleOfNode(state, node, at);
    if (own !== null || group.plan.adapter === null) return own;
    const member = members.get(node);
    if (member === undefined || outlook === null) return 'unread';
    if (group.report(node)?.storageError != null) return 'suspect';
    return (
      obstacleOfMember(member, outlook, status?.leader?.node ?? null) ?? (behind.has(node) ? 'behind' : null)
    );
  };
  const nodes = [...group.plan.members.map(({ node }) => node), ...members.keys()];
  return new Map(nodes.map((node) => [node, obstacleOf(node)]));
};
