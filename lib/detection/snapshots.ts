import type { Group } from '#lib/consensus/group.ts';
import { requestName } from '#lib/consensus/view/gaps.ts';
import type { GroupsPage, GroupsQuery } from '#lib/consensus/view/partitions/replication-groups.ts';
import { message } from '#lib/messages/message.ts';
import { isMaintained } from '#lib/model/clusters/node.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { maskQuery } from '#lib/model/rights/secret.ts';
import type { ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import type { HeartbeatTarget, LiveChanges, LiveCluster, NodeDetail } from './live.ts';
import type { NodeRuntime } from './nodes/node-runtime.ts';
import type { MonitorState } from './state.ts';
import { isAlive } from './witnesses.ts';
import { elapsedSilenceMs, judgedNodeOf, silentSince, unwitnessedMs } from './nodes/monitored-node.ts';

const mostSuspectOf = ({ nodes, due }: MonitorState, group: Group, at: Ms): LiveCluster['mostSuspect'] => {
  let mostSuspect: { readonly runtime: NodeRuntime; readonly phi: number } | null = null;
  let most = -1;
  for (const { node } of group.plan.members) {
    const entry = nodes.get(node);
    if (entry === undefined || (mostSuspect !== null && due().isUnchanged(entry, at))) continue;
    if (isMaintained(entry.decision)) continue;
    const { runtime } = entry;
    const phi = runtime.phi(at);
    if (phi === null || phi / runtime.downLimit() <= most) continue;
    most = phi / runtime.downLimit();
    mostSuspect = { runtime, phi };
  }
  if (mostSuspect === null) return null;
  const { runtime, phi } = mostSuspect;
  return { node: runtime.plan.id, phi, downLimit: runtime.downLimit(), spark: runtime.spark() };
};

const liveCluster = (state: MonitorState, group: Group, at: Ms): LiveCluster | null => {
  const status = state.projection().clusters.get(group.plan.id);
  return status === undefined
    ? null
    : { status, ...group.numbers(), mostSuspect: mostSuspectOf(state, group, at) };
};

/** A cluster takes about as long to send as so many nodes. */
const NODES_PER_CLUSTER = 10;

const firstOf = (ids: readonly string[], limit: number): readonly string[] => {
  let size = 0;
  const last = ids.findIndex((id) => (size += id.startsWith('c:') ? NODES_PER_CLUSTER : 1) >= limit);
  return last === -1 ? ids : ids.slice(0, last + 1);
};

/**
 * Changes since a version of the live state; version 0 returns everything.
 * @param limit how many nodes it returns at most, or fewer clusters
 */
export const changesSince = (
  state: MonitorState,
  version: number,
  now: Instant,
  limit = Infinity,
): LiveChanges => {
  const { versions, nodes, groups } = state;
  const { changed: all, removed } = versions.since(version);
  const changed = firstOf(all, limit);
  const hasMore = changed.length < all.length;
  const at = now.mono;
  const idsOf = (ids: readonly string[], kind: string): string[] =>
    ids.filter((id) => id.startsWith(kind)).map((id) => id.slice(2));
  const projection = state.projection();
  return {
    at: state.snapshotInstant(now.wall),
    version: hasMore ? versions.of(changed.at(-1) ?? '') : versions.current(),
    ...(hasMore && { hasMore }),
    boot: `${state.boot}-${versions.generation()}`,
    nodes: idsOf(changed, 'n:').flatMap((id) => {
      const entry = nodes.get(id);
      const node = entry === undefined ? null : judgedNodeOf(entry, projection, at);
      return entry === undefined || node === null
        ? []
        : {
            ...node,
            silentSince: silentSince(entry, at, now.wall),
            ...(node.status.state === 'suspect' && { silenceLimits: entry.runtime.silenceLimits() }),
          };
    }),
    removedNodes: idsOf(removed, 'n:'),
    clusters: idsOf(changed, 'c:').flatMap((id) => {
      const group = groups.get(id);
      return (group === undefined ? null : liveCluster(state, group, at)) ?? [];
    }),
    removedClusters: idsOf(removed, 'c:'),
    monitor: { ...projection.monitor, stallSeconds: state.stallSeconds() },
  };
};

/** Not every member offers every endpoint, so one that was never there is no failure to show. */
const isExpected = ({ groups, readTimes }: MonitorState, spec: ProbeSpec): boolean =>
  spec.endpoint === 'liveness' ||
  (spec.endpoint !== 'canary' &&
    (!readTimes(spec).isAbsent || spec.reads === groups.get(spec.job)?.endpoints.statement));

/** The last result from a silent observer says nothing about now. */
const isOutdated = ({ nodes }: MonitorState, node: NodeId): boolean => {
  const entry = nodes.get(node);
  return entry?.runtime.plan.via !== undefined && entry.decision.state === 'unknown';
};

/** The held probes of a node, unless its observer no longer reports them. */
const heldAt = ({ nodes, held, witnesses }: MonitorState, node: NodeId, at: Ms) => {
  const via = nodes.get(node)?.runtime.plan.via;
  return via !== undefined && witnesses.linkOf(via, at) === 'silent' ? [] : held(node);
};

/** Everything known about one node; null: it isn't monitored. */
export const nodeDetail = (state: MonitorState, id: NodeId, at: Instant): NodeDetail | null => {
  const entry = state.nodes.get(id);
  if (entry === undefined) return null;
  const { runtime, decision } = entry;
  const heldRequests = heldAt(state, id, at.mono).map(({ spec, wait }) => ({
    request: spec.endpoint === 'liveness' ? spec.endpoint : requestName(spec),
    ...wait,
  }));
  const judged = { ...runtime.detail(at.mono, at.wall, entry.withheld), heldRequests };
  // The silence that is judged leaves out our stalls, so it would look on time.
  const detail =
    decision.failure?.kind === 'delayed'
      ? {
          ...judged,
          silentMs: elapsedSilenceMs(entry, at.mono),
          explain: message('check.reason', { ...decision.failure }),
        }
      : judged;
  const others = state.witnesses.hearings(runtime.plan, at.mono);
  if (others.length === 0) return detail;
  const own = {
    monitor: state.name,
    phi: detail.phi,
    silentMs: detail.silentMs,
    hears: isAlive(decision.state),
  };
  return {
    ...detail,
    silentMs: unwitnessedMs(entry, at.mono) ?? detail.silentMs,
    observers: runtime.plan.via === undefined ? [own, ...others] : others,
  };
};

/** A page of a cluster's replication groups; null: it has none. */
export const groupsPage = ({ groups }: MonitorState, query: GroupsQuery): GroupsPage | null =>
  groups.get(query.cluster)?.groups(query) ?? null;

/** All probed endpoints, and all nodes that push. @param nodes absent: of all */
export const heartbeatTargets = (state: MonitorState, nodes?: ReadonlySet<NodeId>): HeartbeatTarget[] => {
  const isWanted = (node: NodeId): boolean => nodes?.has(node) ?? true;
  const probed = state
    .probes()
    .values()
    .filter((spec) => isWanted(spec.node) && isExpected(state, spec))
    .map((spec): HeartbeatTarget => ({
      node: spec.node,
      job: spec.job,
      kind:
        spec.endpoint !== 'liveness' || spec.target.kind === 'client'
          ? 'status'
          : spec.target.kind === 'wire'
            ? 'tcp'
            : spec.target.kind,
      url: maskQuery(spec.url),
      intervalMs: spec.calmMs ?? spec.intervalMs,
      held: state.held(spec.node).find((each) => each.spec.key === spec.key)?.wait,
      last: isOutdated(state, spec.node)
        ? null
        : ((spec.endpoint === 'liveness'
            ? state.nodes.get(spec.node)?.runtime.last()
            : state.lastRead(spec.key)) ?? null),
    }));
  const jobs = state.config()?.heartbeats.flatMap((job) => (job.push === null ? [] : job.name)) ?? [];
  const pushing = state.nodes
    .values()
    .filter(
      ({ runtime: { plan } }) => isWanted(plan.id) && plan.liveness === null && jobs.includes(plan.pool),
    )
    .map(({ runtime }): HeartbeatTarget => ({
      node: runtime.plan.id,
      job: runtime.plan.pool,
      kind: 'push',
      url: `/api/heartbeats/${runtime.plan.id}`,
      intervalMs: runtime.plan.etaMs,
      last: runtime.last(),
    }));
  return [...probed, ...pushing];
};
