import { compareNaturally } from '#lib/model/strings/natural.ts';

import type { Cell } from './reducers.ts';
import type { Labels } from './source.ts';

/** A column: the times or the values of a series, or a label. */
export interface Field {
  /** What it was called at first. */
  readonly name: string;
  /** What it is called now. */
  readonly title: string;
  readonly type: 'time' | 'number' | 'string';
  readonly values: readonly Cell[];
  /** Of the series whose values these are. */
  readonly labels?: Labels;
  /** The query that it came from. */
  readonly ref?: string;
  /** What its metrics are measured in. */
  readonly unit?: string;
}

/** Columns of equal length. Transformations and overrides are written against Grafana's data frames, which these follow. */
export type Frame = readonly Field[];

export const fieldOf = (name: string, type: Field['type'], values: readonly Cell[]): Field => ({
  name,
  title: name,
  type,
  values,
});

export const isNamed = ({ name, title }: Field, wanted: string): boolean =>
  title === wanted || name === wanted;

export const findField = (frame: Frame, name: string): Field | undefined =>
  frame.find(({ title }) => title === name) ?? frame.find((field) => field.name === name);

export const timeField = (frame: Frame): Field | undefined => frame.find(({ type }) => type === 'time');

/** The numbers of all rows. */
export const rowsOf = (frame: Frame): number[] => [...(frame[0]?.values.keys() ?? [])];

/** These rows in this order. A row that doesn't exist is empty. */
export const pickRows = <F extends Field>(frame: readonly F[], rows: readonly number[]): F[] =>
  frame.map((field) => ({ ...field, values: rows.map((row) => field.values[row] ?? null) }));

/** Missing values come last. */
export const sortRows = <F extends Field>(
  frame: readonly F[],
  column: string,
  isDescending: boolean,
): F[] => {
  const values = findField(frame, column)?.values.map((value) => (Number.isNaN(value) ? null : value)) ?? [];
  const compare = (a: Cell = null, b: Cell = null): number => {
    if (a === null || b === null) return Number(a === null) - Number(b === null);
    const order =
      typeof a === 'number' && typeof b === 'number' ? a - b : compareNaturally(String(a), String(b));
    return isDescending ? -order : order;
  };
  return pickRows(
    frame,
    rowsOf(frame).sort((a, b) => compare(values[a], values[b])),
  );
};

/** A cell as a number; NaN if it isn't one. */
export const numberOf = (cell: Cell = null): number =>
  cell === null || cell === '' ? Number.NaN : Number(cell);

/** The same text for the same cells. JSON alone would write NaN, ±Infinity and a missing value alike. */
export const keyOf = (...cells: readonly (Cell | undefined)[]): string =>
  JSON.stringify(cells.map((cell) => (typeof cell === 'number' ? [String(cell)] : cell)));
