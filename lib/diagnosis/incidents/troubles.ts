import type { ClusterStatus, NodeStatus, Projection } from '#lib/events/projection.ts';
import { hasOnlyMaintenance } from '#lib/events/only-maintenance.ts';
import { findingIn } from '#lib/model/clusters/finding.ts';
import { isMaintained } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import { isSilent } from '../summary/sentences.ts';

/** A problem: a whole cluster if it has a quorum, or a single node of any other group. */
export interface Trouble {
  readonly cluster: ClusterStatus | null;
  readonly nodes: readonly NodeStatus[];
  readonly since: Ms;
}

/** Shorter problems, such as an election or a late heartbeat, aren't incidents. */
const LASTING_MS = 5000;
const SUSPECT_MS = 10_000;

/** Whether a node has a problem that nobody planned. */
export const isBad = (node: NodeStatus): boolean =>
  (isSilent(node) || node.conditions !== undefined) &&
  !node.flags.includes('withheld') &&
  !isMaintained(node);

const badSince = ({ since, conditionsSince = since }: NodeStatus): Ms => conditionsSince;

export const membersOf = ({ nodes }: Projection, { members }: ClusterStatus): NodeStatus[] =>
  members.flatMap(({ node }) => nodes.get(node) ?? []);

/** Whether maintenance explains why a cluster isn't healthy. */
const isPlanned = ({ nodes }: Projection, cluster: ClusterStatus, at: Ms): boolean =>
  cluster.members.some(({ node }) => isMaintained(nodes.get(node))) &&
  cluster.findings?.some(({ effect }) => effect === 'stops-some-writes') !== true &&
  (cluster.quorum?.margin.optimistic ?? 0) >= 0 &&
  hasOnlyMaintenance(cluster, nodes, (node) => isMaintained(nodes.get(node)), at);

/** Whether all that is wrong with a cluster is the margin of a dependency, which has its own incident. */
export const isOnlyExposed = ({ level, findings }: ClusterStatus): boolean =>
  level === 'at-risk' &&
  findings?.every(({ kind, effect }) => kind === 'dependency-at-risk' || effect === 'none') === true;

/** One problem for a cluster with a quorum or a lost dependency; one for each failed node of any other group. */
const troublesOf = (projection: Projection, cluster: ClusterStatus, at: Ms): Trouble[] => {
  if (cluster.level === 'healthy' || cluster.level === 'unknown') return [];
  const bad = membersOf(projection, cluster).filter(isBad);
  if (cluster.quorum === null && findingIn(cluster, 'dependency-lost') === undefined)
    return bad
      .filter(
        ({ state, since, conditions }) =>
          state === 'down' || conditions !== undefined || at - since >= SUSPECT_MS,
      )
      .map((node) => ({ cluster, nodes: [node], since: badSince(node) }));
  const hasLostDependency = findingIn(cluster, 'dependency-lost') !== undefined;
  if (!hasLostDependency && (isPlanned(projection, cluster, at) || isOnlyExposed(cluster))) return [];
  const isEvident =
    hasLostDependency || cluster.level === 'lost' || bad.some(({ state }) => state === 'down');
  if (!isEvident && at - cluster.since < LASTING_MS) return [];
  const since = [cluster.since, cluster.diagnosis?.since ?? at, ...bad.map(badSince)];
  return [{ cluster, nodes: bad, since: Math.min(...since) }];
};

/** The present problems, oldest first. */
export const allTroubles = (projection: Projection, at: Ms): Trouble[] => {
  const { isolatedSince } = projection.monitor;
  const troubles = [...projection.clusters.values()]
    .flatMap((cluster) => troublesOf(projection, cluster, at))
    .toSorted((a, b) => a.since - b.since);
  if (isolatedSince === null) return troubles;
  // An offline monitor knows only about its own problem, and the failures that observers have reported since.
  const isReported = ({ cluster, nodes }: Trouble): boolean =>
    (cluster?.level === 'lost' && cluster.since > isolatedSince) ||
    nodes.some(({ state, since }) => state === 'down' && since > isolatedSince);
  return [{ cluster: null, nodes: [], since: isolatedSince }, ...troubles.filter(isReported)];
};
