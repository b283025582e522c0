import type { CheckFailure } from '#lib/model/clusters/check-failure.ts';
import type { NodeCondition } from '#lib/model/clusters/node-condition.ts';
import type { NodeId, NodeState } from '#lib/model/clusters/node.ts';
import type { PodCause } from '#lib/model/clusters/pod.ts';
import type { ReachedLimit } from '#lib/model/risks/limit.ts';
import type { Ms } from '#lib/model/time.ts';

/** The detector's status of a member. */
export interface NodeLiveness {
  readonly state: NodeState;
  readonly withheld: boolean;
  /** Whether an observer probes it instead of this monitor. Absent: false. */
  readonly isRelayed?: boolean;
  /** Whether an observer has heard it since this monitor has. Absent: false. */
  readonly isWitnessed?: boolean;
  /** Whether this monitor runs too slowly to have news of it. Absent: false. */
  readonly isDelayed?: boolean;
  /** Whether only the other members know of it. Absent: false. */
  readonly isOnlyListed?: boolean;
  /** Whether it is in maintenance. Absent: false. */
  readonly isMaintained?: boolean;
  /** Whether its process is known to have ended. Absent: no. */
  readonly isCrashed?: boolean;
  /** Whether it takes connections, if its last probe timed out. Absent: unknown. */
  readonly accepts?: boolean | undefined;
  /** Whether it took the connection of its last probe, and closed it. Absent: no. */
  readonly closes?: boolean;
  /** Whether another node on its host is down for want of connections, and none there is known to run. Absent: no. */
  readonly isHostDown?: () => boolean;
  readonly failure?: CheckFailure | undefined;
  /** What it has run out of, whether or not it still works. */
  readonly reachedLimit?: Omit<ReachedLimit, 'node'> | undefined;
  /** What Kubernetes says about its pod. */
  readonly pod?: PodCause | undefined;
  /** Its pod is ready, so only this monitor fails to connect to it. While that is `new`, its Kubernetes node may yet be lost. */
  readonly shutOut?: 'new' | 'lasting' | undefined;
  /** The worst reason why it is degraded or unstable. */
  readonly condition?: NodeCondition | undefined;
  /** When it was last heard from, if it is silent. */
  readonly silentSince?: Ms | null;
  /** Whether its probes have got nothing, or a closed connection, for longer than a pause. Absent: no. */
  readonly isUnreachable?: boolean;
  /** Since when its probes have got nothing, and nobody else has heard it, by the wall clock. Absent: the last one didn't fail. */
  readonly failingSince?: Ms | undefined;
  /** When it entered its state, by the wall clock. Absent if it is up. */
  readonly since?: Ms | undefined;
}

/** Whether we get nothing from a member that isn't known to be down. */
export const isSilent = ({ state }: NodeLiveness): boolean => state === 'suspect' || state === 'unknown';

/** The detector's verdicts, corrected by what members have reported since. */
export interface MemberLiveness {
  isAlive(node: NodeId): boolean;
  /** A node that its peers can reach, or that has just reported its status, is alive. */
  stateOf(node: NodeId): NodeState;
}

/** @param reportedAt when each member last reported its status, by the wall clock */
export const correctLiveness = (
  liveness: (node: NodeId) => NodeLiveness,
  reportedAt: ReadonlyMap<NodeId, Ms>,
): MemberLiveness => {
  /** Whether a member that is called suspect or down has reported its status since then. */
  const isBack = (node: NodeId): boolean => {
    const { state, since = Number.POSITIVE_INFINITY } = liveness(node);
    return (state === 'suspect' || state === 'down') && (reportedAt.get(node) ?? 0) > since;
  };
  return {
    isAlive: (node) => liveness(node).state !== 'down' || isBack(node),
    stateOf: (node) => (liveness(node).withheld || isBack(node) ? 'up' : liveness(node).state),
  };
};
