import type { SampleSpan } from '#lib/model/series/points.ts';
import type { Ms } from '#lib/model/time.ts';

/**
 * After the clock was set back, earlier runs have samples for times that this run records again. Mixed, the two would
 * contradict each other, so the earlier ones aren't read. They stay on disk, since it may be today's clock that is wrong.
 */
export interface Superseded {
  /** The series of earlier runs have lower references. */
  readonly endRef: number;
  /** They are read up to this time. */
  readonly until: Ms;
}

/** The part of a span in which a series is read; null: none. */
export const readableSpan = (
  ref: number,
  span: SampleSpan,
  superseded: Superseded | null,
): SampleSpan | null => {
  if (superseded === null || ref >= superseded.endRef || span.to <= superseded.until) return span;
  return span.from > superseded.until ? null : { from: span.from, to: superseded.until, steps: null };
};
