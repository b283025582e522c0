import assert from 'node:assert/strict';
import { test } from 'node:test';

import { memberName } from './member-name.ts';

test('a member drops the name of its cluster, if what is left still names it', () => {
  for (const [cluster, node, shown] of [
    ['prod-eu-billing', 'prod-eu-billing-node-3', 'node-3'],
    ['prod-eu-billing', 'prod-eu-billing-3', 'billing-3'],
    ['kv', 'kv-1', 'kv-1'],
    ['orders', 'orders.etcd-1', 'etcd-1'],
    ['orders', 'orders.10.0.0.1:2379', '10.0.0.1:2379'],
    ['order', 'orders-node-1', 'orders-node-1'],
    ['orders', 'orders', 'orders'],
  ] as const)
    assert.equal(memberName(cluster, node, new Set([node])), shown);
});

test('a member never gets the name of another', () => {
  assert.equal(memberName('db', 'db-node-1', new Set(['db-node-1', 'node-1'])), 'db-node-1');
});
