import type { Exemplar } from '#lib/model/series/exemplar.ts';
import { labelOf, labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { matcherTest } from '#lib/model/series/matcher.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import type { Ms } from '#lib/model/time.ts';

/** An exemplar with its time. */
interface TimedExemplar extends Exemplar {
  readonly at: Ms;
  /** False if it got the time of its sample. */
  readonly hasOwnTime: boolean;
}

/** An exemplar with the labels of its series, as it is stored. */
export interface StoredExemplar extends TimedExemplar {
  readonly series: Labels;
}

/** The exemplars of a series, oldest first. */
export interface SeriesExemplars {
  readonly labels: Labels;
  readonly exemplars: readonly TimedExemplar[];
}

/** By OpenMetrics, for names and values together. */
const MAX_CHARACTERS = 128;

const lengthOf = (labels: Labels): number =>
  Object.entries(labels).reduce((sum, [name, value]) => sum + [...name].length + [...value].length, 0);

/** Whether an exemplar is the one before, exposed again. */
const isRepeated = (exemplar: TimedExemplar, newest: TimedExemplar): boolean =>
  exemplar.value === newest.value &&
  (exemplar.at === newest.at || !(exemplar.hasOwnTime || newest.hasOwnTime)) &&
  labelsKey(exemplar.labels) === labelsKey(newest.labels);

/** By time, then value, then labels: several buckets may have an exemplar of the same time. */
const compare = (a: TimedExemplar, b: TimedExemplar): number => {
  if (a.at !== b.at) return a.at - b.at;
  if (a.value !== b.value) return a.value - b.value;
  const [left, right] = [labelsKey(a.labels), labelsKey(b.labels)];
  return left < right ? -1 : left > right ? 1 : 0;
};

/** The newest exemplars of all series, in memory. */
export class ExemplarStore {
  readonly #most: () => number;
  readonly #bySeries = new Map<string, { readonly labels: Labels; readonly exemplars: TimedExemplar[] }>();
  /** In the order in which they were added, with the key of each one's series. */
  #order: (StoredExemplar & { readonly key: string })[] = [];
  #oldest = 0;
  /** How many were added before the first one in `#order`. */
  #before = 0;
  #unrecorded: StoredExemplar[] = [];

  /** @param most how many to keep; 0: none */
  constructor(most: () => number) {
    this.#most = most;
  }

  /** How many were added so far. */
  get added(): number {
    return this.#before + this.#order.length;
  }

  get most(): number {
    return Math.max(0, this.#most());
  }

  /**
   * Adds the exemplars of a sample. Repeated, older and too long ones are left out.
   * @param sampleAt the time of those that have none
   * @returns how many were added
   */
  add(series: Labels, exemplars: readonly Exemplar[], sampleAt: Ms): number {
    const timed = exemplars.map((each) => ({
      ...each,
      at: each.at ?? sampleAt,
      hasOwnTime: each.at !== null,
    }));
    let added = 0;
    for (const exemplar of timed.sort(compare))
      if (this.restore({ ...exemplar, series })) {
        this.#unrecorded.push({ ...exemplar, series });
        added += 1;
      }
    if (this.#unrecorded.length > this.most) this.#unrecorded = this.#unrecorded.slice(-this.most);
    return added;
  }

  /** Adds an exemplar that is on disk. @returns whether it is new */
  restore(stored: StoredExemplar): boolean {
    const { series, ...exemplar } = stored;
    const { most } = this;
    if (most === 0 || lengthOf(exemplar.labels) > MAX_CHARACTERS) return false;
    const key = labelsKey(series);
    const known = this.#bySeries.get(key) ?? { labels: series, exemplars: [] };
    const newest = known.exemplars.at(-1);
    if (newest !== undefined && (isRepeated(exemplar, newest) || compare(exemplar, newest) <= 0))
      return false;
    known.exemplars.push(exemplar);
    this.#bySeries.set(key, known);
    this.#order.push({ ...stored, key });
    while (this.#order.length - this.#oldest > most) this.#forgetOldest();
    return true;
  }

  /** The exemplars that aren't on disk yet. */
  take(): readonly StoredExemplar[] {
    const taken = this.#unrecorded;
    this.#unrecorded = [];
    return taken;
  }

  /** Those that were added after the first `from` and within the first `to`, as far as they are still known. */
  between(from: number, to: number): readonly StoredExemplar[] {
    return this.#order.slice(Math.max(this.#oldest, from - this.#before), Math.max(0, to - this.#before));
  }

  /** The exemplars in `[from, to]` of all series that match any of the selectors, in the order of their labels. */
  select(selectors: readonly (readonly Matcher[])[], from: Ms, to: Ms): SeriesExemplars[] {
    const tests = selectors.map((matchers) =>
      matchers.map((matcher) => ({ name: matcher.name, accepts: matcherTest(matcher) })),
    );
    return [...this.#bySeries]
      .filter(([, { labels }]) =>
        tests.some((all) => all.every(({ name, accepts }) => accepts(labelOf(labels, name)))),
      )
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .flatMap(([, { labels, exemplars }]) => {
        const inRange = exemplars.filter(({ at }) => at >= from && at <= to);
        return inRange.length === 0 ? [] : [{ labels, exemplars: inRange }];
      });
  }

  #forgetOldest(): void {
    const key = this.#order[this.#oldest]?.key ?? '';
    this.#oldest += 1;
    const series = this.#bySeries.get(key);
    series?.exemplars.shift();
    if (series?.exemplars.length === 0) this.#bySeries.delete(key);
    if (this.#oldest * 2 < this.#order.length) return;
    this.#before += this.#oldest;
    this.#order = this.#order.slice(this.#oldest);
    this.#oldest = 0;
  }
}
