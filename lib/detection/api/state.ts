import type { MonitorStatus } from '#lib/events/projection.ts';
import type { ClusterId, NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Unrecorded } from '#lib/model/unrecorded.ts';

import type { LiveCluster, LiveNode } from '../live.ts';

/** Nodes, clusters and the monitor at one time. It never changes: an update creates a new one. */
export interface State {
  readonly at: Ms;
  readonly nodes: ReadonlyMap<NodeId, LiveNode>;
  readonly clusters: ReadonlyMap<ClusterId, LiveCluster>;
  readonly monitor: ShownMonitor;
}

export type ShownMonitor = Unrecorded<MonitorStatus & { readonly stallSeconds: number }, 'stallSeconds'>;
