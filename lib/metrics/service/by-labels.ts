import { areSameLabels } from '../tsdb/labels-hash.ts';
import type { SeriesInfo } from '../tsdb/series-index.ts';

const SERIES_BETWEEN_YIELDS = 500;

/** Series by their labels. A label set has several if its target was added again, as after a restart. */
export interface LabelSets {
  /** A series of each label set, in the given order. */
  readonly firsts: readonly SeriesInfo[];
  /** All series of those that have several, oldest first, by their index in `firsts`. */
  readonly repeated: ReadonlyMap<number, readonly SeriesInfo[]>;
}

/** Uses a hash table with open addressing, because filling a `Map` takes as long as reading the samples. */
function* joined(all: SeriesInfo[]): Generator<null, LabelSets> {
  /** The first series of each label set are moved to the front. */
  let count = 0;
  const repeated = new Map<number, SeriesInfo[]>();
  const mask = 2 ** (33 - Math.clz32(all.length)) - 1;
  /** One more than the index of such a series; 0: free. */
  const slots = new Int32Array(mask + 1);
  const add = (info: SeriesInfo): void => {
    let slot = info.hash & mask;
    for (; slots[slot] !== 0; slot = (slot + 1) & mask) {
      const index = (slots[slot] ?? 0) - 1;
      const first = all[index];
      if (first?.hash !== info.hash || !areSameLabels(first.labels, info.labels)) continue;
      const same = repeated.get(index) ?? [first];
      const before = same.findLastIndex(({ ref }) => ref <= info.ref);
      // A series that has just ended is both in memory and on disk.
      if (same[before]?.ref !== info.ref) repeated.set(index, same.toSpliced(before + 1, 0, info));
      return;
    }
    all[count] = info;
    slots[slot] = count += 1;
  };
  for (let i = 0; i < all.length; i += SERIES_BETWEEN_YIELDS) {
    all.slice(i, i + SERIES_BETWEEN_YIELDS).forEach(add);
    yield null;
  }
  all.length = count;
  return { firsts: all, repeated };
}

/** Yields where the caller may pause. */
export function* byLabels(parts: Iterable<readonly SeriesInfo[]>): Generator<null, LabelSets> {
  const all: SeriesInfo[] = [];
  let mayRepeat = false;
  for (const part of parts) {
    for (const info of part) {
      all.push(info);
      mayRepeat ||= info.mayRepeat;
    }
    yield null;
  }
  return mayRepeat ? yield* joined(all) : { firsts: all, repeated: new Map() };
}
