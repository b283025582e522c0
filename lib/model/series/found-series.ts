import type { Labels } from './labels.ts';
import type { Sample, StartLookup } from './sample.ts';

/** A series with its samples, oldest first. */
export interface FoundSeries {
  readonly labels: Labels;
  readonly samples: Iterable<Sample>;
  /** Absent if it has no start timestamps, or they weren't wanted. */
  readonly startOf?: StartLookup;
}
