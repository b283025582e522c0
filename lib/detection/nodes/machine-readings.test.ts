import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { MachineReading } from '#lib/model/clusters/machine-reading.ts';

import { createMachineReadings } from './machine-readings.ts';
import { MonitoredNode } from './monitored-node.ts';
import { startNode } from '../testdata/node.ts';

const readingOf = (host: string, uptimeMs: number | null): MachineReading => ({
  ...{ host, uptimeMs, cpuShare: 0.1, hasKilledForMemory: null },
});

test('readings of machines replace all previous ones, and expire after a minute', () => {
  const readings = createMachineReadings({ onHost: () => [] });
  readings.take([readingOf('h1', 1), readingOf('h2', 1)], 1000);
  assert.equal(readings.of('h1', 61_000)?.cpuShare, 0.1);
  assert.equal(readings.of('h1', 61_001), undefined);
  readings.take([readingOf('h2', 1)], 2000);
  assert.deepEqual([readings.of('h1', 2000), readings.of('h2', 2000)?.host], [undefined, 'h2']);
});

test('a machine has rebooted if it booted after its node was first heard, and that is news for ten minutes', () => {
  const node = new MonitoredNode(startNode(), null);
  const readings = createMachineReadings({ onHost: (host) => (host === 'h1' ? [node] : []) });
  const isRebootedAt = (at: number, uptimeMs: number | null): boolean | null => {
    readings.take([readingOf('h1', uptimeMs)], at);
    return node.vitals.isRebooted(at, null);
  };
  assert.equal(isRebootedAt(1000, 9_000_000), null, 'it was not heard yet');
  node.vitals.heard(2000, null);
  assert.equal(isRebootedAt(5000, 9_004_000), false);
  assert.equal(isRebootedAt(100_000, 30_000), true);
  assert.equal(isRebootedAt(110_000, null), true, 'what is unknown changes nothing');
  assert.equal(node.vitals.isRebooted(110_000, 60_000), true, 'during this silence');
  assert.equal(node.vitals.isRebooted(110_000, 100_000), false, 'before this silence');
  assert.equal(isRebootedAt(669_999, 599_999), true);
  assert.equal(isRebootedAt(670_000, 600_000), false);
});
