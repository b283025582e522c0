import type { Group } from '#lib/consensus/group.ts';
import type { ProjectionJson } from '#lib/events/projection.ts';
import type { Platform } from '#lib/model/clusters/pod.ts';
import type { ReachedLimit } from '#lib/model/risks/limit.ts';
import type { MachineReading } from '#lib/model/clusters/machine-reading.ts';
import type { ClusterId, NodeId } from '#lib/model/clusters/node.ts';
import type { MemberSeen } from '#lib/model/clusters/reading.ts';
import type { Symptom } from '#lib/model/clusters/symptom.ts';
import type { EventDraft, NewEvent } from '#lib/model/event.ts';
import type { Clues } from '#lib/model/evidence/clue.ts';
import type { SeriesBatch } from '#lib/model/series/sample.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { TargetGroup } from '#lib/model/targets/target-group.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import type { SeriesReading } from './from-series/readings.ts';
import type { Aliases } from './hosts/hosts.ts';
import type { JudgedNode } from './live.ts';
import type { MonitorConfig } from './monitor-config.ts';
import type { Observations } from './nodes/observation.ts';
import type { ArrivedHeartbeat, Rejected } from './nodes/pushes.ts';
import type { Found } from './plan.ts';
import type { MonitorState } from './state.ts';
import type { Testimony } from './witnesses.ts';

/**
 * The interface of a monitor to the process that runs it: a pure state machine, like etcd's raft. Timestamped
 * inputs come in, effects go out; the same inputs give the same effects. The caller owns threads, sockets and
 * timers.
 */
export type Input =
  /**
   * Time passes; due every `TICK_MS`. A late tick is a stall of this process, not silence of the nodes.
   * `loopCounters` are counters that the other threads of this process advance many times a second. A counter that
   * stands still means that its thread is stalled.
   */
  | {
      readonly kind: 'tick';
      readonly loopCounters: Readonly<Record<string, number>>;
      /** Whether there was nothing to monitor since the last tick, so that ticks and counters came every `IDLE_MS`. */
      readonly wasIdle?: boolean;
      /** Whether the first probes of some endpoints are postponed, so that their nodes can't be heard yet. */
      readonly isBehind?: boolean;
      /** For how long the oldest probe has waited because too many are due. */
      readonly queuedMs?: Ms;
      /** Whether it evaluates only the first of the clusters that are due, and leaves the others to `spare-time`. */
      readonly isSliced?: boolean;
    }
  /** There is time before the next tick to evaluate another cluster. */
  | { readonly kind: 'spare-time' }
  /** A probe ended. `index` is its position in the latest `Effects.probes`, where it is found faster than by its key. */
  | { readonly kind: 'answer'; readonly key: string; readonly index?: number; readonly answer: ProbeAnswer }
  /** The held connection of an endpoint closed between two probes. */
  | { readonly kind: 'reset'; readonly key: string }
  /** Nodes sent heartbeats themselves; `jobs` are the jobs that the sender may push to. */
  | {
      readonly kind: 'heartbeats';
      readonly heartbeats: readonly ArrivedHeartbeat[];
      readonly jobs: readonly string[];
    }
  /** An observer has reported. */
  | { readonly kind: 'witnessed'; readonly testimony: Testimony }
  /** Observers report here from now on, as after a takeover. */
  | { readonly kind: 'listening' }
  /** Machine readings from exporters. They replace all previous ones. */
  | { readonly kind: 'measured'; readonly machines: readonly MachineReading[] }
  /** The limits that would explain a failure. They replace all previous ones. */
  | { readonly kind: 'reached'; readonly limits: readonly ReachedLimit[] }
  /** What Kubernetes says. It replaces all that it said before. */
  | { readonly kind: 'platform'; readonly platform: Platform }
  /** What stored series say about clusters. */
  | { readonly kind: 'series'; readonly readings: readonly SeriesReading[] }
  /** Somebody waits for the next result of a probe. */
  | {
      readonly kind: 'reread';
      readonly key: string;
      readonly isRenewed: boolean;
      readonly endsWait?: true | undefined;
    }
  /** What logs and traces say about nodes. */
  | { readonly kind: 'symptoms'; readonly symptoms: readonly Symptom[] }
  /** What a closer look at a cluster has found. It replaces all that was found before. */
  | { readonly kind: 'clues'; readonly cluster: ClusterId; readonly clues: Clues }
  /** State from before this start; null: there is none. Sent once, before the first `configured`. */
  | { readonly kind: 'restored'; readonly past: Past | null }
  /** What this replica saw in its previous term. Sent once, right after the first `configured`. */
  | { readonly kind: 'resumed'; readonly observations: Observations }
  /** The stored state, if it came too late for `restored`. Takes effect at the next tick. */
  | { readonly kind: 'recalled'; readonly past: Past }
  /** What to monitor from now on, with file discovery targets by job. Nothing is monitored before the first one. */
  | {
      readonly kind: 'configured';
      readonly config: MonitorConfig;
      readonly discovered: ReadonlyMap<string, readonly TargetGroup[]>;
    }
  /** Result of contacting the seeds of a cluster; null: none yet. Takes effect at the next tick. */
  | { readonly kind: 'found'; readonly cluster: ClusterId; readonly found: Found | null }
  /** All nodes that are in maintenance now. */
  | { readonly kind: 'maintained'; readonly nodes: readonly NodeId[] }
  /** A user retires a node that pushed without being configured. */
  | { readonly kind: 'forgotten'; readonly node: NodeId }
  /** A user says that these members are no longer those of their cluster. */
  | {
      readonly kind: 'disowned';
      readonly cluster: ClusterId;
      readonly nodes: readonly NodeId[];
      readonly actor: string | null;
    }
  /** A user accepts a cluster without its missing members. */
  | { readonly kind: 'size-accepted'; readonly cluster: ClusterId; readonly actor: string | null }
  /** Something happened elsewhere in this process. Recorded here so that a single log holds all events in order. */
  | { readonly kind: 'event'; readonly event: EventDraft; readonly actor: string | null }
  /** The caller's work for an item threw. Recorded as an error of that item. */
  | { readonly kind: 'failed'; readonly failure: Failure }
  /** Somebody waits for verdicts that rest on the next readings of these clusters. */
  | { readonly kind: 'asked'; readonly clusters: readonly ClusterId[] }
  /** A client is about to read the current state, including the numbers of one cluster or of any. */
  | { readonly kind: 'snapshot-wanted'; readonly cluster?: ClusterId }
  /** A client received a snapshot of the current state. Later events get a later timestamp. */
  | { readonly kind: 'snapshot-taken'; readonly nodes: readonly JudgedNode[] };

/** State from before this start. */
export interface Past {
  readonly projection: ProjectionJson;
  /** From `MonitorState.learned`. */
  readonly pools: Readonly<Record<string, string>>;
  /** When this monitor last wrote anything, by the wall clock; null: never. */
  readonly lastAliveAt: number | null;
}

/** An extra probe outside the interval; ignored while a probe of the same endpoint is in flight. */
export interface ProbeRequest {
  readonly key: string;
  /** 0: immediately. */
  readonly afterMs: number;
  /** Over a new connection. */
  readonly fresh: boolean;
  /** It is sent even if the gate has held the last one back. Absent: false. */
  readonly endsWait?: true;
}

/** What the caller has to do after a step. */
export interface Effects {
  /** New events, oldest first, to be stored and shown. */
  readonly events: readonly NewEvent[];
  /** Derived metrics. */
  readonly series: readonly SeriesBatch[];
  readonly requests: readonly ProbeRequest[];
  /** All endpoints to probe on their interval from now on; null: unchanged. */
  readonly probes: readonly ProbeSpec[] | null;
  /** Member lists as reported by the clusters themselves, whenever one changed. */
  readonly listed: readonly {
    readonly cluster: ClusterId;
    readonly members: readonly MemberSeen[];
    /** The addresses of members that are no longer listed, but still expected. */
    readonly missing: readonly string[];
    /** The ids of members that an operator has given up. */
    readonly dropped?: readonly string[];
  }[];
  /** `MonitorState.learned` has something new that must outlast a crash. Absent: false. */
  readonly hasLearned?: true;
  /** Heartbeats of this step that were rejected. */
  readonly rejected: readonly Rejected[];
  /** Exceptions in the processing of single items; the other items were processed. */
  readonly failures: readonly Failure[];
}

export interface Failure {
  /** The item that failed; both null: the monitor itself. */
  readonly cluster: ClusterId | null;
  readonly node: NodeId | null;
  readonly cause: unknown;
}

export interface MonitorOptions {
  /** What names resolved to, as a map that is replaced when it changes, and the name and addresses of this machine. */
  readonly network?: { readonly resolved: () => Aliases['resolved']; readonly ownHosts: readonly string[] };
  /** The monitor's name, used as the label `monitor` of its series. */
  readonly name: string;
  /** Unique per start; event keys start with it. */
  readonly boot: string;
  /** Nodes may push to a leader that this replica doesn't reach. Absent: false. */
  readonly isInterim?: boolean;
  /** The failing members that a next step may stop. Absent: none. */
  readonly stoppableIn?: (
    state: MonitorState,
    group: Group,
    maintained: ReadonlySet<NodeId>,
    at: Ms,
  ) => readonly NodeId[];
}

export interface Monitor {
  /** The caller may keep the result; most steps return the same empty object. */
  step(input: Input, at: Instant): Effects;
  /** Whether `spare-time` may still have something to do before the next tick. */
  isBusy(): boolean;
  /** For reads: see `snapshots`. Only `step` changes it. */
  readonly state: MonitorState;
}
