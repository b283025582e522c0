import assert from 'node:assert/strict';
import { test } from 'node:test';

import { parsePromql } from './promql.ts';
import { arraySamples, evalInstant, evalRange } from './testdata/queries.ts';
import type { MatrixSeries } from './value.ts';

const MINUTE = 60_000;

/** The value of series `i` after n minutes is n + i. */
const samples = arraySamples(
  [10, 2, 1].map((i) => ({
    labels: { __name__: 'm', i: String(i) },
    samples: Array.from({ length: 6 }, (_, n) => ({ at: n * MINUTE, value: n + i, stale: false })),
  })),
);
const shown = (series: readonly MatrixSeries[]): string[] =>
  series.map(
    ({ labels, points }) =>
      `${labels.i}: ${Array.from(points, ({ at, value }) => `${value}@${at / MINUTE}`).join(' ')}`,
  );

test('the series of a range query are sorted by their labels, as text', () => {
  const { value } = evalRange(parsePromql('m'), samples, 0, MINUTE, MINUTE);
  assert.ok(value.type === 'matrix');
  assert.deepEqual(shown(value.series), ['1: 1@0 2@1', '10: 10@0 11@1', '2: 2@0 3@1']);
});

test('a range query ends with the last step that isn’t later than its end', () => {
  for (const [to, stepMs, steps] of [
    [5, 2, '0 2 4'],
    [4, 2, '0 2 4'],
    [0, 2, '0'],
    [5, 9, '0'],
    [-1, 1, ''],
  ] as const) {
    const { value } = evalRange(parsePromql('time()'), samples, 0, to * MINUTE, stepMs * MINUTE);
    assert.ok(value.type === 'matrix');
    const points = value.series.flatMap((series) => [...series.points]);
    assert.equal(points.map(({ at }) => at / MINUTE).join(' '), steps);
    assert.ok(points.every(({ at, value: seconds }) => seconds === at / 1000));
  }
});

/** A preview of an alert draws the compared value, also where the condition doesn't hold. */
for (const [text, part, whole] of [
  ['m{i="2"} > 5', ['2: 2@0 3@1 4@2 5@3 6@4'], ['2: 6@4']],
  ['m{i="2"} * 2 > 9', ['2: 4@0 6@1 8@2 10@3 12@4'], ['2: 10@3 12@4']],
  ['m{i="2"} > 100', ['2: 2@0 3@1 4@2 5@3 6@4'], []],
] as const)
  test(`returns the values of a part of a query beside its result: ${text}`, () => {
    const expr = parsePromql(text);
    assert.ok(expr.kind === 'binary');
    const options = { alongside: expr.left };
    const { value, alongside } = evalRange(expr, samples, 0, 4 * MINUTE, MINUTE, options);
    assert.ok(value.type === 'matrix');
    assert.deepEqual([shown(alongside), shown(value.series)], [part, whole]);
  });

test('rejects a range query without a step or over something that has no value per step', () => {
  const run = (text: string, stepMs: number) => () =>
    evalRange(parsePromql(text), samples, 0, MINUTE, stepMs);
  const noStep = 'zero or negative query resolution step widths are not accepted. Try a positive integer';
  for (const stepMs of [0, -1, Number.NaN])
    assert.throws(run('m', stepMs), { name: 'PromqlEvalError', message: noStep });
  for (const [text, type] of [
    ['"text"', 'string'],
    ['m[1m]', 'range vector'],
  ] as const)
    assert.throws(run(text, 1), {
      message: `invalid expression type "${type}" for range query, must be Scalar or instant Vector`,
    });
});

test('an instant query may return a text or a range', () => {
  assert.deepEqual(evalInstant(parsePromql('("a\\nb")'), samples, 5).value, {
    type: 'string',
    at: 5,
    value: 'a\nb',
  });
  const { value } = evalInstant(parsePromql('m{i="1"}[2m] offset 1m'), samples, 3 * MINUTE);
  assert.ok(value.type === 'matrix');
  assert.deepEqual(shown(value.series), ['1: 2@1 3@2']);
});

test('if only the value counts, series aren’t read that could only filter an empty result', () => {
  for (const [expr, series] of [
    ['m > 99 unless m == 1', 3],
    ['m > 99 and on (i) m or m{i="1"}', 4],
    ['m > 5 unless m == 1', 6],
    ['m > 99 or m', 6],
    ['m > 99 and abs(m)', 6],
  ] as const) {
    const { value, work } = evalInstant(parsePromql(expr), samples, 0, { isValueOnly: true });
    assert.deepEqual([value, work.series], [evalInstant(parsePromql(expr), samples, 0).value, series], expr);
  }
});
