import type { GroupsPage, GroupsQuery } from '#lib/consensus/view/partitions/replication-groups.ts';
import type { HeartbeatTarget, LiveChanges, NodeDetail } from '#lib/detection/live.ts';
import type { MainEvent } from '#lib/events/main-event.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Platform } from '#lib/model/clusters/pod.ts';
import type { TargetGroup } from '#lib/model/targets/target-group.ts';
import type { Text } from '#lib/model/text.ts';

import type { NodesConfig } from '../config/config.ts';
import type { Observations } from '../nodes/observation.ts';
import type { ArrivedHeartbeat, PushAnswer } from '../nodes/pushes.ts';
import type { NodeSource } from '../nodes/source.ts';
import type { SensitivityReport } from '../sensitivity.ts';

/** The current state of nodes and clusters, and the heartbeats that nodes push. */
export interface DetectionService {
  /** The changes since a version of the live state; 0 returns everything. */
  changesSince(version: number, limit?: number): LiveChanges;
  /** Has the next changes include the latest numbers of a cluster. Otherwise, those of a large fleet take turns. */
  renewNumbers(cluster: string): void;
  node(id: NodeId): NodeDetail | null;
  /** @param nodes absent: of all */
  heartbeatTargets(nodes?: ReadonlySet<NodeId>): HeartbeatTarget[];
  /** A page of a cluster's replication groups; null: it has none. */
  groups(query: GroupsQuery): GroupsPage | null;
  /** Null: the cluster has no heartbeats of its own. */
  sensitivity(cluster: string): SensitivityReport | null;
  /** @throws `not-found` */
  source(node: NodeId): NodeSource;
  /** Retires a pushed node that is gone, or a member that has left. @returns null once that is stored, or why it stays @throws `not-found` */
  forget(node: NodeId, actor: string | null): Promise<Text | null>;
  /** Sends the requests to a node that are held back, once. */
  checkNow(node: NodeId): void;
  /**
   * Inspects the members of clusters in trouble, unless they just were.
   * @returns how long it is until that is allowed; 0: it has begun; null: none of them is in trouble
   */
  lookAgain(clusters: readonly string[], actor: string | null): number | null;
  /** Stops expecting the missing members of a cluster. */
  acceptSize(cluster: string, actor: string | null): void;
  /**
   * Processes heartbeats that nodes pushed, dated by their arrival.
   * @param jobs the jobs that the sender's token allows
   */
  push(beats: readonly ArrivedHeartbeat[], jobs: readonly string[]): Promise<PushAnswer>;
}

/** How the main thread controls thread `watch`. */
export interface WatchControl {
  /** Records an event of the main thread (configuration, faults), so that one log has all events in order. */
  record(event: MainEvent): void;
  /**
   * Applies a configuration, with the targets of file discovery by heartbeat job.
   * @param isEdited a user has changed or reloaded it, so refused logins are tried again. Absent: false.
   */
  configure(
    config: NodesConfig,
    found: readonly (readonly [string, readonly TargetGroup[]])[],
    isEdited?: boolean,
  ): void;
  followPlatform(platform: Platform): void;
  /** For the end of a replica's term; null: nothing was monitored yet. */
  observations(): Observations | null;
  metrics(): Promise<string>;
}
