import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { IncidentPageDto } from '#lib/incidents/api/schema.ts';

import { turningPoints } from './turning-points.ts';

const at = (seconds: number) => new Date(seconds * 1000).toISOString();
const said = (code: string) => ({ code, params: {}, text: code });
const down = (seconds: number, node: string) => ({
  id: `${node} ${seconds}`,
  kind: 'node.down',
  at: at(seconds),
  title: said(node),
  detail: {},
  isMinor: false,
});
const zone = (seconds: number) => Array.from({ length: 50 }, (_, i) => down(seconds + i / 10, `zone-${i}`));

const told = (history: object[], causes: object[] = []) =>
  turningPoints({
    ...{ history, causes, notifiedAt: null, acknowledgedAt: null, endedAt: null },
  } as IncidentPageDto).map((point) => `${Date.parse(point.at) / 1000} ${point.text.code} +${point.more}`);

test('folds only events that are close in time, and tells each cause', () => {
  assert.deepEqual(told([down(0, 'single'), ...zone(97)], [{ at: at(96), text: said('zone') }]), [
    '0 single +0',
    '96 zone +0',
    '97 zone-0 +49',
  ]);
});

test('a node that keeps failing doesn’t push out a larger failure', () => {
  const flaps = (from: number) => Array.from({ length: 20 }, (_, i) => down(from + 30 * i, 'single'));
  const points = told([...flaps(0), ...zone(1000), ...flaps(2000)]);
  assert.equal(points.length, 5);
  assert.deepEqual([points[0], ...points.slice(-2)], ['0 single +0', '1000 zone-0 +49', '2570 single +0']);
});
