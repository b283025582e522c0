import type { Adapter } from '#lib/consensus/readings/adapter.ts';
import { isLocal } from '#lib/consensus/readings/addresses.ts';
import { calmIntervalOf } from '#lib/consensus/readings/endpoints.ts';
import type { ClusterPlan } from '#lib/consensus/view/cluster-plan.ts';
import type { OutsideSource, PodLookup } from '#lib/model/clusters/pod.ts';
import { hostOf, portOf } from '#lib/model/targets/host-port.ts';
import type { HostPort } from '#lib/model/targets/host-port.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Fields } from '#lib/model/clusters/fields.ts';
import { toNodeId } from '#lib/model/clusters/node.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { ProbeSpec } from '#lib/model/targets/probe.ts';
import type { MemberConfig, TargetGroup } from '#lib/model/targets/target-group.ts';
import type { Ms } from '#lib/model/time.ts';
import { systemOf } from '#lib/systems/registry.ts';

import type { ClusterConfig, MonitorConfig, Sensitivity } from './monitor-config.ts';
import { clientProbes, hasReadCheck } from './plan-clients.ts';
import type { ProbedMember } from './plan-clients.ts';
import { CONNECT, connectProbe, probesOf } from './plan-endpoints.ts';
import { planJobs } from './plan-jobs.ts';

/** A node to monitor. */
export interface NodePlan {
  readonly id: NodeId;
  readonly name: string;
  readonly labels: Labels;
  /** Processes with the same host share a machine. */
  readonly host: string;
  /** Its `host:port`; null: unknown. */
  readonly address: string | null;
  /** Name of the lateness pool that it shares. */
  readonly pool: string;
  readonly etaMs: Ms;
  /** The period of its heartbeats while its cluster is asked at the fast pace. Absent: the same. */
  readonly fastEtaMs?: Ms;
  /** Key of its liveness probe; null: it isn't probed. */
  readonly liveness: string | null;
  /** Its state is no series, so that the built-in rules leave it out. Absent: false. */
  readonly isSecondary?: boolean;
  /** Its probe is a check of a job, which is repeated when it fails. Absent: false. */
  readonly isCheck?: boolean;
  /** By its service discovery. Absent: false. */
  readonly isNotReady?: boolean;
  /** The observer that probes it instead of this monitor. */
  readonly via?: string;
  /** The limits of its job or cluster that differ from the global ones. */
  readonly detection?: Partial<Sensitivity>;
  /** How long the user allows its responses to take. Absent: no limit was set. */
  readonly allowedMs?: Ms;
  /** How long its peers need to tell whether they still hear it. Absent: it has none. */
  readonly peerSilenceMs?: Ms;
}

/**
 * Whether a heartbeat of `other` proves that the host of `node` responds. A client that may push to a job can name
 * any host, so a pushed heartbeat proves nothing outside that job.
 */
export const provesHostOf = (node: NodePlan, other: NodePlan): boolean =>
  other.host === node.host &&
  other.via === node.via &&
  other.id !== node.id &&
  (other.liveness !== null || other.pool === node.pool);

/** Result of contacting the addresses of a cluster: its system, its members, and errors by address. */
export interface Found {
  readonly system: string | null;
  readonly members:
    | readonly {
        readonly id: string;
        readonly otherId: string | null;
        readonly name: string | null;
        /** Null: the member isn't serving yet, or advertises no valid address. */
        readonly address: HostPort | null;
        /** Where members list only their neighbors: it has shown that it belongs. Earlier releases didn't ask for that. */
        readonly isProven?: true | undefined;
      }[]
    | null;
  readonly errors: Readonly<Record<string, string>>;
  /** The addresses of former members that a user has given up. Even a seed among them counts only once it has joined again. */
  readonly disowned?: readonly string[] | undefined;
}

/** What a plan depends on besides the configuration. */
export interface Circumstances {
  /** The targets of file discovery, by heartbeat job. */
  readonly discovered: ReadonlyMap<string, readonly TargetGroup[]>;
  /** Nodes that sent heartbeats without being configured, by job. */
  readonly pushed: ReadonlyMap<string, ReadonlyMap<NodeId, NodePlan>>;
  /** Whether heartbeats are pushed from another machine. Absent: false. */
  readonly hasRemoteSender?: boolean;
  /** Keys of probes whose endpoint doesn't exist. */
  readonly without: ReadonlySet<string>;
  /** Keys of TCP checks whose server holds each connection against us. Absent: none. */
  readonly counted?: ReadonlySet<string>;
  /** Result of contacting the seeds of a cluster; null: none yet. */
  readonly found: (cluster: string) => Found | null;
  readonly leader: (cluster: string) => NodeId | null;
  /** Whether a cluster is known to be no standby of another one. Absent: all are. */
  readonly isPrimary?: (cluster: string) => boolean;
  /** How an etcd cluster is read by its metrics; null or absent: it isn't. */
  readonly fallbackOf?: (cluster: string) => Adapter | null;
  /** Members that left their cluster. Absent: none. */
  readonly departed?: (cluster: string) => ReadonlySet<NodeId>;
  /** The job or cluster whose history is stored under a node id. Absent: none has any. */
  readonly ownerOf?: (node: NodeId) => string | undefined;
  /** The pod at an address. Absent: there are none. */
  readonly podAt?: PodLookup;
  /** What a member has reported. Absent: nothing. */
  readonly known?: (cluster: string, node: NodeId) => Fields;
}

export interface Plan {
  readonly nodes: ReadonlyMap<NodeId, NodePlan>;
  readonly clusters: ReadonlyMap<string, ClusterPlan>;
  readonly probes: readonly ProbeSpec[];
  /** The probes that observers send instead. Absent: none. */
  readonly relayed?: readonly ProbeSpec[];
}

const place = ({ zone, rack, host }: Pick<MemberConfig, 'zone' | 'rack' | 'host'>): Labels => ({
  ...(zone === null ? {} : { zone }),
  ...(rack === undefined ? {} : { rack }),
  ...(host === null ? {} : { host }),
});

interface PlannedMember extends Omit<MemberConfig, 'address'> {
  /** An address, or the member's id if it has no address yet. */
  readonly address: string;
  /** Null: the member has no address yet. */
  readonly at: HostPort | null;
  readonly names: readonly string[];
  readonly replicasNeeded?: number | undefined;
  readonly outsideSource?: OutsideSource | undefined;
}

/**
 * Adds the cluster as a prefix if a node with another address already has the name: members of two clusters may
 * share one.
 */
const freeName = (
  cluster: string,
  name: string,
  address: string | null,
  nodes: ReadonlyMap<NodeId, NodePlan>,
): string => {
  const other = nodes.get(toNodeId(name));
  return other === undefined || other.address === address ? name : `${cluster}.${name}`;
};

/** Returns a member's own name if it is unique in the cluster, else null: all members may be called `default`. */
const ownNames = (members: NonNullable<Found['members']>): ((name: string | null) => string | null) => {
  const sharers = Map.groupBy(members, ({ name }) => toNodeId(name ?? ''));
  return (name) => (name === null || (sharers.get(toNodeId(name))?.length ?? 0) > 1 ? null : name);
};

const membersOf = (
  cluster: ClusterConfig,
  found: Found | null,
  nodes: ReadonlyMap<NodeId, NodePlan>,
): PlannedMember[] => {
  if (cluster.seeds.length === 0)
    return cluster.members.map((member) => {
      const node = freeName(cluster.name, member.node, member.address, nodes);
      return { ...member, node, at: member.address, names: node === member.node ? [] : [member.node] };
    });
  if (found?.members == null)
    return cluster.seeds.map((address) => ({
      node: address,
      address,
      at: address,
      names: [],
      zone: null,
      host: null,
    }));
  const nameOf = ownNames(found.members);
  return found.members.map(({ id, otherId, name, address }) => ({
    node: freeName(cluster.name, nameOf(name) ?? address ?? otherId ?? id, address, nodes),
    address: address ?? id,
    at: address,
    names: [nameOf(name), id, otherId].filter((text) => text !== null),
    zone: null,
    host: null,
  }));
};

/** A member runs where its pod does, unless the configuration says otherwise. */
const placed = (cluster: ClusterConfig, member: PlannedMember, { podAt }: Circumstances): PlannedMember => {
  const pod = podAt?.(member.at);
  const { allowedHosts } = cluster.access;
  const isForeign =
    allowedHosts !== undefined && member.at !== null && pod?.namespace !== cluster.name.split('.')[0];
  if (isForeign) return { ...member, at: null };
  return pod === undefined
    ? member
    : {
        ...member,
        host: member.host ?? pod.host,
        zone: member.zone ?? pod.zone,
        replicasNeeded: pod.replicasNeeded,
        outsideSource: pod.outsideSource,
      };
};

const planCluster = (
  cluster: ClusterConfig,
  known: ReadonlyMap<NodeId, NodePlan>,
  circumstances: Circumstances,
): { plan: ClusterPlan; nodes: NodePlan[]; probes: ProbeSpec[] } => {
  const found = circumstances.found(cluster.name);
  const system = cluster.system === 'auto' ? (found?.system ?? 'auto') : cluster.system;
  const fallback = circumstances.fallbackOf?.(cluster.name);
  const adapter = fallback?.id === system ? fallback : systemOf(system);
  const nodes: NodePlan[] = [];
  const probes: ProbeSpec[] = [];
  const probed: ProbedMember[] = [];
  const all = membersOf(cluster, found, known).map((member) => placed(cluster, member, circumstances));
  const departed = circumstances.departed?.(cluster.name);
  const staying = all.filter(({ node }) => departed?.has(toNodeId(node)) !== true);
  // Somebody must say when they are back.
  const members = staying.length === 0 ? all : staying;
  const present = members.filter(({ at, isGone }) => at !== null && isGone !== true);
  const first = toNodeId(present[0]?.node ?? '');
  const addresses = [...cluster.seeds, ...present.flatMap(({ at }) => at ?? [])];
  for (const member of members) {
    const id = toNodeId(member.node);
    const own =
      member.at === null
        ? []
        : adapter === null
          ? [connectProbe(cluster, id, member.at, circumstances)]
          : probesOf(cluster, id, member.at, adapter, addresses, first, circumstances);
    probes.push(
      ...(member.isGone === true ? own.map((probe) => ({ ...probe, isGone: true as const })) : own),
    );
    const live = own.find((probe) => probe.endpoint === 'liveness');
    if (live !== undefined && member.at !== null && member.isGone !== true)
      probed.push({ address: member.at, live });
    nodes.push({
      id,
      name: member.node,
      labels: place(member),
      host: member.host ?? (member.at === null ? member.address : hostOf(member.at)),
      address: member.at,
      pool: cluster.name,
      ...(cluster.via === undefined ? {} : { via: cluster.via }),
      ...(cluster.detection === undefined ? {} : { detection: cluster.detection }),
      ...(adapter === null ? {} : { peerSilenceMs: adapter.peerSilenceMs }),
      etaMs: calmIntervalOf(live ?? CONNECT),
      ...(live?.calmMs === undefined ? {} : { fastEtaMs: live.intervalMs }),
      liveness: live?.key ?? null,
    });
  }
  if (adapter !== null) probes.push(...clientProbes(cluster, adapter, probed, circumstances));
  const namespace =
    members.map(({ at }) => circumstances.podAt?.(at)?.namespace).find(Boolean) ??
    (cluster.isOnPods && cluster.name.split('.')[0]);
  const { intervalMs = 0, timeoutMs = 0, slowMs = 0, address = null } = cluster.writeCheck ?? {};
  return {
    plan: {
      id: cluster.name,
      system,
      adapter,
      ...(namespace !== undefined && { namespace }),
      ...(cluster.dependsOn === undefined ? {} : { dependsOn: cluster.dependsOn }),
      ...(cluster.seeds.length > 0 && found?.members == null ? { areSeeds: true } : {}),
      ...(members.length === 0 && { awaitsDiscovery: true }),
      ...(cluster.readIntervalMs !== undefined &&
        hasReadCheck(adapter) && { readIntervalMs: cluster.readIntervalMs }),
      ...(cluster.writeCheck === undefined ? {} : { writeCheck: { intervalMs, timeoutMs, slowMs, address } }),
      electionTimeoutMs: cluster.electionTimeoutMs ?? adapter?.electionTimeoutMs ?? 0,
      members: members.map((member) => ({
        node: toNodeId(member.node),
        labels: place(member),
        zone: member.zone,
        address: member.at,
        names: member.names,
        ...(member.aliases === undefined ? {} : { aliases: member.aliases }),
        ...(member.replicasNeeded !== undefined && { replicasNeeded: member.replicasNeeded }),
        ...(member.outsideSource !== undefined && { outsideSource: member.outsideSource }),
        readError: adapter === null ? (found?.errors[member.address] ?? null) : null,
      })),
    },
    nodes,
    probes,
  };
};

const CANARY = { endpoint: 'canary', job: 'canary', intervalMs: 10_000, timeoutMs: 1000 };

/** Connects to an address that responds as long as this monitor has a network. */
const canaryProbe = (address: HostPort): ProbeSpec => ({
  key: `canary/${address}`,
  node: toNodeId(address),
  reads: null,
  target: { kind: 'tcp', host: hostOf(address), port: portOf(address, 80) },
  url: `tcp://${address}`,
  ...CANARY,
});

const canariesOf = (
  { self, defaultCanaries }: MonitorConfig,
  nodes: Plan['nodes'],
  { hasRemoteSender }: Circumstances,
): readonly HostPort[] => {
  if (self.canary !== null || defaultCanaries === undefined) return self.canary ?? [];
  if (hasRemoteSender === true) return defaultCanaries.addresses;
  const isRemote = ({ address, liveness, via }: NodePlan): boolean => {
    if (via !== undefined || address === null || liveness === null || isLocal(address)) return false;
    const host = URL.parse(`http://${address}`)?.hostname.replaceAll(/[[\]]/g, '') ?? '';
    return !host.endsWith('.localhost') && !defaultCanaries.ownHosts.includes(host);
  };
  return nodes.values().some(isRemote) ? defaultCanaries.addresses : [];
};

/**
 * Creates the plan for a configuration. If several clusters have a member with the same name and address, the first
 * one defines its node. Every check of a heartbeat job is a node of its own.
 */
export const planOf = (config: MonitorConfig, circumstances: Circumstances): Plan => {
  const nodes = new Map<NodeId, NodePlan>();
  const clusters = new Map<string, ClusterPlan>();
  const probes: ProbeSpec[] = [];
  for (const cluster of config.clusters) {
    const planned = planCluster(cluster, nodes, circumstances);
    clusters.set(cluster.name, planned.plan);
    probes.push(...planned.probes);
    for (const node of planned.nodes) if (!nodes.has(node.id)) nodes.set(node.id, node);
  }
  for (const { job, checks } of planJobs(config.heartbeats, nodes, circumstances)) {
    for (const { node, probe } of checks) {
      if (!nodes.has(node.id)) nodes.set(node.id, node);
      if (probe !== null) probes.push(probe);
    }
    if (job.isSecondary === true && checks.length === 0) continue;
    clusters.set(job.name, {
      id: job.name,
      system: 'heartbeats',
      ...(job.dependsOn === undefined ? {} : { dependsOn: job.dependsOn }),
      ...(checks.length === 0 && job.push === null && { awaitsDiscovery: true }),
      adapter: null,
      electionTimeoutMs: 0,
      members: checks.map(({ node: { id, labels } }) => ({
        node: id,
        labels,
        zone: labels.zone ?? null,
        address: null,
        names: [],
        readError: null,
      })),
    });
  }
  const elsewhere = new Set(
    [...config.clusters, ...config.heartbeats].flatMap(({ name, via }) => (via === undefined ? [] : name)),
  );
  const { own = [], relayed = [] } = Object.groupBy(probes, ({ job }) =>
    elsewhere.has(job) ? 'relayed' : 'own',
  );
  return {
    nodes,
    clusters,
    probes: [...canariesOf(config, nodes, circumstances).map(canaryProbe), ...own],
    relayed,
  };
};
