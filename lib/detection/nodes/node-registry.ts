import { createGroup } from '#lib/consensus/create-group.ts';
import type { Group } from '#lib/consensus/group.ts';
import { nameIn } from '#lib/consensus/history/renames.ts';
import type { Projection } from '#lib/events/projection.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { ProbeSpec } from '#lib/model/targets/probe.ts';
import { message } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';
import type { Instant } from '#lib/model/time.ts';

import { probeKey } from '../plan-endpoints.ts';
import type { DerivedMetrics } from '../derived-metrics.ts';
import type { DetectionConfig } from '../monitor-config.ts';
import { DueNodes } from './due-nodes.ts';
import { NodeRuntime } from './node-runtime.ts';
import type { Output } from '../output.ts';
import type { SelfMonitoring } from '../self/self-monitoring.ts';
import type { NodePlan, Plan } from '../plan.ts';
import type { Pools } from '../suspicion/pools.ts';
import { Trace, TraceSteps } from './trace.ts';
import type { Versions } from '../versions.ts';
import { MonitoredNode } from './monitored-node.ts';

interface Probed {
  readonly spec: ProbeSpec;
  readonly entry: MonitoredNode | undefined;
}

/** The nodes and groups that are currently monitored. */
export interface NodeRegistry {
  readonly nodes: ReadonlyMap<NodeId, MonitoredNode>;
  readonly groups: ReadonlyMap<string, Group>;
  /** When the nodes got their last points of φ. */
  readonly historySteps: TraceSteps;
  due(): DueNodes;
  /** A probe and its node, by the key of the probe. A canary has no node. */
  probed(key: string, index?: number): Probed | undefined;
  /** The nodes on a host. */
  onHost(host: string): readonly MonitoredNode[];
  /** The groups that depend on a cluster. */
  dependentsOf(cluster: string): readonly Group[];
  /** Groups that changed since their last evaluation. */
  readonly changed: Set<Group>;
  /** Updates the role and membership of a group's nodes from its current status. */
  refreshMemberships(group: Group): void;
  /** With the next plan, groups start over from their stored members and identity, and new nodes from their stored status. */
  recall(stored: Projection): void;
  /** Applies a plan, and emits events for added and removed nodes. Unchanged nodes keep what they learned. */
  sync(plan: Plan, detection: DetectionConfig, at: Instant): void;
}

export interface NodeRegistryOptions {
  readonly output: Output;
  readonly versions: Versions;
  readonly pools: Pools;
  readonly derivedMetrics: DerivedMetrics;
  readonly health: SelfMonitoring;
}

/** Five minutes, one point per second. */
const HISTORY = 300;

const same = (a: unknown, b: unknown): boolean => a === b || JSON.stringify(a) === JSON.stringify(b);

/** The adapter is most of a plan, and usually the same object. */
const samePlan = (a: Group['plan'] | undefined, b: Group['plan']): boolean =>
  same(a?.adapter, b.adapter) && same({ ...a, adapter: null }, { ...b, adapter: null });

/** Whether a plan has the members of a cluster of which only the seeds were known. */
const isResolved = (before: Group | undefined, { clusters }: Plan): boolean =>
  before?.plan.areSeeds === true &&
  clusters.has(before.plan.id) &&
  clusters.get(before.plan.id)?.areSeeds !== true;

/** Why a node is no longer in the plan. A seed, or a member without a name, only stood in for one that is. */
const removalOf = (node: NodeId, before: Group | undefined, plan: Plan): Text => {
  const cluster = plan.clusters.get(before?.plan.id ?? '');
  if (cluster?.adapter == null) return message('node.removed', { node });
  if (isResolved(before, plan)) return message('node.resolved', { node, cluster: cluster.id });
  const name = nameIn(cluster, node);
  return name === node ? message('node.removed', { node }) : message('node.renamed', { node, name });
};

export const createNodeRegistry = (options: NodeRegistryOptions): NodeRegistry => {
  const { output, versions, pools, derivedMetrics, health } = options;
  const nodes = new Map<NodeId, MonitoredNode>();
  const groups = new Map<string, Group>();
  const changed = new Set<Group>();
  let recalled: Projection | null = null;
  const historySteps = new TraceSteps(HISTORY);
  let dependents: readonly Group[] = [];
  let byHost: ReadonlyMap<string, readonly MonitoredNode[]> = new Map();
  let due = new DueNodes([]);
  let inPlanOrder: readonly Probed[] = [];
  let byProbe: ReadonlyMap<string, Probed> = new Map();
  let detection: DetectionConfig | null = null;

  /** Emits events for nodes and clusters that are in the event log but no longer in the plan. */
  const emitRemoved = (plan: Plan): void => {
    const projection = output.projection();
    for (const [id, { job = '' }] of projection.nodes)
      if (!plan.nodes.has(id))
        output.emitNode('node.removed', 'info', id, removalOf(id, groups.get(job), plan), {});
    for (const id of projection.clusters.keys())
      if (!plan.clusters.has(id))
        output.emit([
          {
            kind: 'cluster.level',
            severity: 'info',
            cluster: id,
            node: null,
            title: message('cluster.gone', { cluster: id }),
            detail: { status: null },
          },
        ]);
  };
  const removeGone = (plan: Plan): void => {
    for (const id of [...nodes.keys()].filter((each) => !plan.nodes.has(each))) {
      nodes.delete(id);
      derivedMetrics.endNode(id);
      versions.remove(`n:${id}`);
    }
    for (const id of [...groups.keys()].filter((each) => !plan.clusters.has(each))) {
      groups.delete(id);
      derivedMetrics.endGroup(id);
      versions.remove(`c:${id}`);
    }
    pools.keep(new Set([...plan.clusters.keys(), ...plan.nodes.values().map(({ pool }) => pool)]));
  };

  const watch = (node: NodePlan, by: DetectionConfig, isStale: boolean, at: Instant): void => {
    const { id } = node;
    const known = output.projection().nodes.get(id) ?? null;
    const address = node.address === id ? undefined : (node.address ?? undefined);
    if (
      known === null ||
      known.address !== address ||
      (known.job ?? node.pool) !== node.pool ||
      labelsKey(known.labels) !== labelsKey(node.labels)
    )
      output.emitNode('node.added', 'info', id, message('node.added', { node: node.name }), {
        name: node.name,
        labels: node.labels,
        job: node.pool,
        ...(address === undefined ? {} : { address }),
      });
    const before = nodes.get(id);
    if (before !== undefined && !isStale && same(before.runtime.plan, node)) return;
    const runtime = new NodeRuntime({
      plan: node,
      detection: { ...by, ...node.detection },
      pool: pools.of(node.pool, at.wall),
      restored: known ?? recalled?.nodes.get(id) ?? null,
      silence: health.silence,
      waited: health.waited,
      history: new Trace(historySteps),
      now: at,
    });
    nodes.set(id, new MonitoredNode(runtime, known));
  };

  const refreshMemberships = (group: Group): void => {
    const { id, members } = group.plan;
    const said = new Map(group.status()?.members.map((member) => [member.node, member]));
    for (const { node } of members) {
      const entry = nodes.get(node);
      const member = said.get(node);
      const known = entry?.clusters.find((cluster) => cluster.id === id);
      const isSame = known?.role === member?.role && known?.membership === member?.membership;
      if (entry === undefined || isSame) continue;
      entry.clusters = entry.groups.flatMap((each) => {
        if (each !== group) return entry.clusters.filter((cluster) => cluster.id === each.plan.id);
        return member === undefined ? [] : [{ id, membership: member.membership, role: member.role }];
      });
      versions.touch(`n:${node}`);
    }
  };

  return {
    nodes,
    groups,
    changed,
    historySteps,
    due: () => due,
    probed: (key, index = 0) => {
      const probed = inPlanOrder[index];
      return probed?.spec.key === key ? probed : byProbe.get(key);
    },
    onHost: (host) => byHost.get(host) ?? [],
    dependentsOf: (cluster) => dependents.filter(({ plan }) => plan.dependsOn?.includes(cluster)),
    refreshMemberships,
    recall: (stored) => {
      recalled = stored;
    },
    sync: (plan, by, at) => {
      const isStale = !same(detection, by);
      detection = by;
      const earlier = new Set<unknown>([...nodes.values(), ...groups.values()]);
      removeGone(plan);
      emitRemoved(plan);
      // A node whose readiness changes keeps what it has learned.
      for (const { isNotReady = false, ...node } of plan.nodes.values()) {
        watch(node, by, isStale, at);
        const entry = nodes.get(node.id);
        if (entry !== undefined) entry.runtime.conditions.isNotReady = isNotReady;
      }
      for (const [id, cluster] of plan.clusters) {
        const before = groups.get(id);
        const former = recalled?.clusters.get(id);
        const stored = former?.quorum === null ? undefined : former;
        if (stored === undefined && samePlan(before?.plan, cluster)) continue;
        // Seeds weren't members, so nobody has joined or left.
        const status = isResolved(before, plan) ? undefined : output.projection().clusters.get(id);
        const group = createGroup(
          cluster,
          status ?? null,
          at.mono,
          stored === undefined ? before : null,
          stored,
        );
        groups.set(id, group);
        // A new group has no readings, and lists of members are rarely due.
        for (const endpoint of before === undefined || status === undefined ? [] : group.endpoints.lists)
          for (const { node } of cluster.members) output.request(probeKey(id, node, endpoint), 1);
      }
      recalled = null;
      dependents = groups
        .values()
        .filter(({ plan: { dependsOn } }) => dependsOn !== undefined)
        .toArray();
      const groupsOf = Map.groupBy(
        groups.values().flatMap((group) => group.plan.members.map(({ node }) => ({ node, group }))),
        ({ node }) => node,
      );
      for (const [id, entry] of nodes) {
        entry.groups = groupsOf.get(id)?.map(({ group }) => group) ?? [];
        entry.clusters = [];
        entry.isCalm = false;
      }
      due = new DueNodes([...nodes.values()]);
      inPlanOrder = plan.probes.map((spec) => ({ spec, entry: nodes.get(spec.node) }));
      const relayed = (plan.relayed ?? []).map((spec) => ({ spec, entry: nodes.get(spec.node) }));
      byProbe = new Map([...inPlanOrder, ...relayed].map((probed) => [probed.spec.key, probed]));
      byHost = Map.groupBy(nodes.values(), ({ runtime }) => runtime.plan.host);
      for (const id of plan.nodes.keys()) versions.touch(`n:${id}`);
      for (const group of groups.values()) {
        refreshMemberships(group);
        // Each election makes a new plan, and a whole fleet would queue before the clusters that have news.
        const { adapter, dependsOn, members } = group.plan;
        const isSame = earlier.has(group) && members.every(({ node }) => earlier.has(nodes.get(node)));
        if (!isSame || adapter === null || dependsOn !== undefined) changed.add(group);
      }
    },
  };
};
