import type { Labels } from '#lib/model/series/labels.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import type { Ms } from '#lib/model/time.ts';

import { compileMatchers } from './matcher.ts';
import { ownerName } from './start-series.ts';
import { columnsOf } from '#lib/model/series/points.ts';
import type { SampleColumns } from '#lib/model/series/points.ts';
import type { Sample } from '#lib/model/series/sample.ts';

/** Samples that were deleted, but may still be on disk and in memory: those in `[from, to]` of all matching series. */
export interface Tomb {
  readonly matchers: readonly Matcher[];
  readonly from: Ms;
  readonly to: Ms;
}

export type Span = Pick<Tomb, 'from' | 'to'>;

/** @returns the deleted times of a series; null: none */
export const compileTombs = (tombs: readonly Tomb[]): ((labels: Labels) => readonly Span[] | null) => {
  const tests = tombs.map(({ matchers, from, to }) => ({
    test: compileMatchers(matchers),
    span: { from, to },
  }));
  if (tests.length === 0) return () => null;
  return (labels) => {
    const spans = tests.flatMap(({ test, span }) =>
      test.acceptsName(ownerName(labels.__name__ ?? '')) && test.acceptsLabels(labels) ? [span] : [],
    );
    return spans.length === 0 ? null : spans;
  };
};

/** The parts of a range that weren't deleted. */
export const gapsIn = (range: Span, deleted: readonly Span[]): Span[] => {
  const gaps: Span[] = [];
  let { from } = range;
  for (const span of deleted.toSorted((a, b) => a.from - b.from)) {
    gaps.push({ from, to: Math.min(range.to, span.from - 1) });
    from = Math.max(from, span.to + 1);
  }
  return [...gaps, { from, to: range.to }].filter((gap) => gap.from <= gap.to);
};

/** The samples that weren't deleted. */
export const remaining = (samples: Iterable<Sample>, deleted: readonly Span[]): SampleColumns =>
  columnsOf(
    Iterator.from(samples).filter(({ at }) => !deleted.some(({ from, to }) => at >= from && at <= to)),
  );
