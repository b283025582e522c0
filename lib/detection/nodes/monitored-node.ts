import type { Expiries } from '#lib/model/targets/certificate.ts';
import { isLocal } from '#lib/consensus/readings/addresses.ts';
import type { Group } from '#lib/consensus/group.ts';
import type { NodeLiveness } from '#lib/consensus/view/liveness.ts';
import type { NodeStatus, Projection } from '#lib/events/projection.ts';
import { isMaintained } from '#lib/model/clusters/node.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import { SILENCE_STANDS_OUT_PHI } from '../live.ts';
import type { JudgedNode } from '../live.ts';
import type { NodeRuntime } from './node-runtime.ts';
import { RemoteClock } from './remote-clock.ts';
import type { Decision } from '../suspicion/verdict.ts';
import { Vitals } from '../self/vitals.ts';

/** The series last written for a node, for a cluster or for the monitor. Most write the same ones again. */
export interface Written {
  labelSets: readonly Labels[];
  /** The timestamp of their samples. */
  at: number;
}

/** A monitored node: its detector, and everything else that is tracked for it. */
export class MonitoredNode {
  /** Runs on this monitor's machine, with no network in between. */
  readonly isLocal: boolean;
  decision: Decision;
  withheld = false;
  /** When it was last `withheld`. */
  withheldAt: Ms = -Infinity;
  shutOut: NodeLiveness['shutOut'];
  /** When an observer last heard it while we didn't; null: none has since our last heartbeat. */
  witnessedAt: Ms | null = null;
  /**
   * Whether it was up without any suspicion or flag at its last evaluation. Evaluating it again changes nothing
   * until a heartbeat is late.
   */
  isCalm = false;
  evaluatedAt: Ms = -Infinity;
  /** When its silence reaches its next limit, unless it is probed or its peers have news before. */
  holdsUntil: Ms = -Infinity;
  /** Its place in `DueNodes`. */
  index = 0;
  /** φ as last shown to clients, in tenths. */
  shownPhi: number | null = null;
  /** The last heartbeat as last shown to clients; null: the silence was too short to be shown. */
  shownHeard: Ms | null = null;
  /** The largest φ since the last written series. */
  peakPhi: number | null = null;
  /** Of the certificates of its liveness probe. */
  expiries?: Expiries | undefined;
  /** The largest φ since the last point of the history. */
  peakHistory: number | null = null;
  /** What identifies its series, as long as the node has the labels `of`; null: none were written yet. */
  series: { readonly of: Labels; readonly written: Written; readonly labelSets: readonly Labels[] } | null =
    null;
  /** When φ was last written as a series, and its value. */
  seriesAt: Ms = -Infinity;
  seriesPhi: number | null = null;
  /** How many probes in a row ended with a connection reset. */
  resets = 0;
  clusters: JudgedNode['clusters'] = [];
  groups: readonly Group[] = [];
  readonly runtime: NodeRuntime;
  readonly vitals = new Vitals();
  readonly clock = new RemoteClock();

  /** @param known the node's last known status */
  constructor(runtime: NodeRuntime, known: NodeStatus | null) {
    this.runtime = runtime;
    this.isLocal = isLocal(runtime.plan.address ?? '');
    this.decision = {
      state: known?.state ?? 'unknown',
      flags: known?.flags ?? [],
      certainty: known?.certainty ?? { kind: 'certain', confidence: 1 },
      failure: known?.failure,
      conditions: known?.conditions,
    };
    runtime.isMaintained = isMaintained(this.decision);
  }
}

/** When a node was last heard, if its silence is long enough to be shown; null otherwise. */
export const heardBeforeSilence = (runtime: NodeRuntime, at: Ms): Ms | null =>
  (runtime.phi(at) ?? 0) >= SILENCE_STANDS_OUT_PHI ? runtime.lastHeard() : null;

/** For how long no observer has heard a node that we lost first; null: one still does, or none did. */
export const unwitnessedMs = ({ witnessedAt, withheld }: MonitoredNode, at: Ms): Ms | null =>
  witnessedAt === null || withheld ? null : at - witnessedAt;

/** A node may have failed at any time during a longer pause of ours, so that pause isn't counted. */
const COUNTED_PAUSE_MS: Ms = 60_000;

/** The time since anyone heard a node. Unlike the silence that is judged, it includes our short pauses. Null: never heard. */
export const elapsedSilenceMs = (entry: MonitoredNode, at: Ms): Ms | null => {
  const { runtime } = entry;
  const heardAt = runtime.plan.via === undefined ? runtime.lastHeard() : null;
  const judgedMs = runtime.silenceMs(at);
  const isCounted = heardAt !== null && at - heardAt - (judgedMs ?? 0) <= COUNTED_PAUSE_MS;
  // Nothing says that a check failed in the long interval before it first did.
  if (runtime.uncheckedMs() > 0) return unwitnessedMs(entry, at) ?? Math.max(1, runtime.failingMs(at) ?? 0);
  return unwitnessedMs(entry, at) ?? (isCounted ? at - heardAt : judgedMs);
};

/** Since when a node has been silent, by the wall clock; null: its silence is too short to be shown. */
export const silentSince = (entry: MonitoredNode, at: Ms, atWall: Ms): Ms | null => {
  const { runtime } = entry;
  const silentMs =
    unwitnessedMs(entry, at) ??
    (heardBeforeSilence(runtime, at) === null ? null : elapsedSilenceMs(entry, at));
  return silentMs === null ? null : Math.round(atWall - silentMs);
};

/** Since when a node's probes have got nothing, and nobody else has heard it, by the wall clock; undefined: the last one didn't fail. */
export const failingSince = (
  { runtime, withheldAt }: MonitoredNode,
  { mono, wall }: Instant,
): Ms | undefined => {
  const unansweredMs = runtime.unansweredMs(mono);
  return unansweredMs === null ? undefined : wall - Math.min(unansweredMs, mono - withheldAt);
};

/** A node's status and its current measurements; null: the event log doesn't contain the node. */
export const judgedNodeOf = (entry: MonitoredNode, projection: Projection, at: Ms): JudgedNode | null => {
  const { runtime, clusters } = entry;
  const status = projection.nodes.get(runtime.plan.id);
  return status === undefined
    ? null
    : { status, clusters, phi: runtime.phi(at), downLimit: runtime.downLimit() };
};
