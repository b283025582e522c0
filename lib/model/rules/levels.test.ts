import assert from 'node:assert/strict';
import { test } from 'node:test';

import { criticalFault, criticalLevelOf } from './levels.ts';

const rule = (expr: string, critical: string, others = {}, severity = 'warning') => ({
  expr,
  labels: { severity },
  annotations: { quorate_critical_threshold: critical, ...others },
});

test('the critical level has its own threshold, and recovers as far from it', () => {
  const others = {
    quorate_resolve_when: 'free >= 0.25',
    quorate_missing_data: 'alert',
    quorate_hours: 'Mon 09:00-17:00 UTC',
  };
  assert.deepEqual(criticalLevelOf(rule('free < 0.2 and on (job) up == 1', '0.1', others)), {
    expr: 'free < 0.1 and on (job) up == 1',
    labels: { severity: 'critical' },
    annotations: { ...others, quorate_resolve_when: 'free >= 0.15', quorate_missing_data: 'keep' },
  });
  const always = { quorate_hours: 'Mon 09:00-17:00 UTC', quorate_critical_hours: 'always' };
  assert.deepEqual(criticalLevelOf(rule('a > 1', '2', always))?.annotations, {});
});

test('a critical threshold that couldn’t act is a fault', () => {
  const rules = [
    rule('a > 1', '90%'),
    rule('a == 1', '2'),
    rule('a > b', '2'),
    rule('a > 1', '2', {}, 'critical'),
    rule('a > 1', '1'),
    rule('a < 1', '2'),
  ];
  assert.deepEqual(rules.map(criticalFault), [
    'no-number',
    'no-threshold',
    'no-threshold',
    'severity',
    'not-beyond',
    'not-beyond',
  ]);
});
