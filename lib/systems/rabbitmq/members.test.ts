import assert from 'node:assert/strict';
import { test } from 'node:test';

import { isMembers } from '#lib/model/clusters/reading.ts';
import type { Reading } from '#lib/model/clusters/reading.ts';

import { fieldsIn } from '../testdata/recording.ts';

import { rabbitmq } from './rabbitmq.ts';

const BODY = `rabbitmq_identity_info{rabbitmq_node="rabbit@a"} 1
erlang_vm_dist_node_state{peer="rabbit2@b"} 3
erlang_vm_dist_node_state{peer="shell@c"} 3
`;

const idsAfter = (known: Reading['fields']): string => {
  const { members } = fieldsIn(rabbitmq, 'metrics', BODY, known);
  assert.ok(isMembers(members));
  return members.map(({ id }) => id).join(' ');
};

void test('a connection with an unusual name is a node only if it is registered, or stays', () => {
  const earlier = fieldsIn(rabbitmq, 'metrics', BODY);
  assert.equal(idsAfter({}), 'rabbit2@b rabbit@a');
  assert.equal(idsAfter({ ...earlier, registered: ['rabbit@a'] }), 'rabbit2@b rabbit@a');
  assert.equal(idsAfter({ registered: ['shell@c'] }), 'rabbit2@b rabbit@a shell@c');
  assert.equal(idsAfter(earlier), 'rabbit2@b rabbit@a shell@c');
});
