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
  readonly severity: 'critical' | 'warning';
  readonly summary: string;
  /** What it means, and what to do. */
  readonly description: string;
  /** Its unit tests, as items of a test file in Prometheus's format. They need no other rule. */
  readonly tests: string;
}
