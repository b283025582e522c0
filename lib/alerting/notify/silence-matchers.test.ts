import assert from 'node:assert/strict';
import { test } from 'node:test';

import { matchersFor } from '#lib/model/alerts/silence-matchers.ts';

import { matchesAll } from './matcher.ts';
import { silenceMatchers } from '../silences/silence.ts';

const down = { node: 'kv.1', alertname: 'NodeDown', severity: 'critical' };
const lost = { alertname: 'QuorumLost', cluster: 'kv', severity: 'critical' };
const silences = (alerts: readonly Record<string, string>[], other: Record<string, string>): boolean => {
  const text = matchersFor(alerts.map((labels) => ({ labels })));
  return matchesAll(silenceMatchers(text.split('\n')), other);
};

test('the silence of an alert has all of its labels, its name first', () => {
  assert.equal(matchersFor([{ labels: down }]), 'alertname="NodeDown"\nnode="kv.1"\nseverity="critical"');
  assert.ok(silences([down], down));
  assert.ok(!silences([down], { ...down, node: 'kvx1' }));
});

test('the silence of an incident selects its alerts, but no others of the same rules', () => {
  for (const alert of [down, lost]) assert.ok(silences([down, lost], alert));
  assert.ok(!silences([down, lost], { ...down, node: 'kvx1' }));
  assert.ok(!silences([down, lost], { ...lost, cluster: 'other' }));
  assert.equal(matchersFor([]), '');
});
