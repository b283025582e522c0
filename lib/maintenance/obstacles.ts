import type { Group } from '#lib/consensus/group.ts';
import type { Outlook } from '#lib/consensus/view/outlook.ts';
import type { Statement } from '#lib/consensus/readings/statement.ts';
import { SILENCE_STANDS_OUT_PHI } from '#lib/detection/live.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Obstacle } from './answer.ts';

/** Clusters are evaluated at least once a second. */
const CURRENT_MS: Ms = 2500;
/** Some members' positions are known only through the leader, and so are a few seconds old. */
const BEHIND_MS: Ms = 5000;
/** A replica that has stopped may be listed as in sync for this long: an election, and Kafka's session timeout. */
const STILL_LISTED_MS: Ms = 15_000;
/** An idle MongoDB writes after twenty seconds at the latest, and for a moment only its primary has that entry. */
const LAST_WRITE_MS: Ms = 21_000;
/** In a larger plain group, calm nodes count as they are: reading all deferred heartbeats would pause the thread. */
const MAX_EXAMINED = 200;
/** Fewer outages in a row may be restarts by hand, which say nothing about the next minutes. */
const CRASH_LOOP = 4;
/** The values of the field `obstacle`. */
const REPORTED = ['behind', 'cut-off', 'unread'] as const;

/** Whether what we know of a cluster is about now. Times are monotonic. */
export const isCurrent = (state: MonitorState, group: Group, at: Ms): boolean =>
  state.projection().monitor.isolatedSince === null &&
  (group.plan.adapter === null || at - (group.outlook()?.at ?? -Infinity) <= CURRENT_MS);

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
  if (decision.state === 'recovering' && (via !== undefined || !runtime.hasRecovered())) return 'behind';
  const last = runtime.last();
  if (last === null && via === undefined) return 'unread'; // its state is from before our start
  return (last?.outcome ?? 'ok') !== 'ok' || (runtime.phi(at) ?? 0) >= SILENCE_STANDS_OUT_PHI ? 'late' : null;
};

const isCutOff = (group: Group, { statedBy }: Outlook, stated: Statement): boolean => {
  const { node, role, standby } = stated;
  const status = group.status();
  const leader = status?.leader?.node ?? null;
  const member = status?.members.find((each) => each.node === node);
  if (member?.agrees === false || role === 'candidate' || standby === 'detached') return true;
  if (leader === null || leader === node) return false;
  // Some systems list only their voters.
  if (member === undefined && (stated.leader ?? leader) !== leader) return true;
  const misses = (from: NodeId, to: NodeId): boolean =>
    statedBy.get(from)?.peers.some(({ id, up }) => id === to && up === false) === true;
  return misses(leader, node) || misses(node, leader);
};

const isLagging = ({ numbers, known, status }: Group, node: NodeId): boolean => {
  const own = numbers().members.find((each) => each.node === node);
  if (own?.isLagging === true || (own?.lagMs ?? 0) >= BEHIND_MS || own?.truncation != null) return true;
  const [applied, written] = [known(node).writtenAt, known(status()?.leader?.node ?? node).writtenAt];
  return typeof applied === 'number' && typeof written === 'number' && written - applied > LAST_WRITE_MS;
};

/** By what it and its leader report. */
const obstacleOfMember = (group: Group, outlook: Outlook, node: NodeId): Obstacle | null => {
  const { recovery } = group.memory;
  const [stated, stoppedAt] = [outlook.statedBy.get(node), recovery.stoppedAt(node)];
  if (stated === undefined || stated.role === 'unknown' || stated.observedAt < stoppedAt) return 'unread';
  if (group.report(node)?.storageError != null) return 'suspect';
  const reported = REPORTED.find((each) => each === group.known(node).obstacle);
  if (reported !== undefined) return reported;
  if (isCutOff(group, outlook, stated)) return 'cut-off';
  if (stated.followsUnknown || outlook.groups?.lacksReportOf(node) === true) return 'unread';
  const reportedAt = (outlook.groups ?? recovery.data(outlook.at))?.reportedAt ?? Infinity;
  return reportedAt < stoppedAt + STILL_LISTED_MS || isLagging(group, node) ? 'behind' : null;
};

/** Finds why a member of a cluster can't be counted on; null: it can. Maintenance isn't considered. */
export const obstaclesIn = (
  state: MonitorState,
  group: Group,
  at: Ms,
): ((node: NodeId) => Obstacle | null) => {
  const { adapter, members, seriesMs } = group.plan;
  const outlook = group.outlook();
  if (adapter === null) {
    const isLarge =
      members.length > MAX_EXAMINED &&
      state.nodes.get(members[0]?.node ?? '')?.runtime.plan.via === undefined;
    return (node) =>
      isLarge && state.nodes.get(node)?.isCalm === true ? null : obstacleOfNode(state, node, at);
  }
  return (node) =>
    (seriesMs !== undefined && !state.nodes.has(node) ? null : obstacleOfNode(state, node, at)) ??
    (outlook === null ? 'unread' : obstacleOfMember(group, outlook, node));
};
