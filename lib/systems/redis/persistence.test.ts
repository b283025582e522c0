import assert from 'node:assert/strict';
import { test } from 'node:test';

import { responding } from '../testdata/responses.ts';
import { simulate } from '../testdata/simulate.ts';
import { redis } from './redis.ts';

const BEFORE =
  'master_replid:a master_repl_offset:900 rdb_changes_since_last_save:5 connected_slaves:2 db0:keys=1000';

/** @param later what the master reports after its restart, each for two seconds */
const isLost = (...later: string[]): boolean => {
  let found = false;
  simulate(redis, {
    port: 6379,
    members: 1,
    endMs: 2000 * later.length - 100,
    respond: responding((_i, _request, tMs) =>
      `role:master ${later[Math.floor(tMs / 2000)] ?? BEFORE} `.replaceAll(' ', '\n'),
    ),
    inspect: ({ groups }) => {
      found ||= groups.get('simulated')?.known('n1').dataLostAt != null;
    },
  });
  return found;
};

test('data is lost once a replica follows a master that has come back empty', () => {
  assert.equal(isLost('master_replid:b connected_slaves:0'), false);
  assert.equal(isLost('master_replid:b connected_slaves:0', 'master_replid:b connected_slaves:1'), true);
});

test('an old snapshot loses data; a complete file, or deleting keys, doesn’t', () => {
  const loaded = 'master_replid:b connected_slaves:2 db0:keys=1000';
  assert.equal(isLost(`${loaded} master_replid2:a second_repl_offset:500`), true);
  assert.equal(isLost(`${loaded} master_replid2:a second_repl_offset:901`), false);
  assert.equal(isLost('master_replid:b loading:1', `${loaded} master_repl_offset:0`), false);
  assert.equal(isLost('master_replid:a connected_slaves:2'), false);
});
