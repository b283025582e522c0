import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createNodeLookup, identityOfLabels, identityOfResource, identityText } from './node-identity.ts';
import type { NodeNames } from './node-identity.ts';

const node = (id: string, address: string | null, labels = {}): NodeNames => ({
  id,
  name: id,
  address,
  labels,
});

const NODES = [
  node('etcd-1', '10.0.0.1:2379', { host: 'h1' }),
  node('kafka-1', '10.0.0.1:9092', { host: 'h1' }),
  node('etcd-2', '10.0.0.2:2379', { host: 'h2' }),
  node('kv-1', '127.0.0.1:7001', {}),
  { ...node('10.0.0.9:80', '10.0.0.9:80', { instance: 'web:80', pod: 'web-7f9c-x2' }), name: 'web' },
];
const find = createNodeLookup(
  NODES,
  new Map([
    ['i-0af3', 'etcd-2'],
    ['gone', 'etcd-9'],
  ]),
);
const sent = (attributes: Record<string, string>, ...address: string[]) =>
  find(identityOfResource(Object.entries(attributes), address));

test('the name of the process counts before its machine, and that before its address', () => {
  assert.equal(sent({ 'service.instance.id': 'etcd-1', 'host.name': 'h2' }, '10.0.0.9:80'), 'etcd-1');
  assert.equal(sent({ 'service.instance.id': '5f0c', 'host.name': 'H2' }, '10.0.0.9:80'), 'etcd-2');
  assert.equal(sent({ 'service.instance.id': '5f0c' }, '10.0.0.9:80'), '10.0.0.9:80');
  assert.equal(sent({ 'k8s.pod.name': 'web-7f9c-x2' }), '10.0.0.9:80');
  assert.equal(sent({ 'service.instance.id': 'localhost:7001' }), 'kv-1');
});

test('what several nodes share identifies none of them, and a loopback address only with its port', () => {
  assert.equal(sent({ 'host.name': 'h1' }), null);
  assert.equal(sent({}, '10.0.0.1:5000'), null);
  assert.equal(sent({}, '10.0.0.2:5000'), 'etcd-2');
  assert.equal(sent({}, '127.0.0.1:5000'), null);
  assert.equal(sent({}, '127.0.0.1'), null);
  assert.equal(sent({}, '127.0.0.1:7001'), 'kv-1');
});

test('aliases count before everything else, unless their node is gone', () => {
  assert.equal(sent({ 'service.instance.id': 'etcd-1', 'host.id': 'i-0af3' }), 'etcd-2');
  assert.equal(sent({ 'service.instance.id': 'gone' }, '10.0.0.9:80'), '10.0.0.9:80');
});

test('log lines are found by the labels that agents give them', () => {
  assert.equal(find(identityOfLabels({ instance: '10.0.0.1:9092', job: 'kafka' })), 'kafka-1');
  assert.equal(find(identityOfLabels({ hostname: 'h2' })), 'etcd-2');
  assert.equal(find(identityOfLabels({ service_instance_id: 'web' })), '10.0.0.9:80');
  assert.equal(find(identityOfLabels({ job: 'kafka' })), null);
  assert.equal(find(identityOfLabels({ constructor: 'x' })), null);
});

test('names the sender as users know it', () => {
  assert.equal(identityText(identityOfLabels({ hostname: 'h7', instance: 'a:1' })), 'a:1');
  assert.equal(identityText(identityOfResource([], ['10.0.0.7'])), '10.0.0.7');
  assert.equal(identityText(identityOfLabels({})), null);
});
