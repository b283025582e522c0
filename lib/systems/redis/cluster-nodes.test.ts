import assert from 'node:assert/strict';
import { test } from 'node:test';

import { groupsOf, membersOf, parseNodes, peersOf } from './cluster-nodes.ts';

const LINES = [
  'b 2001:db8::2:6379@16379,b.example master,fail - 9 8 2 disconnected 100-199 300',
  'a :6379@16379 myself,master - 0 0 1 connected 0-99 [100-<-b]',
  'c 10.0.0.3:6379@16379 slave,fail? a 9 8 1 connected',
  'd 10.0.0.4:6379@16379 master - 0 8 0 connected',
  'e 10.0.0.5:6379@16379 handshake - 0 0 0 connected',
  'f :0@0 slave,noaddr a 0 0 1 disconnected',
];

void test('reads members, links and shards from the list of nodes', () => {
  const nodes = parseNodes(LINES);
  assert.deepEqual(
    membersOf(nodes).map(({ id, urls }) => [id, ...urls].join(' ')),
    ['a', 'b http://[2001:db8::2]:6379', 'c http://10.0.0.3:6379', 'd http://10.0.0.4:6379'],
  );
  assert.deepEqual(
    peersOf(nodes).map(({ up }) => up),
    [false, false, true],
  );
  assert.deepEqual(
    groupsOf(nodes).map(({ id, leader, inSync }) => `${id} ${leader} ${inSync}`),
    ['0-99 a 2', '100-199, … null 0'],
  );
});

void test('a line that is cut off anywhere gives no invalid epoch', () => {
  for (const line of LINES)
    for (let end = 0; end < line.length; end += 1)
      assert.ok(parseNodes([line.slice(0, end)]).every(({ epoch }) => Number.isInteger(epoch)));
});
