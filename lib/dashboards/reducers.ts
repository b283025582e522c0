/** A value of a series, or a cell of a table. Null: there is none. */
export type Cell = number | string | null;

/** Ways to make one value of many, with Grafana's names. */
export const REDUCERS = [
  'lastNotNull',
  'last',
  'firstNotNull',
  'first',
  'mean',
  'median',
  'min',
  'max',
  'sum',
  'count',
  'distinctCount',
  'range',
  'diff',
  'delta',
] as const;
export type Reducer = (typeof REDUCERS)[number];

export const isLast = (reducer: string): boolean => reducer === 'last' || reducer === 'lastNotNull';

export const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
const min = (numbers: readonly number[]): number => numbers.reduce((a, b) => Math.min(a, b));
const max = (numbers: readonly number[]): number => numbers.reduce((a, b) => Math.max(a, b));

const OF_NUMBERS = {
  sum,
  min,
  max,
  mean: (all) => sum(all) / all.length,
  median: (all) => {
    const middle = all
      .toSorted((a, b) => a - b)
      .slice(Math.ceil(all.length / 2) - 1, Math.floor(all.length / 2) + 1);
    return sum(middle) / middle.length;
  },
  range: (all) => max(all) - min(all),
  diff: (all) => (all.at(-1) ?? 0) - (all[0] ?? 0),
  // The growth of a counter, which starts at zero after a reset.
  delta: (all) =>
    sum(
      all.map((value, i) => {
        const before = all[i - 1] ?? value;
        return value < before ? value : value - before;
      }),
    ),
} satisfies Record<string, (all: readonly number[]) => number>;

/** One value for all. Calculations skip NaN and missing values, and give null if nothing is left. Counts include NaN. */
export const reduce = (cells: readonly Cell[], reducer: Reducer): Cell => {
  const given = cells.filter((cell) => cell !== null);
  const present = given.filter((cell) => !Number.isNaN(cell));
  switch (reducer) {
    case 'last':
      return cells.at(-1) ?? null;
    case 'first':
      return cells[0] ?? null;
    case 'lastNotNull':
      return present.at(-1) ?? null;
    case 'firstNotNull':
      return present[0] ?? null;
    case 'count':
      return given.length;
    case 'distinctCount':
      return new Set(given).size;
    default: {
      const numbers = present.filter((cell) => typeof cell === 'number');
      return numbers.length === 0 ? null : OF_NUMBERS[reducer](numbers);
    }
  }
};
