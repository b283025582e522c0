import assert from 'node:assert/strict';
import { test } from 'node:test';

import { mostTelling } from './telling-failure.ts';
import type { SystemFailure } from './telling-failure.ts';

const galera: SystemFailure = { system: 'galera', kind: 'request', error: 'it doesn’t belong to a cluster' };
const group: SystemFailure = { system: 'mysql-group-replication', kind: 'denial', error: 'SELECT denied' };
const mysql = (error: string): SystemFailure => ({ system: 'mysql', kind: 'denial', error });

test('the denial of the most general system counts, unless it names another', () => {
  const systemOf = (...failures: SystemFailure[]): string | undefined => mostTelling(failures)?.system;
  assert.equal(systemOf(galera, group, mysql('it lacks a privilege')), 'mysql');
  assert.equal(systemOf(galera, group, mysql('use the system mysql-group-replication')), group.system);
  assert.equal(systemOf(galera, mysql('set `system: kafka-exporter`')), 'mysql');
  assert.equal(systemOf(galera, { ...group, kind: 'strange' }), 'galera');
});
