import assert from 'node:assert/strict';
import { test } from 'node:test';

import { parseQuery } from '../query.ts';

import { invalidParameter } from './envelope.ts';
import { LIMIT, optionalTime, parametersOf, parseSpan, required, time } from './params.ts';

const PARAMETERS = {
  time: { p: time('') },
  optionalTime: { p: optionalTime('p', '') },
  span: { p: required('', parseSpan) },
  limit: { p: LIMIT.limit },
};
/** The parsed parameter `p`, or the error message. */
const parse = (type: keyof typeof PARAMETERS, text: string): unknown => {
  try {
    return parseQuery(PARAMETERS[type], new URLSearchParams({ p: text }), invalidParameter).p;
  } catch (cause) {
    return cause instanceof Error ? cause.message : '';
  }
};

test('parses timestamps as seconds, RFC 3339 or the minimum and maximum time', () => {
  const cases: readonly (readonly [string, number])[] = [
    ['1435781430.781', 1435781430781],
    ['1.0004', 1000],
    ['-1.5', -1500],
    ['1e3', 1_000_000],
    ['2015-07-01T20:10:30.781Z', 1435781430781],
    ['2015-07-01T22:10:30+02:00', 1435781430000],
    ['2015-07-01T20:10:30.781999999Z', 1435781430781],
    ['-292273086-05-16T16:47:06Z', Number.MIN_SAFE_INTEGER],
    ['292277025-08-18T07:12:54.999999999Z', Number.MAX_SAFE_INTEGER],
  ];
  for (const [text, at] of cases) assert.equal(parse('time', text), at, text);
  for (const text of [
    '',
    'x',
    '2015-07-01',
    '2015-13-01T00:00:00Z',
    '1_0',
    ' 1',
    '0x',
    'NaN',
    '1e400',
    '2015-07-01T24:00:00Z',
  ])
    assert.equal(parse('time', text), `invalid parameter "p": cannot parse "${text}" to a valid timestamp`);
  assert.equal(parse('optionalTime', ''), null);
  assert.equal(
    parse('optionalTime', 'x'),
    `invalid parameter "p": invalid time value for 'p': cannot parse "x" to a valid timestamp`,
  );
});

test('parses durations as PromQL durations or seconds, and limits as integers', () => {
  assert.equal(parse('span', '1m30s'), 90_000);
  assert.equal(parse('span', '0.25'), 250);
  assert.equal(
    parse('span', '1e12'),
    'invalid parameter "p": cannot parse "1e12" to a valid duration. It overflows int64',
  );
  assert.deepEqual([parse('limit', ''), parse('limit', '0'), parse('limit', '12')], [null, 0, 12]);
  assert.equal(parse('limit', '-1'), 'invalid parameter "p": limit must be non-negative');
  assert.equal(
    parse('limit', '99999999999999999999'),
    'invalid parameter "p": strconv.Atoi: parsing "99999999999999999999": value out of range',
  );
});

test('puts form parameters before URL parameters, and ignores other types of body', async () => {
  const ask = async (type: string): Promise<string[]> =>
    (
      await parametersOf(
        new Request('http://h/x?a=1&b=2', {
          method: 'POST',
          headers: { 'content-type': type },
          body: 'a=3&a=4',
        }),
      )
    ).getAll('a');
  assert.deepEqual(await ask('application/x-www-form-urlencoded; charset=utf-8'), ['3', '4', '1']);
  assert.deepEqual(await ask('text/plain'), ['1']);
});
