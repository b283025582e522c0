import assert from 'node:assert/strict';
import { test } from 'node:test';

import { locate } from '#lib/detection/hosts/hosts.ts';

import { select, unplacedAmong } from './places.ts';

const node = (id: string, address: string | null, labels = {}) => ({
  id,
  name: id,
  address,
  labels,
  isCheck: false,
});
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
const NONE = { node: [], host: [], rack: [], zone: [] };
const ask = (given: object, all = places) => {
  const { nodes, hosts } = select(all, { ...NONE, ...given });
  return { nodes, hosts };
};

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

const check = (id: string, address: string | null) => ({ ...node(id, address), isCheck: true });
const aliased = locate(
  [
    check('db1:22', 'db1:22'),
    node('etcd-1', '10.0.0.1:2379', { rack: 'r1' }),
    node('pg-1', 'pg1.example.com:8008'),
    node('pod-1', '10.9.0.1:80', { host: 'metal-1' }),
    node('etcd-2', '10.0.0.2:2379'),
    node('pod-2', '10.9.0.2:80', { host: 'worker-2' }),
    check('worker-2', '10.0.0.12:10250'),
    check('worker-3', '10.0.0.13:10250'),
    node('balanced', 'lb:80'),
    node('unresolved', 'new:80'),
    node('tunnel', '127.0.0.1:80'),
    node('labelled tunnel', '127.0.0.1:81', { host: 'far' }),
    check('pusher', null),
  ],
  {
    resolved: new Map([
      ['db1', ['10.0.0.1', 'fd00::1']],
      ['pg1.example.com', ['fd00::1']],
      ['lb', ['10.0.0.1', '10.0.0.2']],
    ]),
    nodenames: new Map([
      ['db1', 'Metal-1'],
      ['10.0.0.2', 'ubuntu'],
      ['10.0.0.13', 'ubuntu'],
    ]),
  },
);
const nodesOf = (given: object) => [...ask(given, aliased).nodes].sort().join();

test('names, addresses and a machine’s own name join; load balancers, loopback and a name of clones don’t', () => {
  for (const given of [
    ...['db1', '10.0.0.1', 'pg1.example.com', 'metal-1'].map((name) => ({ host: [name] })),
    { rack: ['r1'] },
  ])
    assert.equal(nodesOf(given), 'db1:22,etcd-1,pg-1,pod-1');
  assert.equal(nodesOf({ host: ['10.0.0.2'] }), 'etcd-2');
  assert.equal(nodesOf({ host: ['far'] }), 'labelled tunnel');
});

test('a check that is named like the host of others is that host', () => {
  assert.equal(nodesOf({ node: ['worker-2'] }), 'pod-2,worker-2');
  assert.equal(nodesOf({ host: ['worker-3'] }), 'worker-3');
});

test('a member that may or may not run on a host is named', () => {
  const members = ['etcd-2', 'pod-2', 'balanced', 'unresolved', 'tunnel'];
  const unplaced = (host: string, own: string[] = []) =>
    unplacedAmong(members, aliased, select(aliased, { ...NONE, host: [host] }), own).join();
  assert.equal(unplaced('db1'), 'balanced,unresolved');
  assert.equal(unplaced('worker-3', ['10.0.0.13']), 'unresolved,tunnel');
  assert.equal(unplaced('pusher'), 'etcd-2,pod-2,balanced,tunnel');
});
