import type { Labels } from './labels.ts';
import type { Ms } from '../time.ts';

/** A single observation behind a sample, usually with the id of its trace. */
export interface Exemplar {
  readonly labels: Labels;
  readonly value: number;
  /** Null: the time of its sample. */
  readonly at: Ms | null;
}
