import assert from 'node:assert/strict';
import { test } from 'node:test';

import { committedInMariadb, committedInMysql, errantOf, gtidsBeyond } from './gtids.ts';

test('MySQL’s position counts every transaction, also with gaps and tags', () => {
  assert.deepEqual(committedInMysql('AA-1:1-5:7:batch:1-2,\nbb-2:3', 'aa-1'), {
    position: 9,
    origins: ['aa-1 7', 'aa-1:batch 2', 'bb-2 3'],
    history: ['aa-1 7', 'aa-1:batch 2', 'bb-2 3'],
    own: ['aa-1 7', 'aa-1:batch 2'],
  });
  assert.equal(committedInMysql('', 'a').position, 0);
  assert.equal(committedInMysql(null, 'a').position, null);
});

test('what a former source wrote is errant only beyond what the new one has', () => {
  assert.deepEqual(errantOf(['a 7'], ['a 7', 'b 90']), []);
  assert.deepEqual(errantOf(['a 10'], ['a 9', 'b 90']), ['a 10']);
  assert.deepEqual(errantOf(['c 1'], ['a 9']), ['c 1']);
});

test('a MariaDB that doesn’t log what it replicated can’t show that anything is errant', () => {
  const promoted = {
    logged: '0-3-300,7-3-1',
    replicated: '0-2-200',
    domain: '0',
    serverId: '3',
    hasLog: true,
  };
  assert.deepEqual(committedInMariadb({ ...promoted, logsReplicated: false }), {
    position: 300,
    origins: null,
    history: ['0-3 300', '7-3 1', '0-2 200', '0-* 200'],
    own: ['0-3 300', '7-3 1'],
  });
  assert.deepEqual(committedInMariadb({ ...promoted, logsReplicated: true }).origins, [
    '0-3 300',
    '7-3 1',
    '0-2 200',
  ]);
});

test('the GTIDs that another server lacks are named by where they begin', () => {
  assert.deepEqual(gtidsBeyond(['aa-bb 9', 'cc-dd 2', 'ee-ff 1'], ['aa-bb 7', 'ee-ff 1']), [
    'aa-bb:8…',
    'cc-dd:…',
  ]);
  // It has replicated the older ones without logging them.
  assert.deepEqual(gtidsBeyond(['0-1 50', '0-2 210'], ['0-2 200', '0-* 200']), ['0-2-201…']);
});
