import type { ClusterState, ClusterStatus } from '#lib/events/projection.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Facts, PlainMember } from './findings/facts.ts';
import { createMemory } from './group-memory.ts';
import { NO_NUMBERS } from './group.ts';
import type { Group } from './group.ts';
import { transitions } from './history/transitions.ts';
import { isSteady } from './verdict/steady.ts';
import { judge } from './verdict/verdict.ts';
import type { ClusterPlan } from './view/cluster-plan.ts';
import type { NodeLiveness } from './view/liveness.ts';
import { unreadableIn } from './view/readability.ts';

const failedShareOf = ({ state, condition }: PlainMember): number =>
  state === 'down' ? 1 : condition?.kind === 'errors' ? condition.share : 0;

/** The status of a group without consensus. @param liveness absent: nothing is known of why nodes fail */
export const plainGroup = (
  name: string,
  system: string,
  nodes: readonly PlainMember[],
  before: ClusterStatus | null,
  now: Ms,
  {
    liveness = () => ({ state: 'up', withheld: false }),
    dependencies,
    isDiscovered,
    clues,
  }: Partial<Pick<Facts, 'liveness' | 'dependencies' | 'isDiscovered' | 'clues'>> = {},
): ClusterStatus => {
  const failedShare = nodes.reduce((least, node) => Math.min(least, failedShareOf(node)), 1);
  const cluster: ClusterState = {
    id: name,
    name,
    system,
    protocol: 'none',
    leader: null,
    quorum: null,
    members: nodes.map(({ node, readError }) => ({
      node,
      membership: 'observer',
      role: 'peer',
      nativeRole: null,
      term: null,
      leader: null,
      agrees: null,
      readError,
    })),
    brokenLinks: [],
    ...(failedShare > 0 && failedShare < 1 ? { failedShare } : {}),
  };
  return judge({
    cluster,
    nodes,
    liveness,
    unreadable: unreadableIn(cluster, liveness),
    view: null,
    isDiscovered,
    dependencies,
    clues,
    before,
    now,
  });
};

export const plainMembers = (
  { members }: ClusterPlan,
  liveness: (node: NodeId) => NodeLiveness,
): readonly PlainMember[] =>
  members.map(({ node, labels, readError }) => {
    const { state, withheld, silentSince = null, isMaintained, condition } = liveness(node);
    return { node, labels, state: withheld ? 'up' : state, silentSince, readError, isMaintained, condition };
  });

export const createPlainGroup = (plan: ClusterPlan, restored: ClusterStatus | null): Group => {
  let status = restored;
  /** They only depend on the plan. Thousands of them are compared quickly if they stay the same object. */
  let members: ClusterStatus['members'] | null = null;
  let unreadable = 0;
  return {
    plan,
    memory: createMemory(plan.id, null, null),
    read: () => false,
    novelty: () => 'news',
    needsRepeat: () => false,
    clientChecks: null,
    clients: () => null,
    isPrimary: () => null,
    obstacleOf: () => null,
    known: () => ({}),
    acceptSize: () => ({ nodes: [], others: 0 }),
    hasOtherNeeds: () => false,
    startedAt: () => null,
    report: () => null,
    listed: () => null,
    endpoints: { statement: null, later: [], peers: [], lists: [] },
    peersHear: () => false,
    peersMiss: () => false,
    isReady: () => true,
    evaluate: ({ wall }, liveness, { dependencies, clues } = {}) => {
      const judged = plainGroup(plan.id, plan.system, plainMembers(plan, liveness), status, wall, {
        liveness,
        dependencies,
        clues,
        isDiscovered: plan.awaitsDiscovery,
      });
      unreadable = unreadableIn(judged, liveness).length;
      const next = { ...judged, members: (members ??= judged.members) };
      const drafts = transitions(status, next);
      status = next;
      return drafts;
    },
    restsUntil: () => (isSteady(status) ? Infinity : null),
    measure: () => undefined,
    status: () => status,
    groups: () => null,
    consumers: () => [],
    metrics: () => [],
    numbers: () => NO_NUMBERS,
    outlook: () => null,
    alarms: () => [],
    unreadable: () => unreadable,
    leaderChanges: () => 0,
    uncleanElections: () => null,
    isElecting: () => false,
  };
};
