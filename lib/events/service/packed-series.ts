import type { Labels } from '#lib/model/series/labels.ts';
import type { SeriesBatch } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';

/**
 * Batches of numbers on their way to another thread. A writer has the same list of label sets nearly every time, so
 * both ends keep a table of these lists, and a batch only has the index of its list.
 */
export interface PackedSeries {
  /** Counts the tables of a sender. An index never changes its meaning within one table. */
  readonly table: number;
  /** The lists that are new in the table, as JSON, and the index of the first one. */
  readonly added: { readonly first: number; readonly json: string };
  /** The timestamp and the list of each batch. */
  readonly instants: Float64Array;
  readonly lists: Uint32Array;
  /** The values of one batch after another. */
  readonly values: Float64Array;
  /** The series that end, by the index of their batch. */
  readonly stale: ReadonlyMap<number, readonly Labels[]>;
}

/** A list that isn't used for this long counts as abandoned. */
const PERIOD_MS = 60_000;

/** So few replaced label sets aren't worth a new table. */
const TOLERATED_SETS = 10_000;

/** Stands for the first label set of a batch without values. */
const NO_LABELS: Labels = {};

interface SentList {
  readonly index: number;
  readonly sets: readonly Labels[];
  /** The start of the last period in which it was used. */
  usedIn: Ms | null;
}

/** The sender's copy of a table. */
class SentLists {
  /** By the first label set of a list. */
  readonly #known = new WeakMap<Labels, SentList>();
  length = 0;
  /** How many label sets it has, and how many of them were used in this period. */
  #held = 0;
  #used = 0;
  /** How many are in lists that their writer has replaced. */
  #replaced = 0;
  #since: Ms | null = null;
  #wasIdle = false;

  /** Whether most of it was replaced, or wasn't used during the last period. */
  get isWasteful(): boolean {
    return this.#wasIdle || this.#replaced > Math.max(TOLERATED_SETS, this.#held / 2);
  }

  /** Finds the list of a batch. A new one is also pushed to `added`. */
  indexOf({ at, values }: SeriesBatch, added: (readonly Labels[])[]): number {
    if (this.#since === null || Math.abs(at - this.#since) >= PERIOD_MS) {
      this.#wasIdle = this.#held > 2 * this.#used;
      [this.#since, this.#used] = [at, 0];
    }
    const first = values[0]?.labels ?? NO_LABELS;
    let list = this.#known.get(first);
    const sets = list?.sets ?? [];
    if (list?.sets.length !== values.length || values.some(({ labels }, i) => labels !== sets[i])) {
      list = { index: this.length, sets: values.map(({ labels }) => labels), usedIn: null };
      this.#known.set(first, list);
      this.length += 1;
      this.#replaced += sets.length;
      this.#held += values.length;
      added.push(list.sets);
    }
    if (list.usedIn !== this.#since) this.#used += values.length;
    list.usedIn = this.#since;
    return list.index;
  }
}

/**
 * Packs batches, for a receiver that has unpacked all earlier ones. It is fastest if a writer uses the same label
 * objects each time.
 */
export const createPacking = () => {
  let sent = new SentLists();
  let table = 0;
  const startOver = (): void => {
    sent = new SentLists();
    table += 1;
  };
  return {
    /** Begins a new table, for a receiver that may have missed something. */
    startOver,
    pack: (batches: readonly SeriesBatch[]): PackedSeries => {
      if (sent.isWasteful) startOver();
      const first = sent.length;
      const added: (readonly Labels[])[] = [];
      const instants = new Float64Array(batches.length);
      const lists = new Uint32Array(batches.length);
      const values = new Float64Array(batches.reduce((sum, batch) => sum + batch.values.length, 0));
      const stale = new Map<number, readonly Labels[]>();
      let next = 0;
      for (const [i, batch] of batches.entries()) {
        instants[i] = batch.at;
        lists[i] = sent.indexOf(batch, added);
        for (const { value } of batch.values) values[next++] = value;
        if (batch.stale.length > 0) stale.set(i, batch.stale);
      }
      const json = JSON.stringify(added);
      return { table, added: { first, json }, instants, lists, values, stale };
    },
  };
};

/** The label sets of a batch, and the references of their series as far as they were found. */
interface ReceivedList {
  readonly sets: readonly Labels[];
  readonly refs: (number | null)[];
}

/**
 * Returns a function that unpacks the batches of one sender. It skips those of a replaced table, which were sent
 * again, and throws if it has missed a part of their table.
 */
export const createUnpacking = (): ((packed: PackedSeries) => [SeriesBatch, ReceivedList['refs']][]) => {
  let current: { readonly table: number; readonly lists: ReceivedList[] } = { table: 0, lists: [] };
  return ({ table, added, instants, lists, values, stale }) => {
    if (table < current.table) return [];
    const known = current.table === table ? current.lists : [];
    if (added.first > known.length) throw new Error('the labels of some series never arrived');
    current = { table, lists: known };
    const all = JSON.parse(added.json) as Labels[][]; // as it was packed
    for (const [i, sets] of all.entries()) known[added.first + i] ??= { sets, refs: [] };
    let next = 0;
    return Array.from(lists, (index, i) => {
      const list = known[index];
      if (list === undefined) throw new RangeError(`there is no list ${index}`);
      const samples = list.sets.map((labels) => ({ labels, value: values[next++] ?? 0 }));
      return [{ at: instants[i] ?? 0, values: samples, stale: stale.get(i) ?? [] }, list.refs];
    });
  };
};
