import type { Labels } from '#lib/model/series/labels.ts';

import { ObjectsByRef, ValuesByRef } from './by-ref.ts';
import { areSameLabels, labelsHash } from './labels-hash.ts';
import type { SeriesTest } from './matcher.ts';
import { MetricSeries } from './metric-series.ts';

/** A series as it is stored. */
export interface StoredSeries {
  readonly ref: number;
  /** Null if the samples have their own timestamps. */
  readonly clock: number | null;
  /** Series about the scrape itself continue when the scrape fails. */
  readonly report: boolean;
  readonly labels: Labels;
}

export interface SeriesInfo extends StoredSeries {
  /** Of its labels. A text that identifies them would take more memory than all the rest of a series. */
  readonly hash: number;
  /** Whether another series may have the same labels. It is enough that one of the two knows this. */
  mayRepeat: boolean;
}

/** Series in parts, which may be empty. The caller may pause after each. */
export type SeriesParts = IteratorObject<readonly SeriesInfo[], void>;

/** A series whose hash is only computed when it is needed: a start reads very many. */
class Series implements SeriesInfo {
  readonly ref: number;
  readonly clock: number | null;
  readonly report: boolean;
  readonly labels: Labels;
  mayRepeat = true;
  #hash: number | null = null;

  constructor({ ref, clock, report, labels }: StoredSeries) {
    this.ref = ref;
    this.clock = clock;
    this.report = report;
    this.labels = labels;
  }
  get hash(): number {
    return (this.#hash ??= labelsHash(this.labels));
  }
}

export const seriesInfo = (series: StoredSeries): SeriesInfo => new Series(series);

const TESTS_BETWEEN_RESTS = 500;

/** The series in memory, indexed by reference, label set, metric name and clock. */
export class SeriesIndex {
  readonly #byRef = new ObjectsByRef<SeriesInfo>();
  /** A label set may have several series, because a target that is added again gets a new clock. */
  readonly #byHash = new Map<number, SeriesInfo | readonly SeriesInfo[]>();
  readonly #byName = new Map<string, MetricSeries>();
  readonly #byClock = new Map<number, Set<number>>();
  /** For a series without a clock: the clock that identifies its writer. */
  readonly #writers = new ValuesByRef();
  /** The first series reference and the first clock that were never used. */
  #next = { ref: 0, clock: 0 };
  /** The scraped series from before this start: how many are left, and the first reference after them. */
  readonly #former = { count: 0, end: 0 };
  /** The series of targets that were removed, and those that a writer of this monitor has ended. */
  readonly abandoned = new Set<number>();

  /**
   * How many series count for a limit. Former and abandoned ones leave memory with the next block, and until then those
   * that replace them need room.
   */
  countFor(limit: number): number {
    return this.size - Math.min(this.#former.count + this.abandoned.size, limit);
  }

  get size(): number {
    return this.#byRef.size;
  }

  newClock(): number {
    return this.#next.clock++;
  }

  newRef(): number {
    return this.#next.ref++;
  }

  create({ clock, report, labels }: Omit<StoredSeries, 'ref'>): SeriesInfo {
    const info = seriesInfo({ ref: this.newRef(), clock, report, labels });
    this.#add(info);
    this.#addLabels(info);
    return info;
  }

  /** Adds stored series. New ones are numbered from `next`. */
  load(stored: readonly StoredSeries[], next: { readonly ref: number; readonly clock: number }): void {
    for (const series of stored) {
      const info = seriesInfo(series);
      this.#add(info);
      // Targets get new clocks when they start, so they don't look for these series.
      if (series.clock === null) this.#addLabels(info);
      else this.#former.count += 1;
    }
    this.#former.end = next.ref;
    this.#next = { ...next };
  }

  /** Makes all writers begin new series, as targets do anyway. @returns the first reference after the former ones */
  separateFormer(): number {
    for (const info of this.all()) if (info.clock === null) this.retire(info);
    return this.#next.ref;
  }

  #add(info: SeriesInfo): void {
    this.#byRef.set(info.ref, info);
    const name = info.labels.__name__ ?? '';
    const sameName = this.#byName.get(name) ?? new MetricSeries();
    this.#byName.set(name, sameName);
    sameName.add(info);
    if (info.clock !== null) this.#join(info.ref, info.clock);
  }

  #addLabels(info: SeriesInfo): void {
    const same = this.#withHash(info.hash);
    info.mayRepeat = same.some(({ labels }) => areSameLabels(labels, info.labels));
    this.#byHash.set(info.hash, same.length === 0 ? info : [...same, info]);
  }

  /** Counts a series without a clock among those of its writer. */
  assign(ref: number, clock: number): void {
    const before = this.#writers.get(ref);
    if (before === clock) return;
    if (typeof before === 'number') this.#leave(ref, before);
    this.#writers.set(ref, clock);
    this.#join(ref, clock);
  }

  /** Whether a series is still there, and was last written by the writer with this clock. */
  isWrittenBy(ref: number, clock: number): boolean {
    return this.#writers.get(ref) === clock;
  }

  get(ref: number): SeriesInfo | undefined {
    return this.#byRef.get(ref);
  }

  find(labels: Labels, clock: number | null): SeriesInfo | undefined {
    return this.#withHash(labelsHash(labels)).find(
      (info) => info.clock === clock && areSameLabels(info.labels, labels),
    );
  }

  all(): Iterable<SeriesInfo> {
    return this.#byRef.values();
  }

  /** The series of a writer, including those without a clock. */
  onClock(clock: number): ReadonlySet<number> {
    return this.#byClock.get(clock) ?? new Set();
  }

  /** Frees the labels of a series for a new one. The old series can still be read. */
  retire(info: SeriesInfo): void {
    const others = this.#withHash(info.hash).filter((other) => other !== info);
    if (others.length === 0) this.#byHash.delete(info.hash);
    else this.#byHash.set(info.hash, others);
    const clock = info.clock ?? this.#writers.get(info.ref);
    if (typeof clock === 'number') this.#leave(info.ref, clock);
    this.#writers.delete(info.ref);
    info.mayRepeat = true;
  }

  /** Removes retired series from memory. */
  delete(refs: readonly number[]): void {
    for (const ref of refs) {
      const info = this.#byRef.get(ref);
      if (info === undefined) continue;
      this.#byRef.delete(ref);
      this.abandoned.delete(ref);
      if (ref < this.#former.end && info.clock !== null) this.#former.count -= 1;
      const name = info.labels.__name__ ?? '';
      const sameName = this.#byName.get(name);
      sameName?.delete(info);
      if (sameName?.size === 0) this.#byName.delete(name);
    }
  }

  /** The series that match a selector. */
  *match(test: SeriesTest): SeriesParts {
    let tested = 0;
    let found: SeriesInfo[] = [];
    for (const name of test.name === null ? [...this.#byName.keys()] : [test.name]) {
      const sameName = this.#byName.get(name);
      if (sameName === undefined || !test.acceptsName(name)) continue;
      const { sets, passed } = yield* sameName.candidates(test.required);
      for (const same of sets)
        for (const info of same) {
          if (test.acceptsLabels(info.labels, passed)) found.push(info);
          if ((tested += 1) % TESTS_BETWEEN_RESTS !== 0) continue;
          yield found;
          found = [];
        }
    }
    if (found.length > 0) yield found;
  }

  /** The series with a label set, except for scraped ones from before this start. */
  sameLabels({ hash, labels }: SeriesInfo): readonly SeriesInfo[] {
    return this.#withHash(hash).filter((info) => areSameLabels(info.labels, labels));
  }

  #withHash(hash: number): readonly SeriesInfo[] {
    const found = this.#byHash.get(hash);
    return found === undefined ? [] : 'ref' in found ? [found] : found;
  }

  #join(ref: number, clock: number): void {
    const sameClock = this.#byClock.get(clock);
    if (sameClock === undefined) this.#byClock.set(clock, new Set([ref]));
    else sameClock.add(ref);
  }

  #leave(ref: number, clock: number): void {
    const sameClock = this.#byClock.get(clock);
    if (sameClock?.delete(ref) === true && sameClock.size === 0) this.#byClock.delete(clock);
  }
}
