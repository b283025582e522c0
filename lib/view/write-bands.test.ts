import assert from 'node:assert/strict';
import { test } from 'node:test';

import { NO_LEADER, writeBands } from './write-bands.ts';

const iso = (at: number): string => new Date(at).toISOString();
const level = (from: number, to: number, value: string) => ({
  from: iso(from),
  to: iso(to),
  value,
  detail: {},
});
const ELECTION = [
  { kind: 'leader.lost', at: iso(10) },
  { kind: 'leader.elected', at: iso(30) },
] as const;

test('writes aren’t said to work between two leaders', () => {
  assert.deepEqual(writeBands([level(0, 50, 'degraded')], ELECTION), [
    { from: 0, to: 10, state: 'up' },
    { from: 10, to: 30, state: NO_LEADER },
    { from: 30, to: 50, state: 'up' },
  ]);
});

test('an election hides no outage', () => {
  assert.deepEqual(
    writeBands([level(10, 20, 'degraded'), level(20, 40, 'lost')], ELECTION).map(({ state }) => state),
    [NO_LEADER, 'down'],
  );
});
