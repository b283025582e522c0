import type { Group } from '#lib/consensus/group.ts';
import type { Projection } from '#lib/events/projection.ts';
import type { ClusterId, NodeId } from '#lib/model/clusters/node.ts';
import type { MachineReading } from '#lib/model/clusters/machine-reading.ts';
import type { Platform } from '#lib/model/clusters/pod.ts';
import type { ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Symptom } from '#lib/model/clusters/symptom.ts';
import type { Ms } from '#lib/model/time.ts';

import type { ReadTimes } from './clusters/read-times.ts';
import type { Pace } from './clusters/schedule.ts';
import type { SeriesSearch } from './from-series/clusters.ts';
import type { Locations } from './hosts/hosts.ts';
import type { MonitorConfig } from './monitor-config.ts';
import type { DueNodes } from './nodes/due-nodes.ts';
import type { HeldProbe } from './nodes/held-requests.ts';
import type { ProbeRecord } from './live.ts';
import type { Versions } from './versions.ts';
import type { Witnesses } from './witnesses.ts';
import type { MonitoredNode } from './nodes/monitored-node.ts';

/** The state of a monitor, for reads. */
export interface MonitorState {
  readonly name: string;
  /** Unique per start. */
  readonly boot: string;
  readonly config: () => MonitorConfig | null;
  readonly platform: () => Platform;
  readonly nodes: ReadonlyMap<NodeId, MonitoredNode>;
  readonly onHost: (host: string) => readonly MonitoredNode[];
  readonly due: () => Pick<DueNodes, 'isUnchanged'>;
  readonly groups: ReadonlyMap<ClusterId, Group>;
  /** The latest exporter reading of a host; undefined: no recent one. */
  readonly machine: (host: string, at: Ms) => MachineReading | undefined;
  /** Where each node runs, including the members that are only known by their series. */
  readonly locations: () => Locations;
  /** The name and the IP addresses of this machine. */
  readonly ownHosts: readonly string[];
  /** What logs and traces say about a node that has been silent for some time. */
  readonly symptoms: (node: NodeId, silentMs: Ms, at: Ms) => readonly Symptom[];
  readonly probes: () => ReadonlyMap<string, ProbeSpec>;
  /** The last result of an endpoint that isn't a liveness probe. */
  readonly lastRead: (key: string) => ProbeRecord | undefined;
  /** The probes of a node whose last request was held back. */
  readonly held: (node: NodeId) => readonly HeldProbe[];
  readonly readTimes: (spec: ProbeSpec) => ReadTimes;
  /** How often the members of a cluster are to be asked. @param at monotonic */
  readonly paceOf: (cluster: ClusterId, at: Ms) => Pace;
  /** Whether the last evaluation of a cluster whose members report still holds. @param at monotonic */
  readonly isEvaluated: (group: Group, at: Ms) => boolean;
  /** Whether a cluster needs no evaluation, because nothing could change its verdict. @param at monotonic */
  readonly isResting: (group: Group, at: Ms) => boolean;
  readonly seriesSearch: () => SeriesSearch;
  readonly projection: () => Projection;
  readonly witnesses: Pick<Witnesses, 'fresh' | 'linkOf' | 'hearings' | 'latest'>;
  readonly versions: Versions;
  /** Timestamp of a snapshot served now: not earlier than the last event. */
  readonly snapshotInstant: (wall: Ms) => Ms;
  readonly stallSeconds: () => number;
  /** The number of node evaluations so far. */
  readonly evaluations: () => number;
  /** Learned lateness, and nodes that push without being configured, to be kept across a restart. */
  readonly learned: () => Readonly<Record<string, string>>;
}
