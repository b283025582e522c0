import assert from 'node:assert/strict';
import { test } from 'node:test';

import { evaluateAll } from '#lib/consensus/readings/rules.ts';
import type { JsonValue } from '#lib/consensus/readings/rules.ts';
import { statesIn } from '#lib/model/clusters/reading.ts';
import { faultIn } from '#lib/model/clusters/stated-fault.ts';

import { rabbitmq } from './rabbitmq.ts';

const statesOf = (endpoint: string, value: JsonValue, memberId: string) =>
  statesIn(
    evaluateAll(rabbitmq.fields[endpoint] ?? {}, { kind: 'json', value }, 'n', { memberId }).states,
  ).map(({ words, state }) => `${words} is ${state?.is}`);

test('a node has only its own states, although it lists those of all', () => {
  const hosts = [{ name: 'shop', cluster_state: { a: 'stopped', b: 'running' } }];
  assert.deepEqual(statesOf('vhosts', hosts, 'a'), ['cluster_state: stopped is fault']);
  assert.deepEqual(statesOf('vhosts', hosts, 'b'), []);
  const nodes = [
    { name: 'a', partitions: ['b'] },
    { name: 'b', partitions: [] },
  ];
  assert.deepEqual(statesOf('nodes', nodes, 'a'), ['partitions: not empty is fault']);
  assert.deepEqual(statesOf('nodes', nodes, 'b'), []);
});

test('the limit of a node is its fault, and that of Quorate’s user isn’t', () => {
  assert.equal(faultIn('connection refused: node connection limit (5) is reached'), 'connection-limit');
  assert.equal(faultIn('user connection limit (5) is reached'), undefined);
});
