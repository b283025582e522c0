import assert from 'node:assert/strict';
import { test } from 'node:test';

import { parsePromql } from '#lib/query/promql/promql.ts';

import { activityRules } from './activity.ts';
import { SERIES } from './postgresql/limits.ts';
import { SYSTEMS } from './registry.ts';

test('every system has charts, and reads the metrics of its own that they draw', () => {
  for (const { id, charts = [], fields, clients } of SYSTEMS) {
    assert.ok(charts.length > 0, id);
    // The read check brings these, where the status isn't read by SQL.
    const ofCheck = [...Object.values(SERIES), ...(clients?.hasOwnLogin ? Object.keys(activityRules) : [])];
    const read = new Set([...Object.values(fields).flatMap(Object.keys), ...ofCheck]);
    for (const { query, limit = '' } of charts) {
      const expr = query({ members: '{cluster="a"}', window: '[2m]' });
      parsePromql(expr);
      for (const [metric] of `${expr} ${limit}`.matchAll(/quorate_(?!member|cluster|consumer)\w+/g))
        assert.ok(read.has(metric.replace(/_bucket$/, '')), `${id}: ${metric}`);
    }
  }
});
