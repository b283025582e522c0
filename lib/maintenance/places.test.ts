import assert from 'node:assert/strict';
import { test } from 'node:test';

import { locate, select } from './places.ts';

const node = (id: string, address: string | null, labels = {}) => ({ id, name: id, address, labels });
const places = locate([
  node('etcd-1', '10.0.0.1:2379', { host: 'db-1', zone: 'a' }),
  node('zk-1', '10.0.0.1:2181'),
  node('kafka-1', '10.1.0.1:9092', { host: 'db-1' }),
  node('web-1', 'proxy:8001', { host: 'w1' }),
  node('web-2', 'proxy:8002', { host: 'w2' }),
  node('web-3', 'proxy:8003'),
  node('six', '[fd00::1]:80'),
  node('pusher', null),
]);
const ask = (given: object) => select(places, { node: [], host: [], rack: [], zone: [], ...given });

test('a host has all its nodes, by whichever name it is called and however they are labelled', () => {
  for (const given of [{ host: ['DB-1'] }, { host: ['10.0.0.1'] }, { host: ['10.1.0.1'] }, { zone: ['a'] }])
    assert.deepEqual(ask(given), {
      nodes: new Set(['etcd-1', 'zk-1', 'kafka-1']),
      hosts: ['db-1', '10.0.0.1', '10.1.0.1'],
    });
  assert.deepEqual(ask({ host: ['fd00::1', 'pusher'] }).nodes, new Set(['six', 'pusher']));
});

test('hosts behind one address stay apart, and a node doesn’t take its host along', () => {
  assert.deepEqual(ask({ host: ['w1'], node: ['10.0.0.1:2181'] }), {
    nodes: new Set(['web-1', 'zk-1']),
    hosts: ['w1'],
  });
});

test('one name that matches nothing is an error', () => {
  assert.throws(() => ask({ host: ['db-1', 'db1'] }), /no host is named "db1"; known: db-1, w1/);
  assert.throws(() => ask({ rack: ['r1'] }), /no node has a label rack/);
});
