import type { Ms } from '#lib/model/time.ts';
import type { MatrixSeriesDto } from '#lib/query/api/schema.ts';

/** How many observations had which values, over time. */
export interface HeatMap {
  /** The bounds of the rows, ascending. The first and the last may be infinite. */
  readonly edges: readonly number[];
  /** The counts of each row at each time, ascending. */
  readonly columns: readonly { readonly at: Ms; readonly counts: readonly number[] }[];
}

interface Cell {
  readonly at: Ms;
  readonly lower: number;
  readonly upper: number;
  readonly count: number;
}

const numberOf = (text: string): number => Number(text.replace('Inf', 'Infinity'));

const nativeCells = ({ histograms = [] }: MatrixSeriesDto): Cell[] =>
  histograms.flatMap(([seconds, { buckets = [] }]) =>
    buckets.map(([, lower, upper, count]) => ({
      at: seconds * 1000,
      lower: numberOf(lower),
      upper: numberOf(upper),
      count: numberOf(count),
    })),
  );

/** The buckets of classic histograms, which count all observations up to their bound `le`. */
const classicCells = (result: readonly MatrixSeriesDto[]): Cell[] => {
  const totals = new Map<Ms, Map<number, number>>();
  for (const { metric, values = [] } of result) {
    const bound = numberOf(metric['le'] ?? 'none');
    if (Number.isNaN(bound)) continue;
    for (const [seconds, text] of values) {
      const at = seconds * 1000;
      const column = totals.get(at) ?? new Map<number, number>();
      column.set(bound, (column.get(bound) ?? 0) + numberOf(text));
      totals.set(at, column);
    }
  }
  return [...totals].flatMap(([at, column]) =>
    [...column]
      .sort(([a], [b]) => a - b)
      .map(([upper, total], i, all) => {
        const [lower, before] = all[i - 1] ?? [upper > 0 ? 0 : Number.NEGATIVE_INFINITY, 0];
        return { at, lower, upper, count: total - before };
      }),
  );
};

/**
 * The histograms in the `result` of a range query, added together: native ones, or classic buckets by `le`. Counts of
 * a bucket that spans several rows, because others are narrower, are split evenly. Null if there are no histograms.
 */
export const heatMapOf = (result: readonly MatrixSeriesDto[]): HeatMap | null => {
  const cells = [...result.flatMap(nativeCells), ...classicCells(result)].filter(
    ({ lower, upper }) => lower < upper,
  );
  if (cells.length === 0) return null;
  const edges = [...new Set(cells.flatMap(({ lower, upper }) => [lower, upper]))].sort((a, b) => a - b);
  const rowOf = new Map(edges.map((edge, i) => [edge, i]));
  const columns = new Map<Ms, number[]>();
  for (const { at, lower, upper, count } of cells) {
    const counts = columns.get(at) ?? edges.slice(1).map(() => 0);
    columns.set(at, counts);
    const [first = 0, end = 0] = [rowOf.get(lower), rowOf.get(upper)];
    if (count > 0)
      for (let row = first; row < end; row += 1) counts[row] = (counts[row] ?? 0) + count / (end - first);
  }
  return {
    edges,
    columns: [...columns].sort(([a], [b]) => a - b).map(([at, counts]) => ({ at, counts })),
  };
};
