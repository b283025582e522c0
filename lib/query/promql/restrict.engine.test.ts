import assert from 'node:assert/strict';
import { test } from 'node:test';

import { QueryGenerator } from '#bench/comparisons/promql/generator.ts';
import { Random } from '#bench/harness/random.ts';
import { enableFeatures, PROMQL_FEATURES } from '#lib/model/series/features.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';

import { parsePromql, printExpr, PromqlError, restrictExpr, selectorsIn } from './promql.ts';

enableFeatures(PROMQL_FEATURES);
const matcher = { name: 'cluster', op: '=', value: 'a"b' } as const;

/** Printing changes the order. */
const sorted = (matchers: readonly Matcher[]): string[] =>
  matchers.map(({ name, op, value }) => `${name}${op}${value}`).sort();

const parsed = (text: string): ReturnType<typeof parsePromql> | null => {
  try {
    return parsePromql(text);
  } catch (cause) {
    if (cause instanceof PromqlError) return null;
    throw cause;
  }
};

test('every selector of any expression gets the matcher, and nothing else changes', () => {
  const generator = new QueryGenerator(new Random(7), '1700000000', 'all');
  let selectors = 0;
  for (let i = 0; i < 2000; i += 1) {
    const expr = parsed(generator.query());
    if (expr === null) continue; // some are invalid on purpose
    const restricted = parsePromql(printExpr(restrictExpr(expr, matcher)));
    const expected = selectorsIn(expr).map((matchers) => sorted([...matchers, matcher]));
    assert.deepEqual(selectorsIn(restricted).map(sorted), expected);
    selectors += expected.length;
  }
  assert.ok(selectors > 2000);
});

test('a selector of another cluster then selects nothing, however it is written', () => {
  const restricted = (text: string): string => printExpr(restrictExpr(parsePromql(text), matcher));
  assert.equal(restricted('up{cluster="c"}'), 'up{cluster="a\\"b",cluster="c"}');
  assert.equal(
    restricted('{__name__=~".+"} or rate(up[5m:1m])'),
    '{__name__=~".+",cluster="a\\"b"} or rate(up{cluster="a\\"b"}[5m:1m])',
  );
  assert.throws(() => restricted('info(up)'), /may not/);
});
