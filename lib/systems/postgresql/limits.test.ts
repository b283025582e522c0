import assert from 'node:assert/strict';
import { test } from 'node:test';

import { reportOf } from './limits.ts';

const MIB = 2 ** 20;
const HEALTHY = {
  isStandby: false,
  position: 2 ** 32 + 100 * MIB,
  segmentBytes: 16 * MIB,
  maxWalBytes: 1024 * MIB,
  areSlotsBounded: false,
  slots: [{ name: 'replica', active: true, held: 500 }],
  archive: null,
  clients: 7,
  maxClients: 97,
  xidAge: 190_000_000,
  xidFreezeAge: 200_000_000,
  multixactAge: 0,
  multixactFreezeAge: 400_000_000,
  oldest: { name: 'pg_stat_activity.pid = 7', age: 12 },
};
const holdersOf = (changes: object): string[] =>
  reportOf({ ...HEALTHY, ...changes }).limits.flatMap((each) =>
    'holder' in each ? `${each.holder} ${each.part} ${each.held}` : [],
  );

test('transaction IDs count as used only beyond the age at which autovacuum must run', () => {
  const freeAt = (xidAge: number) => reportOf({ ...HEALTHY, xidAge }).limits[1];
  const ids = { resource: 'transaction-ids', part: '', allowed: 1_944_483_647 };
  assert.deepEqual(freeAt(190_000_000), { ...ids, free: ids.allowed });
  assert.deepEqual(freeAt(2_144_483_640), { ...ids, free: 7 });
  assert.deepEqual(holdersOf({}), []);
  assert.deepEqual(holdersOf({ oldest: { name: 'x', age: 200_000_009 } }), ['old-transaction x 9']);
});

test('a failing archive holds all WAL since its segment, also while it fails at a history file', () => {
  const segment = '000000020000000100000002';
  for (const archive of [
    { failed: segment, archived: null },
    { failed: '00000003.history', archived: segment },
  ])
    assert.deepEqual(holdersOf({ archive }), [`failing-archive  ${68 * MIB}`]);
  assert.deepEqual(holdersOf({ archive: { failed: '00000003.history', archived: null } }), []);
});

test('an inactive slot is a risk only on a primary that keeps its WAL without bounds', () => {
  const slot = { name: 'reports', active: false, held: 2000 * MIB };
  const risksOf = (changes: object) => reportOf({ ...HEALTHY, slots: [slot], ...changes }).risks;
  assert.deepEqual(risksOf({}), ['inactive-slot']);
  for (const changes of [
    { isStandby: true },
    { areSlotsBounded: true },
    { slots: [{ ...slot, active: true }] },
    { slots: [{ ...slot, held: 900 * MIB }] },
  ])
    assert.deepEqual(risksOf(changes), []);
});
