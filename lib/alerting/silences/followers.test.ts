import assert from 'node:assert/strict';
import { test } from 'node:test';

import { builtinRules } from '#lib/alerting/rules/builtin-rules.ts';
import { emptyProjection } from '#lib/events/projection.ts';
import type { AlertStatus } from '#lib/events/projection.ts';

import { handledUntil, withFollowers } from './followers.ts';

const alertOf = (rule: string, severity: AlertStatus['severity'], cluster: string): AlertStatus => ({
  id: `${rule} ${cluster}`,
  ruleId: builtinRules.rules.find(({ name }) => name === rule)?.id ?? 'own',
  rule,
  state: 'firing',
  severity,
  labels: { alertname: rule, cluster },
  annotations: {},
  since: 0,
  firedAt: 0,
  value: 1,
  limit: null,
  forMs: 0,
});

const ALERTS = [
  alertOf('QuorumLost', 'critical', 'kv'),
  alertOf('NoLeader', 'critical', 'kv'),
  alertOf('QuorumAtRisk', 'warning', 'kv'),
  alertOf('ClusterSplit', 'critical', 'kv'),
  alertOf('Slow', 'warning', 'kv'),
  alertOf('NoLeader', 'critical', 'other'),
];

const handledWith = (rule: string): string[] => {
  const acknowledgement = { by: 'ops', at: 1, until: 50 };
  const alerts = new Map(
    ALERTS.map((each) => [each.id, each.rule === rule ? { ...each, acknowledgement } : each]),
  );
  return [...alerts.keys()].filter((id) => handledUntil(id, { ...emptyProjection, alerts }) === 50);
};

test('whoever takes care of an outage takes care of its signs and warnings, and of nothing else', () => {
  const expected = ['QuorumLost kv', 'NoLeader kv', 'QuorumAtRisk kv'];
  assert.deepEqual(handledWith('QuorumLost'), expected);
  const projection = { ...emptyProjection, alerts: new Map(ALERTS.map((each) => [each.id, each])) };
  assert.deepEqual(
    withFollowers(ALERTS.slice(0, 1), projection).map(({ id }) => id),
    expected,
  );
});

test('an acknowledged warning keeps no outage from escalating', () => {
  assert.deepEqual(handledWith('QuorumAtRisk'), ['QuorumAtRisk kv']);
});
