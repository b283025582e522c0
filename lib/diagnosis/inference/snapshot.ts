import type { ClusterStatus } from '#lib/events/projection.ts';
import type { NodeId, ProbeOutcome } from '#lib/model/clusters/node.ts';
import type { Symptom } from '#lib/model/clusters/symptom.ts';
import type { Ms } from '#lib/model/time.ts';

import type { ScopeNode } from './cause.ts';

/** The outcome of one probe. */
export interface ProbeSeen {
  readonly outcome: ProbeOutcome;
  /** The error message, verbatim; null if there was no error. */
  readonly error: string | null;
}

/** Measurements of a node's machine and process; null if unknown. */
export interface Measures {
  /** Whether the node was far behind the commit index when it last reported. */
  readonly isLagging: boolean | null;
  /** Offset from the time that most machines agree on, and its margin of error. */
  readonly clockOffset: { readonly ms: Ms; readonly errorMs: Ms } | null;
  /** Whether the verdict has found its disk full. Nothing shows the opposite: it may have another. */
  readonly isDiskFull: boolean;
  readonly cpuShare: number | null;
  readonly wasKilledForMemory: boolean | null;
}

/** A node as one monitor sees it. */
export interface NodeSnapshot extends ScopeNode {
  /** Oldest first; the last thirty count. */
  readonly probes: readonly ProbeSeen[];
  /** Whether the failure detector has found it slow; null if this monitor doesn't judge that. */
  readonly isSlow: boolean | null;
  /** Null if the node was never heard from or the monitor is offline. */
  readonly phi: number | null;
  readonly downLimit: number;
  readonly silentMs: Ms | null;
  /** When a node that is down was last heard, by the wall clock. It is stored, so it outlasts a restart of the monitor. */
  readonly lastHeardAt?: Ms | null | undefined;
  /** Whether it accepts connections; null if that wasn't tested separately from its responses. */
  readonly accepts: boolean | null;
  /** Whether anything else on its host responds; null if unknown or if nothing else runs there. */
  readonly hostAnswers: boolean | null;
  /** Whether it sent a fresh report or heartbeat. */
  readonly isReporting: boolean;
  /** Time since each restart of its process in the last ten minutes; null if it doesn't identify its process. */
  readonly restartsAgoMs: readonly Ms[] | null;
  /** Whether its machine rebooted in the last ten minutes; while it is silent, since its last heartbeat. */
  readonly isRebooted: boolean | null;
  /** Whether its process kept working during its last silence, if that ended in the last ten minutes. */
  readonly workedWhileSilent: boolean | null;
  /** Its fresh reports about its peers. */
  readonly peers: readonly {
    readonly id: NodeId;
    readonly up: boolean | null;
    /** False for a broken link that the previous observation didn't report yet. */
    readonly isRepeated: boolean;
  }[];
  readonly measures: Measures;
  /** What logs and traces say about it, the latest first. */
  readonly symptoms: readonly Symptom[];
}

/** A cluster as one monitor sees it. */
export interface ClusterSnapshot {
  readonly id: string;
  readonly leader: Pick<NonNullable<ClusterStatus['leader']>, 'state' | 'claims'> | null;
  /** How long there has been no leader; 0 if there is one. */
  readonly leaderlessMs: Ms;
  /** How long the verdict has found the cluster split or its leadership contested; 0 if it doesn't. */
  readonly rivalMs: Ms;
  readonly electionTimeoutMs: Ms;
  /** How long a member may keep reporting that it hears a dead peer. */
  readonly peerSilenceMs: Ms;
  /** Whether the verdict has found that leaders keep changing. */
  readonly isChurning: boolean | null;
  readonly isCommitStalled: boolean | null;
}

/** Everything that one monitor knows about one cluster at one point in time: the input of a diagnosis. */
export interface Snapshot {
  readonly monitor: {
    readonly id: string;
    /** False while it takes its own network for broken. */
    readonly canaryAnswers: boolean;
    /** Whether its own timers are late. */
    readonly isDelayed: boolean;
  };
  readonly cluster: ClusterSnapshot;
  readonly nodes: readonly NodeSnapshot[];
}
