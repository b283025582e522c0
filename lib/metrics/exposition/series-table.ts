import { isSameValue } from '#lib/model/series/histogram.ts';
import type { SampleValue } from '#lib/model/series/histogram.ts';
import type { Task } from '#lib/model/task.ts';

import type { AcceptedScrape, SeriesSink } from './cache.ts';
import type { KnownSeries, ReadSample, ReadSamples } from './draft.ts';
import { NO_VALUE } from './text-body.ts';
import type { Lines } from './text-body.ts';
import type { Delta } from './text-delta.ts';

/** Adding this many series or comparing this many samples takes about a millisecond. */
const PIECE_SERIES = 500;
const PIECE_SAMPLES = 10_000;
const DUPLICATE = -2;
/** The reference of every series whose samples are dropped. */
const DROPPED = -1;
/** The reference of a local id that no series has. */
const FREE = -2;

/** The series of one target, with their last values. */
export class SeriesTable implements KnownSeries {
  /** By local id: the series, its value in the last accepted body, and the last full read that contained it. */
  readonly values: SampleValue[] = [];
  readonly #refs: number[] = [];
  readonly #seenIn: number[] = [];
  readonly #free: number[] = [];
  /** Local ids of series whose samples are dropped. They have one each, so that their lines are compared like others. */
  readonly #dropped = new Set<number>();
  readonly #sink: SeriesSink;
  #keys: () => ReadonlyMap<string, number> = () => new Map();
  #reads = 0;

  constructor(sink: SeriesSink) {
    this.#sink = sink;
  }

  /** Local ids by key, as written in the last accepted body. */
  get keys(): ReadonlyMap<string, number> {
    const keys = this.#keys();
    this.#keys = () => keys;
    return keys;
  }

  /** Frees the memory of the keys. @param read finds them again when they are needed, which is seldom */
  forgetKeys(read: () => ReadonlyMap<string, number>): void {
    this.#keys = read;
  }

  readonly isDropped = (local: number): boolean => this.#dropped.has(local);

  /** Applies changed values. The result takes over the columns of the delta. */
  update({ locals, values }: Delta): AcceptedScrape['changed'] {
    let kept = 0;
    for (let i = 0; i < locals.length; i += 1) {
      const local = locals[i] ?? 0;
      const ref = this.#refs[local] ?? DROPPED;
      const value = values[i] ?? 0;
      this.values[local] = value;
      if (ref === DROPPED) continue;
      locals[kept] = ref;
      values[kept++] = value;
    }
    return kept === locals.length
      ? { refs: locals, values }
      : { refs: locals.subarray(0, kept), values: values.subarray(0, kept) };
  }

  /** The reference of a sample in the body that was just accepted; null: it is dropped. */
  refOf({ key, local }: ReadSample): number | null {
    const ref = this.#refs[key === null ? local : (this.keys.get(key) ?? -1)] ?? DROPPED;
    return ref < 0 ? null : ref;
  }

  /** The exemplars of series that aren't dropped, by reference. */
  exemplarsOf(found: Delta['exemplars']): AcceptedScrape['exemplars'] {
    return found.flatMap(({ local, exemplars }) => {
      const ref = this.#refs[local] ?? DROPPED;
      return ref === DROPPED ? [] : [{ ref, exemplars }];
    });
  }

  /**
   * Applies a body that was read completely. Nothing changes before this.
   * @param lines the lines of its samples. Empty if the body isn't compared with the next one
   */
  *accept({ samples, exemplars, found, keys }: ReadSamples, lines: Lines): Task<AcceptedScrape> {
    this.#reads += 1;
    const added = yield* this.#add(found, keys);
    const changed = { refs: [] as number[], values: [] as SampleValue[] };
    const stamped: AcceptedScrape['stamped'][number][] = [];
    const ended = new Set<number>();
    let kept = 0;
    for (const [line, sample] of samples.entries()) {
      if ((line + 1) % PIECE_SAMPLES === 0) yield;
      const local = sample.key === null ? sample.local : (keys.get(sample.key) ?? -1);
      if (this.#dropped.has(local)) {
        lines.local[line] = local;
        this.values[local] = sample.value;
        this.#seenIn[local] = this.#reads;
        continue;
      }
      const seenIn = this.#seenIn[local] ?? 0;
      if (sample.stampMs !== null) {
        stamped.push({ ref: this.#refs[local] ?? 0, atMs: sample.stampMs, value: sample.value });
        ended.add(local);
        lines.local[line] = local;
        kept += 1;
        continue;
      }
      kept += 1; // repeated samples are counted, too, so that this is what the target exposes
      if (seenIn === this.#reads) {
        lines.local[line] = DUPLICATE; // the first one wins
        continue;
      }
      lines.local[line] = local;
      if (seenIn <= 0 || !isSameValue(this.values[local], sample.value)) {
        changed.refs.push(this.#refs[local] ?? 0);
        changed.values.push(sample.value);
        this.values[local] = sample.value;
      }
      this.#seenIn[local] = this.#reads;
    }
    // A sample with its own time ends the plain ones, so the next plain one is a change, even to the same value.
    for (const local of ended) this.#seenIn[local] = -1;
    for (let line = 0; line < lines.count; line += 1)
      if (lines.local[line] === DUPLICATE || (ended.size > 0 && ended.has(lines.local[line] ?? 0)))
        lines.valueAt[line] = NO_VALUE;
    this.#keys = () => keys;
    const shown = Array.from(exemplars, ([index, list]) => {
      const { key = null, local = -1 } = samples[index] ?? {};
      return { local: key === null ? local : (keys.get(key) ?? -1), exemplars: list };
    });
    const exemplarsBySeries = this.exemplarsOf(shown);
    const stale = this.#forgetMissing(new Set(stamped.map(({ ref }) => ref)));
    return {
      ok: true,
      changed,
      stamped,
      exemplars: exemplarsBySeries,
      stale,
      scraped: samples.length,
      kept,
      added,
    };
  }

  /** Registers new series, and returns how many there are. */
  *#add(found: ReadSamples['found'], keys: ReadSamples['keys']): Task<number> {
    if (found.size === 0) return 0;
    const localOfRef = new Map(this.#refs.map((ref, local) => [ref, local]));
    let added = 0;
    let known = 0;
    for (const [key, labels] of found) {
      if ((known += 1) % PIECE_SERIES === 0) yield;
      const ref = labels === null ? DROPPED : this.#sink.add(labels);
      let local = ref === DROPPED ? undefined : localOfRef.get(ref);
      if (local === undefined) {
        local = this.#free.pop() ?? this.#refs.length;
        this.#refs[local] = ref;
        this.values[local] = Number.NaN;
        this.#seenIn[local] = 0;
        if (ref === DROPPED) this.#dropped.add(local);
        else {
          localOfRef.set(ref, local);
          added += 1;
        }
      }
      keys.set(key, local);
    }
    return added;
  }

  /** Forgets series that the last body doesn't contain, and returns those that had a value. */
  #forgetMissing(stamped: ReadonlySet<number>): number[] {
    const stale: number[] = [];
    for (const local of this.#dropped)
      if (this.#seenIn[local] !== this.#reads) {
        this.#dropped.delete(local);
        this.#release(local);
      }
    for (const [local, ref] of this.#refs.entries()) {
      if (ref < 0 || this.#seenIn[local] === this.#reads || stamped.has(ref)) continue;
      if (this.#seenIn[local] !== 0) stale.push(ref);
      this.#release(local);
    }
    return stale;
  }

  #release(local: number): void {
    this.#refs[local] = FREE;
    this.#free.push(local);
  }
}
