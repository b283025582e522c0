import assert from 'node:assert/strict';
import { test } from 'node:test';

import { GALERA_STATUS } from '../mysql/testdata/server.ts';

import { createStatusReader } from './status.ts';

void test('a server that lists its port as 0 has the default one', () => {
  const variables = {
    ...GALERA_STATUS,
    wsrep_cluster_size: '2',
    wsrep_incoming_addresses: '10.0.0.1:0,10.0.0.2:3310',
  };
  const { members } = createStatusReader()(new Map(Object.entries(variables)), 0);
  assert.deepEqual(members, ['10.0.0.1:3306', '10.0.0.2:3310']);
});

void test('a server that still lists an earlier view isn’t taken for another one', () => {
  const stale = {
    wsrep_cluster_size: '3',
    wsrep_local_index: '1',
    wsrep_incoming_addresses: 'b:3306,c:3306',
  };
  const { address, members } = createStatusReader()(
    new Map(Object.entries({ ...GALERA_STATUS, ...stale })),
    0,
  );
  assert.deepEqual([address, members], [null, null]);
});
