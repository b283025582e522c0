import { placeName, silentDomain } from '#lib/model/clusters/failure-domain.ts';
import type { NodeId, NodeState } from '#lib/model/clusters/node.ts';

import type { MemberObstacle } from '../view/quorum/obstacles.ts';
import type { Facts, PlainMember, ReportedFacts } from './facts.ts';
import type { Evidence } from './kind.ts';

const isUnwell = ({ state, condition }: PlainMember): boolean => state !== 'up' || condition !== undefined;

/** Whether a job lacks only nodes that are in maintenance. It has no margin, so that leaves it healthy. */
export const lacksOnlyMaintained = ({ view, nodes }: Facts): boolean =>
  view === null &&
  nodes.some(isUnwell) &&
  nodes.every((each) => each.isMaintained === true || !isUnwell(each));

/** Whether a group is judged by the states of its nodes, for lack of votes. */
export const countsNodes = (facts: Facts): boolean =>
  facts.view?.hasQuorum !== true && !lacksOnlyMaintained(facts);

export const areAll = ({ nodes }: Facts, ...states: readonly NodeState[]): boolean =>
  nodes.every(({ state }) => states.includes(state));

/** Whether a group without votes has lost some of its nodes, or has yet to hear from some. */
export const areSomeAway = (facts: Facts): boolean =>
  !areAll(facts, 'up', 'recovering') &&
  !areAll(facts, 'unknown') &&
  !areAll(facts, 'down') &&
  countsNodes(facts);

/** The members in a state. Without a quorum, one that its peers hear counts as up. */
export const membersIn = (facts: Facts, state: NodeState): NodeId[] => {
  const { view, nodes } = facts;
  if (view?.hasQuorum === true)
    return view.cluster.members.map(({ node }) => node).filter((node) => view.liveness(node).state === state);
  const found = nodes.filter((each) => each.state === state).map(({ node }) => node);
  return found.length > 0 && lacksOnlyMaintained(facts) ? [] : found;
};

/** The nodes of a job whose checks have stopped for lack of a working login. */
export const pausedNodes = (facts: Facts): NodeId[] =>
  facts.cluster.system === 'heartbeats'
    ? membersIn(facts, 'unknown').filter((node) => facts.liveness(node).failure?.kind === 'paused')
    : [];

/** The members that the margin leaves out for one reason. */
export const membersWith = ({ uncounted }: Facts, obstacle: MemberObstacle): NodeId[] =>
  [...(uncounted?.keys() ?? [])].filter((node) => uncounted?.get(node) === obstacle);

/** The members without a vote that respond, but report that they can't serve clients. Where a leader only manages, candidates can. */
export const idleMembers = ({ cluster: { leader, members }, view }: ReportedFacts): NodeId[] =>
  view.hasQuorum || leader !== null
    ? []
    : members.filter(({ role }) => role === 'candidate').map(({ node }) => node);

/** Members hold several replicas of all data, but don't say where: two that are down may be most of the replicas of some. */
export const downReplicas = (facts: ReportedFacts): NodeId[] => {
  const { cluster, view } = facts;
  const down =
    view.hasQuorum || view.unmonitored > 0 || cluster.leader === null ? [] : membersIn(facts, 'down');
  return down.length < 2 ? [] : down;
};

export const areMostReplicasDown = (facts: ReportedFacts): boolean =>
  facts.view.leaderless && downReplicas(facts).length > facts.nodes.length / 2;

/** The host, rack or zone that fell silent. Its instant doesn't change while the same one is named. */
export const silentPlace = ({ nodes, before, now }: Facts): Evidence | null => {
  const named = before?.findings?.find(({ place }) => place !== undefined);
  const domain = silentDomain(nodes, named?.place ?? null);
  if (domain === null) return null;
  return { domain, since: named?.place === placeName(domain) ? named.since : (domain.silentSince ?? now) };
};

/** How many of the nodes that hold the data are up and down, if those aren't the members and the leader counts them. */
export const dataNodes = ({ view, known }: ReportedFacts): { readonly up: number; readonly down: number } => {
  const { dataNodesUp, dataNodesDown } = known?.(view.leader.node ?? '') ?? {};
  return { up: Number(dataNodesUp ?? 0), down: Number(dataNodesDown ?? 0) };
};
