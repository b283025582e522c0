import { labelOf } from '#lib/model/series/labels.ts';

import type { LabelTest } from './matcher.ts';
import type { SeriesInfo } from './series-index.ts';

/** Testing fewer series than this is faster than looking them up. */
const MIN_INDEXED = 1000;
const TESTS_BETWEEN_RESTS = 500;

/** The series that a selector may match. */
interface Candidates {
  readonly sets: readonly ReadonlySet<SeriesInfo>[];
  /** The test that found them, which they all pass. */
  readonly passed?: LabelTest;
}

/** The series with a label, by its value. */
class LabelValues {
  readonly series = new Map<string, Set<SeriesInfo>>();
  readonly #label: string;
  isComplete = false;

  constructor(label: string) {
    this.#label = label;
  }

  add(info: SeriesInfo): void {
    const value = labelOf(info.labels, this.#label);
    if (value === '') return;
    const same = this.series.get(value);
    if (same === undefined) this.series.set(value, new Set([info]));
    else same.add(info);
  }

  delete(info: SeriesInfo): void {
    const value = labelOf(info.labels, this.#label);
    const same = this.series.get(value);
    if (same?.delete(info) === true && same.size === 0) this.series.delete(value);
  }
}

/**
 * The series of one metric. A large metric has indexes by label, each created by the first query that needs it. All
 * generators yield an empty part where the caller may pause; series may be added and removed in the meantime.
 */
export class MetricSeries {
  readonly #all = new Set<SeriesInfo>();
  readonly #byLabel = new Map<string, LabelValues>();

  get size(): number {
    return this.#all.size;
  }

  add(info: SeriesInfo): void {
    this.#all.add(info);
    for (const values of this.#byLabel.values()) values.add(info);
  }

  delete(info: SeriesInfo): void {
    this.#all.delete(info);
    for (const values of this.#byLabel.values()) values.delete(info);
  }

  /** All series that can pass the tests, and few others. @param required tests that need their label */
  *candidates(required: readonly LabelTest[]): Generator<[], Candidates> {
    let best: Candidates = { sets: [this.#all] };
    let size = this.#all.size;
    for (const test of required) {
      if (size < MIN_INDEXED) break;
      const { series } = yield* this.#valuesOf(test.label);
      if (test.value === null && series.size > size) continue;
      const found =
        test.value === null ? yield* passing(series, test) : [series.get(test.value) ?? new Set()];
      const count = found.reduce((sum, same) => sum + same.size, 0);
      if (count < size) [best, size] = [{ sets: found, passed: test }, count];
    }
    return best;
  }

  *#valuesOf(label: string): Generator<[], LabelValues> {
    const values = this.#byLabel.get(label) ?? new LabelValues(label);
    this.#byLabel.set(label, values);
    if (values.isComplete) return values;
    let added = 0;
    for (const info of this.#all) {
      values.add(info); // before the pause, in which it may be deleted
      if ((added += 1) % TESTS_BETWEEN_RESTS === 0) yield [];
    }
    values.isComplete = true;
    return values;
  }
}

/** The series whose value passes. Each value is tested once, however many series have it. */
function* passing(
  series: ReadonlyMap<string, ReadonlySet<SeriesInfo>>,
  { accepts }: LabelTest,
): Generator<[], ReadonlySet<SeriesInfo>[]> {
  const found: ReadonlySet<SeriesInfo>[] = [];
  let tested = 0;
  for (const [value, same] of series) {
    if ((tested += 1) % TESTS_BETWEEN_RESTS === 0) yield [];
    if (accepts(value)) found.push(same);
  }
  return found;
}
