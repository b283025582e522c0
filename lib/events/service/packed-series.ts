import type { Labels } from '#lib/model/labels.ts';
import type { SeriesBatch } from '#lib/model/sample.ts';
import type { Ms } from '#lib/model/time.ts';

/**
 * A batch of numbers on its way to another thread. Copying one text is many times as fast as copying its label sets,
 * and the receiver recognizes it.
 */
export interface PackedBatch {
  readonly at: Ms;
  /** The label sets of the values, as JSON. */
  readonly labels: string;
  readonly values: readonly number[];
  readonly stale: readonly Labels[];
}

/** Returns a function that packs batches. It is fastest if a writer uses the same label objects each time. */
export const createPacking = (): ((batch: SeriesBatch) => PackedBatch) => {
  /** By the first label set of a batch. */
  const known = new WeakMap<Labels, { readonly sets: readonly Labels[]; readonly text: string }>();
  const textOf = (values: SeriesBatch['values']): string => {
    const first = values[0]?.labels;
    if (first === undefined) return '[]';
    const before = known.get(first);
    if (before?.sets.length === values.length && values.every(({ labels }, i) => labels === before.sets[i]))
      return before.text;
    const sets = values.map(({ labels }) => labels);
    const text = JSON.stringify(sets);
    known.set(first, { sets, text });
    return text;
  };
  return ({ at, values, stale }) => ({
    at,
    labels: textOf(values),
    values: values.map(({ value }) => value),
    stale,
  });
};

/** The label sets of a batch, and the references of their series as far as they were found. */
interface KnownLabels {
  readonly sets: readonly Labels[];
  readonly refs: (number | null)[];
}

/** Label sets that didn't arrive for at least this long may be forgotten. */
const KEEP_MS = 60_000;

/** Returns a function that unpacks batches. */
export const createUnpacking = (): ((packed: PackedBatch) => [SeriesBatch, KnownLabels['refs']]) => {
  let recent = new Map<string, KnownLabels>();
  let older = new Map<string, KnownLabels>();
  let since: Ms = 0;
  return ({ at, labels: text, values, stale }) => {
    if (Math.abs(at - since) >= KEEP_MS) [older, recent, since] = [recent, new Map(), at];
    let known = recent.get(text);
    if (known === undefined) {
      known = older.get(text) ?? { sets: JSON.parse(text) as Labels[], refs: [] }; // as it was packed
      recent.set(text, known);
    }
    const batch = { at, values: known.sets.map((labels, i) => ({ labels, value: values[i] ?? 0 })), stale };
    return [batch, known.refs];
  };
};
