import assert from 'node:assert/strict';
import { test } from 'node:test';

import { clientAddress } from '#lib/consensus/readings/addresses.ts';
import { isMembers } from '#lib/model/clusters/reading.ts';

import { fieldsIn } from '../testdata/recording.ts';
import { simulate } from '../testdata/simulate.ts';

import { zookeeper } from './zookeeper.ts';

const SERVERS = [1, 2, 3, 4, 5].map((i) => `server.${i}=h${i}:2888:3888:participant`).join('\n');

test('the leader’s count of its followers shows that voters that aren’t monitored are off', () => {
  const shown = (followers: number): unknown[] => {
    const moments = simulate(zookeeper, {
      port: 2181,
      members: 3,
      endMs: 2000,
      respond: (member, target) => {
        if (!('send' in target)) return { outcome: 'refused' };
        const replies: Readonly<Record<string, string>> = {
          srvr: `Zxid: 0x100000000\nMode: ${member === 'n1' ? 'leader' : 'follower'}\n`,
          conf: SERVERS,
          mntr: member === 'n1' ? `zk_synced_followers\t${followers}\n` : '',
        };
        return { body: replies[target.send ?? ''] ?? '' };
      },
    });
    const { quorum, sentence } = moments.at(-1)?.cluster.status ?? assert.fail();
    return [quorum?.voters, quorum?.margin.pessimistic, quorum?.margin.optimistic, sentence.code];
  };
  assert.deepEqual(shown(2), [5, 0, 0, 'verdict.at-risk']);
  assert.deepEqual(shown(3), [5, 0, 1, 'verdict.known-voters']);
});

test('members are found at the port of our scheme', () => {
  const found = (plain: number, secure: number, scheme: string): string | null => {
    const conf = `clientPort=${plain}\nsecureClientPort=${secure}\n${SERVERS}`;
    const { members } = fieldsIn(zookeeper, 'membership', conf);
    assert.ok(isMembers(members));
    return clientAddress(members[1] ?? assert.fail(), scheme, false);
  };
  assert.equal(found(-1, 2281, 'https'), 'h2:2281');
  assert.equal(found(2181, 2281, 'https'), 'h2:2281');
  assert.equal(found(2181, 2281, 'http'), 'h2:2181');
  assert.equal(found(2181, -1, 'https'), 'h2:2181', 'one port may serve both');
});

test('members on one host, whose client ports aren’t configured, are only counted', () => {
  const servers = [1, 2, 3].map((i) => `server.${i}=h:288${i}:388${i}:participant`).join('\n');
  const { members, size } = fieldsIn(zookeeper, 'membership', `clientPort=2181\n${servers}`);
  assert.deepEqual([members, size], [null, 3]);
});
