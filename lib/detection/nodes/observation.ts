import type { NodeId, NodeState } from '#lib/model/clusters/node.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import type { FailedChecks } from './failed-checks.ts';

/** What the probes of a node have shown. Times are monotonic, by the clock of `Observations.at`. */
export interface Observation {
  readonly state: NodeState;
  readonly isCrashed: boolean;
  /** Null: never heard. */
  readonly silentMs: Ms | null;
  readonly failed: FailedChecks | null;
}

/** What a replica's monitor passes on to the one of its next term, which starts from the leader's stored status. */
export interface Observations {
  readonly at: Instant;
  readonly nodes: ReadonlyMap<NodeId, Observation>;
}

/** The same failed checks, as if they had happened later. */
export const shiftedChecks = (failed: FailedChecks, byMs: Ms): FailedChecks => ({
  ...failed,
  last: { ...failed.last, monoAt: failed.last.monoAt + byMs },
  since: failed.since + byMs,
  answeringSince: failed.answeringSince === null ? null : failed.answeringSince + byMs,
  answeredAt: failed.answeredAt + byMs,
});
