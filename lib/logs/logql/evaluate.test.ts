import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Labels } from '#lib/model/series/labels.ts';

import { evaluateMetric } from './evaluate.ts';
import { gridOf } from './grid.ts';
import { parseLogql } from './parse.ts';

const SERIES: Readonly<Record<string, readonly (readonly [Labels, number])[]>> = {
  errors: [
    [{ node: 'a', level: 'error' }, 2],
    [{ node: 'a', level: 'warn' }, 4],
    [{ node: 'b', level: 'error' }, 6],
  ],
  all: [
    [{ node: 'a', zone: 'z1' }, 10],
    [{ node: 'b', zone: 'z2' }, 20],
  ],
};

/** The result at one instant, where `{of="errors"}` and `{of="all"}` have the series above. */
const evaluated = async (text: string): Promise<readonly (readonly [Labels, number])[]> => {
  const expr = parseLogql(text.replaceAll(/#(\w+)/g, 'max_over_time({of="$1"} | unwrap x [1m])'));
  assert.ok(expr.type !== 'lines');
  const found = await evaluateMetric(expr, gridOf(0, 0, 1000), async ({ lines }) =>
    (SERIES[lines.matchers[0]?.value ?? ''] ?? []).map(([labels, value]) => ({
      labels,
      values: new Float64Array([value]),
    })),
  );
  return found.map(({ labels, values }) => [labels, values[0] ?? Number.NaN]);
};

test('on and ignoring say which series belong together, as in PromQL', async () => {
  assert.deepEqual(await evaluated('sum by (node) (#errors) / on (node) #all'), [
    [{ node: 'a' }, 0.6],
    [{ node: 'b' }, 0.3],
  ]);
  assert.deepEqual(await evaluated('#errors / on (node) group_left (zone) #all'), [
    [{ node: 'a', level: 'error', zone: 'z1' }, 0.2],
    [{ node: 'a', level: 'warn', zone: 'z1' }, 0.4],
    [{ node: 'b', level: 'error', zone: 'z2' }, 0.3],
  ]);
  assert.deepEqual(await evaluated('#all - ignoring (level, zone) group_right #errors'), [
    [{ node: 'a', level: 'error' }, 8],
    [{ node: 'a', level: 'warn' }, 6],
    [{ node: 'b', level: 'error' }, 14],
  ]);
  assert.deepEqual(await evaluated('#all unless on (node) (#errors > 5)'), [[{ node: 'a', zone: 'z1' }, 10]]);
  assert.deepEqual(await evaluated('#all / #errors'), []);
});

test('series that match several others are refused, not chosen by chance', async () => {
  await assert.rejects(evaluated('#errors / on (node) #all'), /group_left or group_right/);
  await assert.rejects(evaluated('#all / on (node) #errors'), /group_left or group_right/);
});
