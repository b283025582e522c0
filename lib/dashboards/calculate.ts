import { join } from './combine.ts';
import { fieldOf, findField, isNamed, keyOf, numberOf, pickRows, rowsOf } from './frame.ts';
import type { Field, Frame } from './frame.ts';
import { reduce } from './reducers.ts';
import type { Cell, Reducer } from './reducers.ts';
import type { OptionsOf } from './transformation.ts';
import { Withheld } from './withheld.ts';

/** Grafana's names of calculated columns, by which later steps refer to them. */
export const REDUCER_TITLES: Readonly<Record<Reducer, string>> = {
  lastNotNull: 'Last *',
  last: 'Last',
  firstNotNull: 'First *',
  first: 'First',
  mean: 'Mean',
  median: 'Median',
  min: 'Min',
  max: 'Max',
  sum: 'Total',
  count: 'Count',
  distinctCount: 'Distinct count',
  range: 'Range',
  diff: 'Difference',
  delta: 'Delta',
};

const calculated = (name: string, values: readonly Cell[]): Field =>
  fieldOf(name, values.some((value) => typeof value === 'string') ? 'string' : 'number', values);

/** One row for each series, or each frame as one row. */
export const reduceFrames = (
  frames: readonly Frame[],
  { reducers = [], mode, labelsToFields }: OptionsOf<'reduce'>,
): readonly Frame[] => {
  if (reducers.length === 0) return frames;
  const timeless = frames.map((frame) => frame.filter(({ type }) => type !== 'time'));
  if (mode === 'reduceFields')
    return timeless.map((frame) =>
      frame.flatMap((field) =>
        reducers.map((reducer) => ({
          ...field,
          ...calculated(reducers.length > 1 ? `${field.title} ${REDUCER_TITLES[reducer]}` : field.title, [
            reduce(field.values, reducer),
          ]),
        })),
      ),
    );
  const fields = timeless.flat();
  const names =
    labelsToFields === true ? new Set(fields.flatMap(({ labels = {} }) => Object.keys(labels))) : [];
  return [
    [
      fieldOf(
        'Field',
        'string',
        fields.map(({ title }) => title),
      ),
      ...[...names].map((name) =>
        fieldOf(
          name,
          'string',
          fields.map(({ labels }) => labels?.[name] ?? null),
        ),
      ),
      ...reducers.map((reducer) =>
        calculated(
          REDUCER_TITLES[reducer],
          fields.map(({ values }) => reduce(values, reducer)),
        ),
      ),
    ],
  ];
};

/** One row for the rows that agree in some columns. */
export const groupBy = (frame: Frame, { fields = {} }: OptionsOf<'groupBy'>): Frame => {
  if (!Object.values(fields).some(({ operation }) => operation === 'groupby')) return frame;
  const withOperation = (operation: string): Frame =>
    frame.filter(({ title }) => fields[title]?.operation === operation);
  const keys = withOperation('groupby');
  if (keys.length === 0) return [];
  const groups = [
    ...Map.groupBy(rowsOf(frame), (row) => keyOf(...keys.map(({ values }) => values[row]))).values(),
  ];
  return [
    ...pickRows(
      keys,
      groups.map(([row = 0]) => row),
    ),
    ...withOperation('aggregate').flatMap(({ title, values, ref = '' }) =>
      (fields[title]?.aggregations ?? []).map((reducer) => ({
        ...calculated(
          `${title} (${reducer})`,
          groups.map((rows) =>
            reduce(
              rows.map((row) => values[row] ?? null),
              reducer,
            ),
          ),
        ),
        ref,
      })),
    ),
  ];
};

type Calculation = OptionsOf<'calculateField'>;

const binaryField = (
  frame: Frame,
  { left = '', operator = '+', right = '' }: Calculation['binary'] = {},
): Field => {
  const names = [left, right].map((side) =>
    typeof side === 'string' ? side : (side.matcher?.options ?? side.fixed ?? ''),
  );
  const sides = names.map((name) => {
    const field = findField(frame, name);
    if (field === undefined && Number.isNaN(numberOf(name))) throw new Withheld('field', name);
    return (row: number): Cell => (field === undefined ? name : (field.values[row] ?? null));
  });
  const values = rowsOf(frame).map((row) => {
    const cells = sides.map((side) => side(row));
    const [a = 0, b = 0] = cells.map((cell) => numberOf(cell));
    return cells.includes(null) ? null : { '+': a + b, '-': a - b, '*': a * b, '/': a / b }[operator];
  });
  return calculated(names.join(` ${operator} `), values);
};

const rowField = (frame: Frame, { reducer = 'sum', include = [] }: Calculation['reduce'] = {}): Field => {
  const fields = frame.filter((field) =>
    include.length === 0 ? field.type === 'number' : include.some((name) => isNamed(field, name)),
  );
  return calculated(
    REDUCER_TITLES[reducer],
    rowsOf(frame).map((row) =>
      reduce(
        fields.map(({ values }) => values[row] ?? null),
        reducer,
      ),
    ),
  );
};

/**
 * Adds a column that is calculated from others. Series are joined by time first.
 * @throws Withheld if an operand is missing
 */
export const calculateField = (frames: readonly Frame[], options: Calculation): Frame[] => {
  const areSeries = frames.every(
    (frame) => frame[0]?.type === 'time' && frame.every(({ type }) => type !== 'string'),
  );
  return (areSeries ? [join(frames)] : frames).map((frame) => {
    const { name, values } =
      options.mode === 'binary' ? binaryField(frame, options.binary) : rowField(frame, options.reduce);
    return [
      ...frame.filter(({ type }) => options.replaceFields !== true || type === 'time'),
      calculated(options.alias || name, values),
    ];
  });
};
