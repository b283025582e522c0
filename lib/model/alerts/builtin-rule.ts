import type { ResourceId } from '../risks/limit.ts';
import type { Ms } from '../time.ts';
import type { MissingDataPolicy } from './rule-annotations.ts';

/** An alerting rule that comes with Quorate. */
export interface BuiltinRule {
  /** Unique among all of them. */
  readonly name: string;
  readonly expr: string;
  /** `expr` without its finding. It is used for a threshold that a user has lowered, at which the verdict may find nothing yet. */
  readonly measure?: string;
  readonly forMs?: Ms;
  readonly keepFiringForMs?: Ms;
  readonly missingData?: MissingDataPolicy;
  /**
   * PromQL for what its fault may turn into. A firing alert lasts while this returns a series that agrees with it in
   * the labels that both have. A node that is away, and a cluster that is unknown or without a leader, need no mention: see `worse-faults.ts`.
   */
  readonly worse?: string;
  /** It is about some members, but names only their cluster. It lasts while one that has failed meanwhile is away. */
  readonly isOfMembers?: true;
  /** It reports that its node is away, so it doesn't last for that reason. */
  readonly isOfNodeState?: true;
  /**
   * `withheld`: it says no more than that a member is away, so it waits while maintenance is all that is wrong with its
   * cluster. `delayed`: it waits for the failover that a maintenance has caused. `sent`: no maintenance explains it.
   * Absent: it is withheld if it is about a node in maintenance.
   */
  readonly inMaintenance?: 'withheld' | 'delayed' | 'sent';
  /** It is the warning about this limit of its system's members, in place of the general ones. */
  readonly limit?: ResourceId;
  /** Critical: clients fail or data is lost, that is less than an hour away, or Quorate can't see or report an outage. */
  readonly severity: 'critical' | 'warning';
  /**
   * It says that one node serves nobody. That is only a warning for a member of a cluster that has others: if they can't
   * take over, an alert about the cluster is critical.
   */
  readonly isWarningAmongPeers?: true;
  readonly summary: string;
  /** Its alerts name no cluster and no node, so it can't be tuned for single clusters. */
  readonly isClusterless?: true;
  /** What it means, and what to do. `{for}` stands for the duration of the rule, which users may change. */
  readonly description: string;
  /** Its unit tests, as items of a test file in Prometheus's format. They need no other rule. */
  readonly tests: string;
}

const MINUTE_MS: Ms = 60_000;

/** The description of a rule that fires after this time. */
export const descriptionOf = ({
  description,
  forMs = 0,
}: Pick<BuiltinRule, 'description' | 'forMs'>): string => {
  const minutes = forMs / MINUTE_MS;
  const isWhole = minutes > 0 && Number.isInteger(minutes);
  return description.replace(
    '{for}',
    isWhole ? `${minutes} minute${minutes === 1 ? '' : 's'}` : `${forMs / 1000} s`,
  );
};
