import { calculateField, groupBy, reduceFrames } from './calculate.ts';
import { join, merge, seriesToRows } from './combine.ts';
import { fieldOf, findField, isNamed, numberOf, pickRows, rowsOf, sortRows } from './frame.ts';
import type { Field, Frame } from './frame.ts';
import { patternOf } from './pattern.ts';
import type { Cell } from './reducers.ts';
import type { OptionsOf, Transformation } from './transformation.ts';
import { Withheld } from './withheld.ts';

const filterFields = (frame: Frame, { include, exclude }: OptionsOf<'filterFieldsByName'>): Frame => {
  /** Null: the list is empty. */
  const isIn = (field: Field, { names = [], pattern = '' }: typeof include = {}): boolean | null =>
    names.length === 0 && pattern === ''
      ? null
      : names.some((name) => isNamed(field, name)) ||
        (pattern !== '' && patternOf(pattern).test(field.title));
  return frame.filter((field) => isIn(field, include) !== false && isIn(field, exclude) !== true);
};

const organize = (frame: Frame, options: OptionsOf<'organize'>): Frame => {
  const listed = (flags: Readonly<Record<string, boolean>> = {}) => ({
    names: Object.keys(flags).filter((name) => flags[name]),
  });
  const indexOf = ({ title }: Field): number => options.indexByName?.[title] ?? Number.MAX_SAFE_INTEGER;
  const titles = new Map(Object.entries(options.renameByName ?? {}));
  return filterFields(frame, {
    include: listed(options.includeByName),
    exclude: listed(options.excludeByName),
  })
    .toSorted((a, b) => indexOf(a) - indexOf(b))
    .map((field) => ({ ...field, title: titles.get(field.title) || field.title }));
};

const labelsToFields = (frame: Frame, { keepLabels, valueLabel = '' }: OptionsOf<'labelsToFields'>): Frame =>
  frame.flatMap(({ labels, ...field }) => {
    if (labels === undefined) return field;
    const kept = Object.entries(labels).filter(
      ([name]) => name !== valueLabel && (keepLabels?.includes(name) ?? true),
    );
    return [
      { ...field, title: labels[valueLabel] ?? field.name },
      ...kept.map(([name, value]) =>
        fieldOf(
          name,
          'string',
          field.values.map(() => value),
        ),
      ),
    ];
  });

const convert = (field: Field, { conversions = [] }: OptionsOf<'convertFieldType'>): Field => {
  const type = conversions.findLast(({ targetField }) => isNamed(field, targetField))?.destinationType;
  if (type === undefined) return field;
  return {
    ...field,
    type,
    values: field.values.map((cell) => {
      if (type === 'string') return cell === null ? null : String(cell);
      return Number.isFinite(numberOf(cell)) ? numberOf(cell) : null;
    }),
  };
};

type Condition = NonNullable<OptionsOf<'filterByValue'>['filters']>[number]['config'];

const meets = (cell: Cell, { id, options: { value = '' } = {} }: Condition): boolean => {
  if (id === 'regex') return cell !== null && new RegExp(String(value)).test(String(cell));
  const [a, b] = [numberOf(cell), numberOf(value)];
  const equal = typeof cell === typeof value ? cell === value : a === b;
  return {
    greater: a > b,
    greaterOrEqual: a >= b,
    lower: a < b,
    lowerOrEqual: a <= b,
    equal,
    notEqual: !equal,
    isNull: cell === null,
    isNotNull: cell !== null,
  }[id];
};

const filterRows = (
  frames: readonly Frame[],
  { filters = [], type, match }: OptionsOf<'filterByValue'>,
): Frame[] => {
  const lost = filters.find(({ fieldName }) => findField(frames.flat(), fieldName) === undefined);
  if (lost !== undefined) throw new Withheld('field', lost.fieldName);
  return frames.map((frame) => {
    const tests = filters.flatMap(({ fieldName, config }) => {
      const field = findField(frame, fieldName);
      return field === undefined ? [] : (row: number): boolean => meets(field.values[row] ?? null, config);
    });
    const matches = (row: number): boolean =>
      match === 'all' ? tests.every((test) => test(row)) : tests.some((test) => test(row));
    return tests.length === 0
      ? frame
      : pickRows(
          frame,
          rowsOf(frame).filter((row) => matches(row) !== (type === 'exclude')),
        );
  });
};

const apply = (frames: readonly Frame[], { id, options }: Transformation): readonly Frame[] => {
  const eachField = (change: (field: Field) => Field): Frame[] => frames.map((frame) => frame.map(change));
  switch (id) {
    case 'merge':
      return [merge(frames)];
    case 'joinByField':
      return [join(frames, options)];
    case 'seriesToRows':
      return frames.flat().some(({ type }) => type === 'string') ? frames : [seriesToRows(frames)];
    case 'reduce':
      return reduceFrames(frames, options);
    case 'calculateField':
      return calculateField(frames, options);
    case 'filterByValue':
      return filterRows(frames, options);
    case 'groupBy':
      return frames.map((frame) => groupBy(frame, options));
    case 'organize':
      return frames.map((frame) => organize(frame, options));
    case 'filterFieldsByName':
      return frames.map((frame) => filterFields(frame, options));
    case 'labelsToFields':
      return frames.map((frame) => labelsToFields(frame, options));
    case 'filterByRefId':
      return frames.filter(([field]) => patternOf(options.include || '.*').test(field?.ref ?? ''));
    case 'convertFieldType':
      return eachField((field) => convert(field, options));
    case 'renameByRegex':
      return eachField((field) => ({
        ...field,
        title: field.title.replace(patternOf(options.regex ?? '(.*)'), options.renamePattern ?? '$1'),
      }));
    case 'sortBy':
      return frames.map((frame) =>
        sortRows(frame, options.sort?.[0]?.field ?? '', options.sort?.[0]?.desc ?? false),
      );
    case 'limit': {
      const count = Number(options.limitField ?? 10);
      return frames.map((frame) =>
        pickRows(frame, count < 0 ? rowsOf(frame).slice(count) : rowsOf(frame).slice(0, count)),
      );
    }
  }
};

/**
 * Applies transformations in their order. Frames that become empty are dropped.
 * @throws Withheld if one needs a column that isn't there
 */
export const transform = (frames: readonly Frame[], steps: readonly Transformation[]): readonly Frame[] =>
  steps.reduce(
    (before, step) =>
      before.length === 0 ? before : apply(before, step).filter((frame) => rowsOf(frame).length > 0),
    frames,
  );
