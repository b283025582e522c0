import type { Ms } from '../time.ts';
import type { MissingDataPolicy } from './rule-annotations.ts';

/** An alerting rule that comes with Quorate. */
export interface BuiltinRule {
  /** Unique among all of them. */
  readonly name: string;
  readonly expr: string;
  readonly forMs?: Ms;
  readonly keepFiringForMs?: Ms;
  readonly missingData?: MissingDataPolicy;
  /** PromQL. A firing alert resolves only when this returns its series. */
  readonly resolveWhen?: string;
  /**
   * `withheld`: it says no more than that a member is away, so it waits while maintenance is all that is wrong with its
   * cluster. `sent`: no maintenance explains it. Absent: it is withheld if it is about a node in maintenance.
   */
  readonly inMaintenance?: 'withheld' | 'sent';
  readonly severity: 'critical' | 'warning';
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
