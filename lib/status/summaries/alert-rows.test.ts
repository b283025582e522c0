import assert from 'node:assert/strict';
import { test } from 'node:test';

import { alertLanes, alertRows, byLevel } from './alert-rows.ts';

const END = 100_000;
const iso = (seconds: number): string => new Date(seconds * 1000).toISOString();
const lane = (node: string, ...segments: (readonly [from: number, to: number, value: string])[]) => ({
  kind: 'alert' as const,
  subject: `down/${node}`,
  segments: segments.map(([from, to, value]) => ({
    from: iso(from),
    to: iso(to),
    value,
    detail: { rule: 'NodeDown', ruleId: 'down', severity: 'critical', labels: { node } },
  })),
});
const nodeOf = (id: string) => ({ labels: { zone: id.charAt(0) } });
const inZone = ['b1', 'b2', 'b3', 'b4'];

test('equal alerts share a row, with their place and every time in which one fired', () => {
  const lanes = inZone.map((node, i) =>
    lane(
      node,
      [i, i + 1, 'firing'],
      [i + 1, 40, 'resolved'],
      [40, 50 + i, 'pending'],
      [50 + i, 100, 'firing'],
    ),
  );
  const [row, ...others] = alertRows(alertLanes(lanes, END, []), nodeOf);
  assert.deepEqual(others, []);
  assert.deepEqual(row?.where, { place: 'zone b', names: ['b1', 'b2', 'b3'], count: 4 });
  assert.deepEqual(row.bands, [
    { from: 40_000, to: 53_000, state: 'pending' },
    { from: 0, to: 4000, state: 'critical' },
    { from: 50_000, to: Infinity, state: 'critical' },
  ]);
});

test('the alerts of another incident, and those that are over, have rows of their own', () => {
  const firing = [...inZone, 'a1'].map((node) => lane(node, [50, 100, 'firing']));
  const lanes = alertLanes([lane('c1', [1, 2, 'firing']), ...firing], END, []).map((each) => ({
    ...each,
    incident: each.state === 'firing' ? each.subject.charAt(0) : null,
  }));
  assert.deepEqual(
    alertRows(lanes, nodeOf).map(({ state, alerts, where }) => [
      state,
      alerts.length,
      where.place ?? where.names[0],
    ]),
    [
      ['firing', 4, 'zone b'],
      ['firing', 1, 'a1'],
      ['resolved', 1, 'c1'],
    ],
  );
});

test('a critical alert comes before the suppressed warning of an incident', () => {
  const [one, other] = alertLanes(
    [lane('a1', [50, 100, 'firing']), lane('b1', [50, 100, 'firing'])],
    END,
    [],
  );
  assert.ok(one && other);
  const rows = alertRows(
    [{ ...one, state: 'suppressed', severity: 'warning', incident: '1' }, other],
    nodeOf,
  );
  assert.deepEqual(
    rows.map(({ severity }) => severity),
    ['critical', 'warning'],
  );
});

test('the levels of a series share a row, which never hides one that fires', () => {
  const alert = (
    severity: 'critical' | 'warning',
    state: 'firing' | 'pending' | 'suppressed',
    node = 'a',
  ) => ({ rule: 'Disk', severity, state, labels: { severity, node } });
  const rows = (...alerts: ReturnType<typeof alert>[]) => byLevel(alerts).map(({ severity }) => severity);
  assert.deepEqual(rows(alert('warning', 'suppressed'), alert('critical', 'firing')), ['critical']);
  assert.deepEqual(rows(alert('critical', 'pending'), alert('warning', 'firing')), ['warning']);
  assert.equal(rows(alert('critical', 'firing'), alert('warning', 'firing')).length, 2);
  assert.equal(rows(alert('critical', 'firing'), alert('warning', 'suppressed', 'b')).length, 2);
});
