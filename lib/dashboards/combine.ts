import { fieldOf, findField, keyOf, pickRows, rowsOf, sortRows, timeField } from './frame.ts';
import type { Frame } from './frame.ts';
import type { Cell } from './reducers.ts';
import type { OptionsOf } from './transformation.ts';
import { Withheld } from './withheld.ts';

/** Rows with equal keys multiply in a join. */
const MAX_JOINED = 100_000;

/** One frame of all. Rows become one if they agree in all columns that both have. */
export const merge = (frames: readonly Frame[]): Frame => {
  if (frames.length === 1) return frames.flat();
  const columns = Map.groupBy(frames.flat(), ({ title }) => title);
  const shared = [...columns].filter(([, fields]) => fields.length === frames.length).map(([title]) => title);
  const byKey = new Map<string, Map<string, Cell>[]>();
  const rows: Map<string, Cell>[] = [];
  for (const frame of frames) {
    const added: [string, Map<string, Cell>][] = [];
    for (const i of rowsOf(frame)) {
      const row = new Map(frame.map(({ title, values }) => [title, values[i] ?? null]));
      const key = keyOf(...shared.map((title) => row.get(title)));
      const fitting = (byKey.get(key) ?? []).filter((other) =>
        [...row].every(([title, cell]) => keyOf(other.get(title) ?? cell) === keyOf(cell)),
      );
      for (const other of fitting) for (const [title, cell] of row) other.set(title, cell);
      if (fitting.length === 0) added.push([key, row]);
    }
    for (const [key, row] of added) {
      byKey.set(key, [...(byKey.get(key) ?? []), row]);
      rows.push(row);
    }
  }
  return [...columns].flatMap(([title, [field]]) =>
    field === undefined ? [] : { ...field, values: rows.map((row) => row.get(title) ?? null) },
  );
};

/** Columns of the same name become `job 1`, `job 2`. */
const numbered = (frame: Frame): Frame => {
  const groups = Map.groupBy(frame, ({ title }) => title);
  return frame.map((field) => {
    const same = groups.get(field.title) ?? [];
    return same.length > 1 ? { ...field, title: `${field.title} ${same.indexOf(field) + 1}` } : field;
  });
};

/**
 * The frames side by side, matched by a column or by time. Those without that column are left out, as in Grafana.
 * @throws Withheld if none has it
 */
export const join = (frames: readonly Frame[], { byField, mode }: OptionsOf<'joinByField'> = {}): Frame => {
  if (frames.length <= 1) return frames.flat();
  const sides = frames.flatMap((frame) => {
    const key = byField === undefined ? timeField(frame) : findField(frame, byField);
    if (key === undefined) return [];
    return {
      key,
      rest: frame.filter((field) => field !== key),
      rows: Map.groupBy(rowsOf(frame), (row) => key.values[row] ?? null),
    };
  });
  const [first] = sides;
  if (first === undefined) throw new Withheld('field', byField ?? 'Time');
  const joined: { key: Cell; rows: number[] }[] = [];
  for (const key of new Set(sides.flatMap(({ rows }) => [...rows.keys()]))) {
    const found = sides.map(({ rows }) => rows.get(key) ?? (mode === 'inner' ? [] : [-1]));
    // The plain outer join has one row for a key: the newest.
    if ((mode ?? 'outer') === 'outer') joined.push({ key, rows: found.map((rows) => rows.at(-1) ?? -1) });
    else if (joined.length + found.reduce((count, rows) => count * (rows.length || 1), 1) > MAX_JOINED)
      throw new Withheld('truncated', String(MAX_JOINED));
    else
      for (const rows of found.reduce<number[][]>(
        (all, next) => all.flatMap((before) => next.map((row) => [...before, row])),
        [[]],
      ))
        joined.push({ key, rows });
  }
  const others = sides.flatMap(({ rest }, i) =>
    pickRows(
      rest,
      joined.map(({ rows }) => rows[i] ?? -1),
    ),
  );
  return sortRows(
    numbered([{ ...first.key, values: joined.map(({ key }) => key) }, ...others]),
    first.key.title,
    false,
  );
};

/** A row for each point of each series, the newest first. */
export const seriesToRows = (frames: readonly Frame[]): Frame => {
  const rows = frames.flatMap((frame) =>
    frame
      .filter(({ type }) => type === 'number')
      .flatMap(({ title, values }) =>
        values.map((value, i) => ({ at: timeField(frame)?.values[i] ?? null, title, value })),
      ),
  );
  const frame = [
    fieldOf(
      'Time',
      'time',
      rows.map(({ at }) => at),
    ),
    fieldOf(
      'Metric',
      'string',
      rows.map(({ title }) => title),
    ),
    fieldOf(
      'Value',
      'number',
      rows.map(({ value }) => value),
    ),
  ];
  return sortRows(frame, 'Time', true);
};
