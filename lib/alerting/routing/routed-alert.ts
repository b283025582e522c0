import type { Labels } from '#lib/model/labels.ts';
import type { Ms } from '#lib/model/time.ts';

/** A firing or resolved alert, as notifications report it. */
export interface RoutedAlert {
  readonly id: string;
  readonly labels: Labels;
  readonly annotations: Labels;
  readonly startsAt: Ms;
  /** Null while the alert fires. */
  readonly endsAt: Ms | null;
  /** When it last changed between firing and resolved. */
  readonly changedAt: Ms;
  readonly generatorUrl: string;
  /** The incident that the alert belongs to, if any. */
  readonly incident?: string | undefined;
}
