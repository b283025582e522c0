import 'server-only';

import type { Listed, Listing, ListQuery } from '#lib/alerting/listing.ts';
import type { AlertPlace, LiveAlert, ReceiverView, RulesView } from '#lib/alerting/service/services.ts';
import type { HeartbeatTarget, LiveChanges, LiveCluster, LiveNode, NodeDetail } from '#lib/detection/live.ts';
import type { Engine } from '#lib/engine/handle.ts';
import type { DataStatus } from '#lib/engine/services.ts';
import type { IncidentStatus, MonitorStatus } from '#lib/events/projection.ts';
import { promptOr } from '#lib/http/prompt.ts';
import { message } from '#lib/messages/message.ts';
import type { ClusterId, NodeId } from '#lib/model/node.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Trouble } from '#lib/model/trouble.ts';
import type { Unrecorded } from '#lib/model/unrecorded.ts';
import type { Drafts, Version, VersionedKind } from '#lib/storage/state/state-store.ts';
import type { AddedTarget } from '#lib/targets/added-targets.ts';

import { recordedSnapshot } from './recorded-snapshot.ts';

/** Nodes, clusters and the monitor at one time. It never changes: an update creates a new one. */
export interface State {
  readonly at: Ms;
  readonly nodes: ReadonlyMap<NodeId, LiveNode>;
  readonly clusters: ReadonlyMap<ClusterId, LiveCluster>;
  readonly monitor: ShownMonitor;
}

export type ShownMonitor = Unrecorded<MonitorStatus & { readonly stallSeconds: number }, 'stallSeconds'>;
export type ShownHeartbeatTarget = Unrecorded<HeartbeatTarget, 'kind' | 'url' | 'intervalMs'>;
export type ShownAddedTarget = AddedTarget & { readonly error?: string | null };

/** The status of the monitor itself. */
export interface Health {
  readonly at: Ms;
  readonly isReady: boolean;
  readonly monitor: ShownMonitor;
  readonly data: DataStatus;
  /** Absent for past times, where their alerts tell of them. */
  readonly troubles?: readonly Trouble[];
}

/**
 * Everything that can be shown of one time, now or past. Each part is read when it is requested, so that a busy
 * thread delays only its own parts.
 */
export interface Snapshot {
  state(): Promise<State>;
  health(): Promise<Health>;
  /** Null: the node isn't monitored. */
  node(id: NodeId): Promise<NodeDetail | null>;
  /** All alerts, reduced to what the alert counts of clusters need. */
  places(): Promise<readonly AlertPlace[]>;
  /** Selects from the active alerts and from these resolved ones. */
  alerts(query: ListQuery, resolved?: readonly Listed[]): Promise<Listing<LiveAlert>>;
  /** Incidents that aren't closed. */
  incidents(): Promise<readonly IncidentStatus[]>;
  rules(): Promise<RulesView>;
  receivers(): Promise<readonly ReceiverView[]>;
  heartbeatTargets(): Promise<readonly ShownHeartbeatTarget[]>;
  /** Targets that were added in the UI. */
  addedTargets(): Promise<readonly ShownAddedTarget[]>;
  /** The versioned objects of a kind, as they are stored. */
  objects<Kind extends VersionedKind>(kind: Kind): Promise<readonly Version<Drafts[Kind]>[]>;
}

/** What the main thread keeps of the other threads, so that it requests only changes. */
interface LiveCache {
  state: State | null;
  /** The version of `state`, and the start of the `watch` thread that it counts from. */
  version: number;
  boot: string;
  pending: Promise<State> | null;
  places: { readonly version: number; readonly places: readonly AlertPlace[] };
  data: DataStatus;
}

const UNREAD: DataStatus = {
  ready: false,
  waitingFor: { what: 'store', done: 0, total: 1 },
  scrapers: { total: 0, late: 0 },
  canary: null,
  disk: { freeBytes: 0, behindMs: 0, error: null },
  lastEventId: '0',
  damagedRecords: 0,
  recordedSince: null,
};
const AWAY: ShownMonitor = {
  degraded: true,
  reasons: [message('monitor.watch-away')],
  isolatedSince: null,
  configError: null,
  stallSeconds: null,
};

const KEY = Symbol.for('quorate.live-cache');
const slot = globalThis as typeof globalThis & { [KEY]?: LiveCache }; // one per process, even if this module is bundled twice
const cache = (slot[KEY] ??= {
  state: null,
  version: 0,
  boot: '',
  pending: null,
  places: { version: 0, places: [] },
  data: UNREAD,
});

const updated = <T extends { readonly status: { readonly id: string } }>(
  before: ReadonlyMap<string, T> | undefined,
  changed: readonly T[],
  removed: readonly string[],
): ReadonlyMap<string, T> => {
  if (before !== undefined && changed.length + removed.length === 0) return before;
  const next = new Map(before);
  for (const each of changed) next.set(each.status.id, each);
  for (const id of removed) next.delete(id);
  return next;
};

const stateAfter = (before: State | null, changes: LiveChanges): State => ({
  at: changes.at,
  nodes: updated(before?.nodes, changes.nodes, changes.removedNodes),
  clusters: updated(before?.clusters, changes.clusters, changes.removedClusters),
  monitor: changes.monitor,
});

/** Updates the live cache with the changes since the last call. Concurrent callers share one request. */
const liveState = (engine: Engine): Promise<State> => {
  cache.pending ??= (async () => {
    try {
      const { version, boot, state } = cache;
      let changes = await engine.detection.changesSince(version);
      const isRestarted = changes.boot !== boot;
      if (isRestarted && version > 0) changes = await engine.detection.changesSince(0);
      cache.state = stateAfter(isRestarted ? null : state, changes);
      cache.version = changes.version;
      cache.boot = changes.boot;
      return cache.state;
    } finally {
      cache.pending = null;
    }
  })();
  return cache.pending;
};

/** While the store is loading, or `data` is busy or restarting, the last known alerts are kept. */
const livePlaces = async (engine: Engine, at: Ms): Promise<readonly AlertPlace[]> => {
  cache.places = (await promptOr(engine.alerts.places(cache.places.version, at), null)) ?? cache.places;
  return cache.places.places;
};

/** While `data` is busy, this is its last known status; if it crashed, it isn't ready. */
const dataStatus = async (engine: Engine): Promise<DataStatus> => {
  cache.data = await promptOr(
    engine.data.status().catch(() => UNREAD),
    cache.data,
  );
  return cache.data;
};

const liveSnapshot = (engine: Engine): Omit<Snapshot, 'objects'> => {
  let read: Promise<State> | null = null;
  const state = (): Promise<State> => (read ??= liveState(engine));
  return {
    state,
    health: async () => {
      const [data, now] = await Promise.all([dataStatus(engine), state().catch(() => null)]);
      return {
        at: now?.at ?? Date.now(),
        isReady: data.ready && now !== null,
        monitor: { ...(now?.monitor ?? AWAY), configError: engine.config().error },
        data,
        troubles: engine.troubles.list(),
      };
    },
    node: (id) => engine.detection.node(id),
    places: async () => livePlaces(engine, (await state()).at),
    alerts: async (query, resolved = []) => engine.alerts.list((await state()).at, resolved, query),
    incidents: async () => (await engine.incidents.list()).open,
    rules: () => engine.rules.list(),
    receivers: () => engine.receivers.list(),
    heartbeatTargets: () => engine.detection.heartbeatTargets(),
    addedTargets: async () => engine.targets.list(),
  };
};

/** The snapshot at a past time; null: now. */
export const snapshot = (engine: Engine, at: Ms | null): Snapshot => ({
  ...(at === null ? liveSnapshot(engine) : recordedSnapshot(engine, at, () => dataStatus(engine))),
  objects: async (kind) => {
    const latest = await engine.history.latest(kind, at ?? undefined);
    return latest.filter(({ change }) => change !== 'deleted');
  },
});
