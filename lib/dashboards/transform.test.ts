import assert from 'node:assert/strict';
import { test } from 'node:test';

import { fieldOf } from './frame.ts';
import type { Frame } from './frame.ts';
import type { Cell } from './reducers.ts';
import { transform } from './transform.ts';
import type { Transformation } from './transformation.ts';

type Columns = Readonly<Record<string, readonly Cell[]>>;

const table = (columns: Columns): Frame =>
  Object.entries(columns).map(([name, values]) =>
    fieldOf(name, typeof values[0] === 'string' ? 'string' : 'number', values),
  );
const series = (host: string, times: number[], values: number[]): Frame =>
  [
    fieldOf('Time', 'time', times),
    { ...fieldOf('Value', 'number', values), title: host, labels: { host, zone: 'z' } },
  ].map((field) => ({ ...field, ref: host.toUpperCase() }));

const SERIES = [series('a', [1, 2], [10, 30]), series('b', [2, 3], [5, 7])];
const DISKS = [table({ host: ['a', 'a', 'b'], used: [9, 10, 2] })];
const WITH_CORES = [...DISKS, table({ host: ['a', 'c'], cores: [4, 8] })];

/** Compares the order of the columns, too. */
const check = (frames: readonly Frame[], step: Transformation, ...wanted: Columns[]): void =>
  assert.deepEqual(
    transform(frames, [step]).map((frame) => frame.map(({ title, values }) => [title, values])),
    wanted.map((columns) => Object.entries(columns)),
  );

test('combined frames have gaps, not zeros', () => {
  const all = { host: ['a', 'a', 'b', 'c'], used: [9, 10, 2, null], cores: [4, 4, null, 8] };
  check(WITH_CORES, { id: 'merge', options: {} }, all);
  check(WITH_CORES, { id: 'joinByField', options: { byField: 'host', mode: 'outerTabular' } }, all);
  check(SERIES, { id: 'joinByField', options: {} }, { Time: [1, 2, 3], a: [10, 30, null], b: [null, 5, 7] });
  check(SERIES, { id: 'joinByField', options: { mode: 'inner' } }, { Time: [2], a: [30], b: [5] });
});

test('series become rows, and labels become columns', () => {
  check(
    SERIES,
    { id: 'seriesToRows', options: {} },
    { Time: [3, 2, 2, 1], Metric: ['b', 'a', 'b', 'a'], Value: [7, 30, 5, 10] },
  );
  check(
    SERIES.slice(1),
    { id: 'labelsToFields', options: { valueLabel: 'zone' } },
    { Time: [2, 3], z: [5, 7], host: ['b', 'b'] },
  );
});

test('series and groups are reduced', () => {
  check(
    SERIES,
    { id: 'reduce', options: { reducers: ['mean', 'max'] } },
    { Field: ['a', 'b'], Mean: [20, 6], Max: [30, 7] },
  );
  check(
    SERIES,
    { id: 'reduce', options: { reducers: ['sum'], mode: 'reduceFields' } },
    { a: [40] },
    { b: [12] },
  );
  check(
    DISKS,
    {
      id: 'groupBy',
      options: {
        fields: { host: { operation: 'groupby' }, used: { operation: 'aggregate', aggregations: ['sum'] } },
      },
    },
    { host: ['a', 'b'], 'used (sum)': [19, 2] },
  );
});

test('calculations match series by time', () => {
  check(
    SERIES,
    { id: 'calculateField', options: { replaceFields: true } },
    { Time: [1, 2, 3], Total: [10, 35, 7] },
  );
  check(
    SERIES,
    {
      id: 'calculateField',
      options: { mode: 'binary', binary: { left: 'a', operator: '-', right: 'b' }, replaceFields: true },
    },
    { Time: [1, 2, 3], 'a - b': [null, 25, null] },
  );
});

test('columns are chosen, ordered, renamed and converted', () => {
  const [host, used] = [
    ['a', 'a', 'b'],
    [9, 10, 2],
  ];
  check(DISKS, { id: 'filterFieldsByName', options: { include: { pattern: 'u.*' } } }, { used });
  check(
    DISKS,
    { id: 'organize', options: { indexByName: { used: 0 }, renameByName: { used: 'GB' } } },
    { GB: used, host },
  );
  check(
    DISKS,
    { id: 'renameByRegex', options: { regex: '(.*)d', renamePattern: '$1' } },
    { host, use: used },
  );
  check(
    [table({ port: ['80'] })],
    {
      id: 'convertFieldType',
      options: { conversions: [{ targetField: 'port', destinationType: 'number' }] },
    },
    { port: [80] },
  );
  check(SERIES, { id: 'filterByRefId', options: { include: 'B' } }, { Time: [2, 3], b: [5, 7] });
});

test('rows are filtered, sorted and limited', () => {
  const filters = [
    { fieldName: 'host', config: { id: 'regex', options: { value: '^a' } } } as const,
    { fieldName: 'used', config: { id: 'greater', options: { value: '9' } } } as const,
  ];
  check(DISKS, { id: 'filterByValue', options: { filters, match: 'all' } }, { host: ['a'], used: [10] });
  check(DISKS, { id: 'filterByValue', options: { filters, type: 'exclude' } }, { host: ['b'], used: [2] });
  check(
    DISKS,
    { id: 'sortBy', options: { sort: [{ field: 'used' }] } },
    { host: ['b', 'a', 'a'], used: [2, 9, 10] },
  );
  check(DISKS, { id: 'limit', options: { limitField: '1' } }, { host: ['a'], used: [9] });
  check(DISKS, { id: 'limit', options: { limitField: -1 } }, { host: ['b'], used: [2] });
});

test('a step that needs a missing column withholds the numbers', () => {
  const steps: Transformation[] = [
    { id: 'joinByField', options: { byField: 'gone' } },
    { id: 'calculateField', options: { mode: 'binary', binary: { left: 'gone', right: '2' } } },
    { id: 'filterByValue', options: { filters: [{ fieldName: 'gone', config: { id: 'isNull' } }] } },
  ];
  for (const step of steps)
    assert.throws(() => transform(WITH_CORES, [step]), { reason: 'field', detail: 'gone' });
});

test('NaN and infinite values neither split rows nor join them', () => {
  check(
    [table({ host: ['a', 'b'], up: [1, NaN] }), table({ host: ['a', 'b'], lag: [NaN, Infinity] })],
    { id: 'merge', options: {} },
    { host: ['a', 'b'], up: [1, NaN], lag: [NaN, Infinity] },
  );
  const le = [NaN, Infinity, -Infinity, null];
  const sides = [table({ le, a: [1, 2, 3, 4] }), table({ le: le.toReversed(), b: [8, 7, 6, 5] })];
  check(sides, { id: 'merge', options: {} }, { le, a: [1, 2, 3, 4], b: [5, 6, 7, 8] });
  check(
    sides,
    { id: 'joinByField', options: { byField: 'le' } },
    { le: [-Infinity, Infinity, NaN, null], a: [3, 2, 1, 4], b: [7, 6, 5, 8] },
  );
  check(
    [table({ le: [...le, NaN] })],
    { id: 'groupBy', options: { fields: { le: { operation: 'groupby' } } } },
    { le },
  );
});

test('merged rows keep their order', () => {
  check(
    [table({ host: ['a', 'b', 'a'], used: [1, 2, 3] }), table({ host: ['b'], cores: [4] })],
    { id: 'merge', options: {} },
    { host: ['a', 'b', 'a'], used: [1, 2, 3], cores: [null, 4, null] },
  );
});

test('NaN is a value, and a missing value is none', () => {
  check(
    [table({ a: [2, NaN, null, NaN, 4] })],
    { id: 'reduce', options: { reducers: ['count', 'distinctCount', 'mean'] } },
    { Field: ['a'], Count: [4], 'Distinct count': [3], Mean: [3] },
  );
  check(
    [table({ a: [0, 1, null, NaN] })],
    {
      id: 'calculateField',
      options: { mode: 'binary', binary: { left: 'a', operator: '/', right: '0' }, replaceFields: true },
    },
    { 'a / 0': [NaN, Infinity, null, NaN] },
  );
  check(
    [table({ a: ['1', '', 'none', null] })],
    { id: 'convertFieldType', options: { conversions: [{ targetField: 'a', destinationType: 'number' }] } },
    { a: [1, null, null, null] },
  );
});

test('a filter takes no missing value for a text, and no version for a number', () => {
  for (const [id, value, wanted] of [
    ['regex', '.+', ['3.1', '3.10']],
    ['equal', '3.1', ['3.1']],
    ['notEqual', '3.1', ['3.10', null]],
  ] as const)
    check(
      [table({ version: ['3.1', '3.10', null] })],
      {
        id: 'filterByValue',
        options: { filters: [{ fieldName: 'version', config: { id, options: { value } } }] },
      },
      { version: wanted },
    );
});
