import 'server-only';

import { headingsOf } from '#lib/consensus/view/headings.ts';
import type { PeerLiveness } from '#lib/consensus/view/log/member-numbers.ts';
import { projectionFromJson } from '#lib/events/projection.ts';
import type { ClusterStatus, NodeStatus, Projection } from '#lib/events/projection.ts';
import type { PastNumbers } from '#lib/metrics/service/past-numbers.ts';
import { isMaintained } from '#lib/model/clusters/node.ts';
import type { ClusterId, NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';
import { logUnitOf } from '#lib/systems/registry.ts';

import { SILENCE_STANDS_OUT_PHI } from '../live.ts';
import type { LiveCluster, LiveNode, NodeDetail } from '../live.ts';
import type { DetectionServices } from './services.ts';
import type { State } from './state.ts';

const HISTORY_MS = 5 * 60_000;
const SPARK_STEPS = 60;
/** φ is stored at least this often. Each sample is the maximum since the previous one. */
const WRITTEN_MS = 15_000;

const membershipsOf = (projection: Projection): Map<NodeId, LiveNode['clusters'][number][]> => {
  const memberships = new Map<NodeId, LiveNode['clusters'][number][]>();
  for (const cluster of projection.clusters.values())
    for (const member of cluster.members) {
      const list = memberships.get(member.node) ?? [];
      list.push({ id: cluster.id, membership: member.membership, role: member.role });
      memberships.set(member.node, list);
    }
  return memberships;
};

/** The last heartbeat before `at`, if the node's silence stood out at that time. */
const silentSinceAt = (id: NodeId, { phi, silentSeconds, probed }: PastNumbers, at: Ms): Ms | null => {
  const seconds = silentSeconds.get(id);
  const writtenAt = probed.get(id)?.at ?? at; // all series of a node are written together
  return seconds === undefined || (phi.get(id) ?? 0) < SILENCE_STANDS_OUT_PHI
    ? null
    : Math.round(writtenAt - seconds * 1000);
};

const nodesAt = (projection: Projection, numbers: PastNumbers, at: Ms): ReadonlyMap<NodeId, LiveNode> => {
  const memberships = membershipsOf(projection);
  return new Map(
    [...projection.nodes].map(([id, status]) => [
      id,
      {
        status,
        clusters: memberships.get(id) ?? [],
        phi: numbers.phi.get(id) ?? null,
        downLimit: numbers.downLimit.get(id) ?? null,
        silentSince: silentSinceAt(id, numbers, at),
      },
    ]),
  );
};

const headingsAt = (
  status: ClusterStatus,
  lags: readonly number[],
  rttSeconds: number | undefined,
): LiveCluster['headings'] =>
  status.quorum === null || status.leader === null
    ? null
    : headingsOf({
        members: status.members,
        leader: status.leader,
        margin: status.quorum.margin,
        voters: status.quorum.voters,
        rule: status.quorum.rule,
        alive: status.quorum.alive.pessimistic,
        logUnit: logUnitOf(status.system),
        lag: lags.length === 0 ? null : Math.max(...lags),
        rttsMs: rttSeconds === undefined ? [] : [rttSeconds * 1000],
        fsyncsMs: [],
      });

const linkOf = (from: NodeId, to: NodeId, up: boolean): PeerLiveness => ({
  from,
  to,
  up,
  rttMs: null,
  lastHeardMs: null,
  observedAt: null,
  by: 'member',
  source: 'event',
});

/**
 * Links between members, as far as they are known. Broken links are part of the cluster status. For the other links,
 * only two counts per member are stored: how many peers receive from it, and how many don't. If all peers that could
 * report agree, the state of each link is known; otherwise the links are omitted.
 */
export const linksAt = (
  status: ClusterStatus,
  nodes: ReadonlyMap<NodeId, NodeStatus>,
  { heardBy, unheardBy }: Pick<PastNumbers, 'heardBy' | 'unheardBy'>,
): PeerLiveness[] => {
  const brokenLinks = status.brokenLinks.filter((cut) => cut.by === 'member');
  const speaking = status.members
    .filter(({ node, readError }) => readError === null && nodes.get(node)?.state !== 'down')
    .map(({ node }) => node);
  return status.members.flatMap(({ node: to }) => {
    const deaf = brokenLinks.filter((cut) => cut.from === to).map((cut) => cut.to);
    const others = speaking.filter((from) => from !== to && !deaf.includes(from));
    const key = `${status.id}/${to}`;
    const isHeard = others.length > 0 && heardBy.get(key) === others.length;
    const isUnheard = others.length > 0 && unheardBy.get(key) === others.length + deaf.length;
    return [
      ...deaf.map((from) => linkOf(from, to, false)),
      ...(isHeard || isUnheard ? others.map((from) => linkOf(from, to, isHeard)) : []),
    ];
  });
};

const clusterAt = (
  status: ClusterStatus,
  projection: Projection,
  numbers: PastNumbers,
): Omit<LiveCluster, 'mostSuspect'> => {
  const commit = numbers.commit.get(status.id);
  const writeSeconds = numbers.writeSeconds.get(status.id);
  const written = (number: number | undefined): string | null =>
    number === undefined ? null : String(number);
  const members = status.members.map(({ node }) => {
    const key = `${status.id}/${node}`;
    const lagSeconds = numbers.lagSeconds.get(key);
    return {
      node,
      aliases: [],
      commitIndex: written(numbers.commitIndex.get(key)),
      appliedIndex: written(numbers.appliedIndex.get(key)),
      firstIndex: null,
      lastIndex: null,
      lag: numbers.lag.get(key) ?? null,
      lagMs: lagSeconds === undefined ? null : Math.round(lagSeconds * 1000),
      isLagging: null,
      termStart: null,
      truncation: null,
      observedAt: null,
      lastKnownIndex: null,
      performance: null,
    };
  });
  return {
    status,
    observedAt: null,
    ...(writeSeconds !== undefined && { writeMs: 1000 * writeSeconds }),
    commit:
      commit === undefined
        ? null
        : { index: String(commit.index), advancing: commit.advancing || null, advancedAt: null },
    headings: headingsAt(
      status,
      members.flatMap(({ lag }) => (lag === null ? [] : [lag])),
      numbers.peerRttSeconds.get(status.id),
    ),
    members,
    peers: linksAt(status, projection.nodes, numbers),
    groups: null,
    consumers: null,
    seesClients: numbers.reportsWaiting.has(status.id),
  };
};

/** φ of a node over the five minutes before `at`. */
export const phiHistory = (
  engine: DetectionServices,
  node: NodeId,
  at: Ms,
): Promise<NodeDetail['phiHistory']> => engine.past.phi(node, at - HISTORY_MS, at);

/**
 * φ in equal steps up to `at`. Each sample covers the time since the previous one; steps without a sample are null.
 */
const sparkOf = (history: NodeDetail['phiHistory'], at: Ms): (number | null)[] => {
  const step = HISTORY_MS / SPARK_STEPS;
  return Array.from({ length: SPARK_STEPS }, (_, i) => {
    const end = at - HISTORY_MS + (i + 1) * step;
    const next = history.find((point) => point.at >= end);
    const newest = history.at(-1);
    const speaking = next ?? (newest !== undefined && newest.at > end - WRITTEN_MS ? newest : undefined);
    return speaking !== undefined && speaking.at < end + WRITTEN_MS ? speaking.phi : null;
  });
};

/** Without its `spark`: see `withSparks`. */
const mostSuspectIn = (
  { members }: ClusterStatus,
  nodes: ReadonlyMap<NodeId, LiveNode>,
): LiveCluster['mostSuspect'] => {
  const known = members.flatMap(({ node }) => {
    const { phi = null, downLimit = null, status } = nodes.get(node) ?? {};
    return isMaintained(status) || phi === null || downLimit === null ? [] : [{ node, phi, downLimit }];
  });
  const [most] = known.toSorted((a, b) => b.phi / b.downLimit - a.phi / a.downLimit);
  return most === undefined ? null : { ...most, spark: [] };
};

/** Adds the recent φ to clusters of a past time. That takes a query for each, which most readers don't need. */
export const withSparks = (
  engine: DetectionServices,
  clusters: readonly LiveCluster[],
  at: Ms,
): Promise<LiveCluster[]> =>
  Promise.all(
    clusters.map(async ({ mostSuspect: most, ...cluster }) => ({
      ...cluster,
      mostSuspect: most && { ...most, spark: sparkOf(await phiHistory(engine, most.node, at), at) },
    })),
  );

/** What is recorded about a past time. */
export interface Recorded {
  readonly state: State;
  readonly projection: Projection;
  readonly numbers: PastNumbers;
}

const read = async (engine: DetectionServices, at: Ms): Promise<Recorded> => {
  const [json, numbers] = await Promise.all([engine.history.projectionAt(at), engine.past.numbers(at)]);
  const projection = projectionFromJson(json);
  const nodes = nodesAt(projection, numbers, at);
  const clusters = Array.from(projection.clusters, ([id, status]): [ClusterId, LiveCluster] => [
    id,
    { ...clusterAt(status, projection, numbers), mostSuspect: mostSuspectIn(status, nodes) },
  ]);
  const monitor = { ...projection.monitor, stallSeconds: null };
  return { state: { at, nodes, clusters: new Map(clusters), monitor }, projection, numbers };
};

const reading = new Map<Ms, Promise<Recorded>>();

/** Reads the state at a past time. The requests of a page arrive together, so they share one read. */
export const readRecorded = (engine: DetectionServices, at: Ms): Promise<Recorded> => {
  const pending = reading.get(at) ?? read(engine, at).finally(() => reading.delete(at));
  reading.set(at, pending);
  return pending;
};
