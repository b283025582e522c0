import type { Clients } from '#lib/consensus/readings/adapter.ts';
import type { Dependent } from '#lib/model/clusters/dependencies.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { Access } from '#lib/model/targets/access.ts';
import type { WriteCheck } from '#lib/model/targets/client-check.ts';
import type { HostPort } from '#lib/model/targets/host-port.ts';
import type {
  CheckOptions,
  DnsTarget,
  GrpcTarget,
  HandshakeTarget,
  HttpRequest,
} from '#lib/model/targets/probe-target.ts';
import type { MemberConfig, TargetGroup } from '#lib/model/targets/target-group.ts';
import type { Ms } from '#lib/model/time.ts';

/** The part of the configuration that the monitor needs. */
export interface MonitorConfig {
  readonly clusters: readonly ClusterConfig[];
  readonly heartbeats: readonly HeartbeatJob[];
  readonly detection: DetectionConfig;
  readonly self: {
    /**
     * Addresses that respond as long as this monitor has a network, regardless of the nodes; null: `defaultCanaries`.
     */
    readonly canary: readonly HostPort[] | null;
  };
  /** Absent: there are none. */
  readonly defaultCanaries?: DefaultCanaries;
}

/** Canaries that nobody asked for. They are probed only while a node on another machine is probed or pushes. */
export interface DefaultCanaries {
  readonly addresses: readonly HostPort[];
  /** The name and the IP addresses of this machine. */
  readonly ownHosts: readonly string[];
}

/** From where a cluster or job is probed. */
export interface Vantage {
  /** The observers that probe it besides this monitor. */
  readonly observers?: readonly string[];
  /** The observer that probes it instead of this monitor. */
  readonly via?: string;
}

export const observersOf = ({ observers = [], via }: Vantage): readonly string[] =>
  via === undefined ? observers : [via];

export interface ClusterConfig extends Vantage, Dependent {
  readonly name: string;
  /** An adapter's id, or `auto` to detect the system. */
  readonly system: string;
  readonly scheme: 'http' | 'https';
  readonly access: Access;
  /** Addresses of some members, used to discover the others. Empty: `members` lists all of them. */
  readonly seeds: readonly HostPort[];
  readonly members: readonly MemberConfig[];
  /** Its members are pods that discovery on Kubernetes finds. Whatever they advertise, they are only asked at their own addresses. */
  readonly isOnPods?: true;
  /** Null: the adapter's default. */
  readonly electionTimeoutMs: Ms | null;
  /** The topics that the margin leaves out. `*` stands for any text. */
  readonly exemptTopics?: readonly string[] | undefined;
  readonly database?: DatabaseLogin | undefined;
  /** The time between the client checks of a member, at any pace. 0: they are off. Absent: the default. */
  readonly readIntervalMs?: Ms | undefined;
  readonly writeCheck?: WriteCheck | undefined;
  /** False: its members get no inspections. Absent: they do. */
  readonly isInspected?: false;
  /** Limits that replace the global ones. */
  readonly detection?: Partial<Sensitivity> | undefined;
}

/** The login for the database that the members manage, or for their client port. */
export interface DatabaseLogin {
  readonly name?: string;
  readonly access: Access;
}

/** The credentials and TLS settings for the addresses that clients use. */
export const clientAccessOf = (
  { access, database }: Pick<ClusterConfig, 'access' | 'database'>,
  clients: Clients | undefined,
): Access => (clients?.hasOwnLogin === true ? (database?.access ?? OPEN_ACCESS) : access);

/** How a job probes each of its targets. */
export type PullConfig = ProtocolConfig & CheckOptions;

type ProtocolConfig =
  | {
      readonly kind: 'http';
      readonly scheme: 'http' | 'https';
      readonly path: string;
      /** Empty: any from 200 to 299. */
      readonly status: readonly number[];
      readonly access?: Access;
      readonly request?: HttpRequest;
    }
  | { readonly kind: 'tcp'; readonly mysql?: Access; readonly tls?: Access }
  | Omit<HandshakeTarget, 'host' | 'port'>
  | Omit<GrpcTarget, 'host' | 'port'>
  | Omit<DnsTarget, 'host' | 'port'>;

/** Targets of a job. */
export interface CheckGroup extends TargetGroup {
  /** For a target that was written as a URL: what it is called, and how it is probed instead of as its job says. */
  readonly own?: { readonly name: string; readonly pull: PullConfig } | undefined;
}

export interface HeartbeatJob extends Vantage, Dependent {
  readonly name: string;
  /** The heading under which pages list it. */
  readonly group?: string | undefined;
  readonly intervalMs: Ms;
  readonly timeoutMs: Ms;
  /** How long the user allows a response to take. Absent: no limit was set. */
  readonly allowedMs?: Ms | undefined;
  readonly pull: PullConfig | null;
  /** For nodes that send heartbeats themselves. */
  readonly push: {
    readonly intervalMs: Ms;
    readonly closed: boolean;
    /** SHA-256 of the senders' token, in hexadecimal; null: it has none. */
    readonly tokenHash: string | null;
    /** The addresses and CIDRs that may push without a token; absent: none. */
    readonly trustedNetworks?: readonly string[];
  } | null;
  readonly groups: readonly CheckGroup[];
  /** Leaves out nodes that are monitored already, as members of a cluster or by another job. Absent: false. */
  readonly isSecondary?: boolean;
  /** Limits that replace the global ones. */
  readonly detection?: Partial<Sensitivity> | undefined;
}

/** When a silent node is down. Each job and cluster may have its own. */
export interface Sensitivity {
  /** False DOWN verdicts per node in 30 days. */
  readonly budget: number;
  readonly maxSilenceMs: Ms;
  readonly tolerateMs: Ms;
}

export interface DetectionConfig extends Sensitivity {
  readonly suspectAt: number;
  readonly preset: 'q-phi' | 'phi-normal';
}
