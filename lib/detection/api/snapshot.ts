import { message } from '#lib/messages/message.ts';
import type { PastNumbers } from '#lib/metrics/service/past-numbers.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Unrecorded } from '#lib/model/unrecorded.ts';
import { perProcess } from '#lib/runtime/per-process.ts';

import type { HeartbeatTarget, LiveChanges, LiveNode, NodeDetail, ProbeRecord } from '../live.ts';
import { phiHistory, readRecorded } from './recorded-state.ts';
import type { Recorded } from './recorded-state.ts';
import type { DetectionServices } from './services.ts';
import type { State } from './state.ts';

export type ShownHeartbeatTarget = Unrecorded<HeartbeatTarget, 'kind' | 'url' | 'intervalMs'>;
/** What the main thread keeps of `watch`, so that it requests only changes. */
interface LiveCache {
  state: State | null;
  /** The version of `state`, and the start of the `watch` thread that it counts from. */
  version: number;
  boot: string;
  pending: Promise<State> | null;
}

const cache = perProcess<LiveCache>('live-state', {
  state: null,
  version: 0,
  boot: '',
  pending: null,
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

/** Sending a large fleet at once would keep `watch` from reading heartbeats. */
const NODES_PER_CALL = 1000;
/** If the state changes faster than it is read, the rest comes at once. */
const MAX_CALLS = 100;

/** Updates the live cache with the changes since the last call. Concurrent callers share one request. */
const liveState = (engine: DetectionServices): Promise<State> => {
  cache.pending ??= (async () => {
    try {
      let { version, boot, state } = cache;
      for (let calls = 1; ; calls += 1) {
        const changes = await engine.detection.changesSince(
          version,
          calls < MAX_CALLS ? NODES_PER_CALL : undefined,
        );
        const isRestarted = changes.boot !== boot && version > 0;
        ({ boot } = changes);
        version = isRestarted ? 0 : changes.version;
        state = isRestarted ? null : stateAfter(state, changes);
        if (state === null || changes.hasMore === true) continue;
        Object.assign(cache, { state, version, boot });
        return state;
      }
    } finally {
      cache.pending = null;
    }
  })();
  return cache.pending;
};

/** Nodes and clusters at one time, now or past. Each part is read when it is requested. */
export interface NodeSnapshot {
  state(): Promise<State>;
  /** Null: the node isn't monitored. */
  node(id: NodeId): Promise<NodeDetail | null>;
  heartbeatTargets(): Promise<readonly ShownHeartbeatTarget[]>;
}

const liveNodes = (engine: DetectionServices): NodeSnapshot => {
  let read: Promise<State> | null = null;
  const state = (): Promise<State> => (read ??= liveState(engine));
  return {
    state,
    node: (id) => engine.detection.node(id),
    heartbeatTargets: () => engine.detection.heartbeatTargets(),
  };
};

const msOf = (seconds: number | undefined): Ms | null => (seconds === undefined ? null : seconds * 1000);

/** The last probe, if it succeeded. The outcome of a failed probe isn't stored. */
const lastProbeAt = (id: NodeId, { probed, rttSeconds }: PastNumbers): ProbeRecord | null => {
  const last = probed.get(id);
  return last?.ok === true
    ? { at: last.at, outcome: 'ok', rttMs: msOf(rttSeconds.get(id)), error: null }
    : null;
};

const detailAt = (
  { status: { id, name }, phi, downLimit }: LiveNode,
  numbers: PastNumbers,
  history: NodeDetail['phiHistory'],
  at: Ms,
): NodeDetail => {
  const silentMs = msOf(numbers.silentSeconds.get(id));
  const last = lastProbeAt(id, numbers);
  return {
    at,
    phi,
    suspectLimit: 3,
    downLimit: downLimit ?? 0,
    silentMs,
    timeToSuspectMs: null,
    timeToDownMs: msOf(numbers.timeToDownSeconds.get(id)),
    downBy: 'phi',
    maxSilenceMs: 0,
    detector: 'series',
    explain:
      silentMs === null ? message('node.past', { node: name }) : message('node.past-silent', { silentMs }),
    limitedBy: null,
    recent: last === null ? [] : [last],
    phiHistory: history,
    samples: 0,
    meanMs: null,
    stdDevMs: null,
    poolSamples: 0,
    histogram: [],
    tail: [],
  };
};

const heartbeatTargetAt = (
  { status: { id }, clusters }: LiveNode,
  numbers: PastNumbers,
): ShownHeartbeatTarget => ({
  node: id,
  job: clusters.map((cluster) => cluster.id).join(', '),
  kind: null,
  url: null,
  intervalMs: null,
  last: lastProbeAt(id, numbers),
});

/** From the event log and the stored series. */
const recordedNodes = (engine: DetectionServices, at: Ms): NodeSnapshot => {
  const recorded = (): Promise<Recorded> => readRecorded(engine, at);
  return {
    state: async () => (await recorded()).state,
    node: async (id) => {
      const { state, numbers } = await recorded();
      const node = state.nodes.get(id);
      return node === undefined ? null : detailAt(node, numbers, await phiHistory(engine, id, at), at);
    },
    heartbeatTargets: async () => {
      const { state, numbers } = await recorded();
      return [...state.nodes.values()].map((node) => heartbeatTargetAt(node, numbers));
    },
  };
};

/** The snapshot at a past time; null: now. */
export const nodeSnapshot = (engine: DetectionServices, at: Ms | null): NodeSnapshot =>
  at === null ? liveNodes(engine) : recordedNodes(engine, at);
