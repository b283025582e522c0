import { hostOf, isHostPort, portOf } from '../targets/host-port.ts';
import type { Ms } from '../time.ts';
import type { ServiceReport } from './kubernetes-service.ts';
import type { OwnPod, PodIngress } from './network-policy.ts';

/** How a standby gets the log of another cluster. */
export type OutsideSource = 'stream' | 'archive';

/** Why Kubernetes has stopped or started a pod. The first ones are on purpose. */
export const PLANNED_CHANGES = [
  'drain',
  'eviction',
  'rollout',
  'scale-down',
  'deletion',
  'switchover',
  'start',
] as const;
export type PodChange =
  | (typeof PLANNED_CHANGES)[number]
  | 'preemption'
  | 'kubelet'
  | 'node-lost'
  | 'disruption';

/** What Kubernetes knows of why a pod doesn't serve. */
export interface PodCause {
  /** A `PodChange`, or what keeps it from running, such as `crash-loop`. Later releases may store others. */
  readonly reason: string;
  readonly namespace: string;
  readonly pod: string;
  /** The Kubernetes node that it is about; may be empty. */
  readonly host: string;
  readonly container?: string | undefined;
  readonly exitCode?: number | undefined;
  /** Kubernetes's own words, or the memory limit. */
  readonly detail?: string | undefined;
}

/** A stop or start on purpose. Times are by the wall clock. */
export interface PlannedChange {
  readonly reason: PodChange;
  readonly host: string;
  readonly since: Ms;
  readonly until: Ms;
  /** The pod is ready again, although its member may still be catching up. */
  readonly isBack: boolean;
}

/** Kubernetes's word that a pod is ready. */
export interface Readiness {
  /** By the wall clock. */
  readonly since: Ms;
  /** Without a probe, a pod is ready as long as its containers run. */
  readonly isProbed: boolean;
  /** The systems in which its probe fails when the cluster stops working. */
  readonly provesWorkOf: readonly string[];
  /** Its kubelet has missed a heartbeat, or the API has been away. */
  readonly isDoubtful: boolean;
}

/** What the other threads know of a pod that may be a node. */
export interface PodReport {
  readonly namespace: string;
  readonly name: string;
  /** Its IP addresses, or its last ones, and its names in DNS without the cluster's domain. */
  readonly hosts: readonly string[];
  /** If it shares its address with its Kubernetes node: the only ports that are its own. */
  readonly ports: readonly number[] | null;
  /** Where it runs, or last ran. */
  readonly host: string | null;
  readonly zone: string | null;
  /** By port, and for all others under `*`. */
  readonly causes: Readonly<Record<string, PodCause | null>>;
  readonly planned: PlannedChange | null;
  /** Waiting for it is of no use: it keeps crashing, or its Kubernetes node is lost. */
  readonly isFailing: boolean;
  readonly ready: Readiness | null;
  /** Why it isn't ready; null: it is, or nothing tells. */
  readonly unready: PodCause | null;
  readonly ingress: PodIngress;
  /** The found cluster that it belongs to. */
  readonly cluster?: string;
  /** How many replicas its operator makes a write wait for. Absent: it doesn't say. */
  readonly replicasNeeded?: number;
  /** Its operator has it receive from another cluster. */
  readonly outsideSource?: OutsideSource;
  /** Its PersistentVolumeClaims. */
  readonly claims?: readonly string[];
  /** By container. */
  readonly images?: Readonly<Record<string, string>>;
}

/** What Quorate knows of the Kubernetes that it watches. */
export interface Platform {
  readonly pods: readonly PodReport[];
  readonly services: readonly ServiceReport[];
  /** Null: Quorate runs outside. */
  readonly own: OwnPod | null;
  /** The names of its nodes. */
  readonly hosts: readonly string[];
  /** The clusters that were found, and that run, but can't be read. */
  readonly unread: readonly { readonly id: string; readonly hosts: readonly string[] }[];
}

export const NO_PLATFORM: Platform = { pods: [], services: [], own: null, hosts: [], unread: [] };

/** Cuts the cluster's domain off a name in Kubernetes's DNS, as in `db-0.db.shop.svc.cluster.local:5432`. */
export const withoutClusterDomain = (text: string): string => text.replace(/(?<=\.svc)\.[\w.-]*/, '');

/** Finds the pod at an address. */
export type PodLookup = (address: string | null | undefined) => PodReport | undefined;

export const podLookup = (pods: readonly PodReport[]): PodLookup => {
  const byHost = Map.groupBy(
    pods.flatMap((pod) => pod.hosts.map((host) => ({ host, pod }))),
    ({ host }) => host,
  );
  return (address) => {
    if (byHost.size === 0 || address == null || !isHostPort(address)) return undefined;
    const found = byHost.get(withoutClusterDomain(hostOf(address)));
    return found?.find(({ pod }) => pod.ports?.includes(portOf(address, 0)) !== false)?.pod;
  };
};

/** 0: the address has no port, or is none. */
export const portAt = (address: string | null): number =>
  address !== null && isHostPort(address) ? portOf(address, 0) : 0;

/** Why the process at an address of a pod may be away. */
export const causeAt = (pod: PodReport | undefined, address: string | null): PodCause | undefined => {
  const own = pod?.causes[portAt(address)];
  return (own === undefined ? pod?.causes['*'] : own) ?? undefined;
};
