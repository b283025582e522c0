import assert from 'node:assert/strict';
import { test } from 'node:test';

import { isMembers } from '#lib/model/clusters/reading.ts';
import { replayWatch } from '#lib/detection/service/testdata/replay.ts';

import { fieldsIn } from '../testdata/recording.ts';

import { rabbitmq } from './rabbitmq.ts';

for (const [metrics, api] of [
  ['15691', '15671'],
  ['15692', '15672'],
])
  void test(`a node at port ${metrics} has its peers there, and its API at ${api}`, () => {
    const body =
      'rabbitmq_identity_info{rabbitmq_node="rabbit@c"} 1\nerlang_vm_dist_node_state{peer="rabbit@b"} 3\n';
    const { members } = fieldsIn(rabbitmq, 'metrics', body, { url: `https://a:${metrics}/metrics` });
    assert.ok(isMembers(members));
    assert.equal(new URL(members[0]?.urls[0] ?? '').host, `b:${metrics}`);

    const ports = new Set<string>();
    const cluster = {
      name: 'work',
      system: 'rabbitmq',
      scheme: 'https',
      members: [{ node: 'a', address: `a:${metrics}` }],
      basic_auth: { username: 'quorate', password: 'secret' },
    };
    replayWatch({
      config: JSON.stringify({ clusters: [cluster] }),
      endMs: 0,
      respond: (target) => {
        if ('url' in target) ports.add(new URL(target.url).port);
        return null;
      },
    });
    assert.deepEqual(ports, new Set([metrics, api]));
  });
