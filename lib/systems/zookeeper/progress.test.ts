import assert from 'node:assert/strict';
import { test } from 'node:test';

import { simulate } from '../testdata/simulate.ts';

import { zookeeper } from './zookeeper.ts';

interface Counters {
  writes: number;
  syncs?: number;
  sent?: number;
  outstanding?: number;
}

/** @param countersOf by member, and by the seconds since the start */
const findingsOf = (countersOf: (member: string, second: number) => Counters) =>
  simulate(zookeeper, {
    port: 2181,
    endMs: 5000,
    respond: (member, target, tMs) => {
      if (!('send' in target)) return { outcome: 'refused' };
      const {
        writes,
        syncs = writes,
        sent = 0,
        outstanding = 0,
      } = countersOf(member, 30 + Math.floor(tMs / 1000));
      const mode = member === 'n1' ? 'leader' : 'follower';
      const replies: Record<string, string> = {
        srvr: `Sent: ${sent}\nConnections: 2\nOutstanding: ${outstanding}\nZxid: 0x${(2 ** 32 + writes).toString(16)}\nMode: ${mode}\n`,
        mntr: `zk_cnt_fsynctime\t${syncs}\n`,
        conf: [1, 2, 3].map((i) => `server.${i}=h${i}:2888:3888:participant`).join('\n'),
      };
      return { body: replies[target.send ?? ''] ?? '' };
    },
  })
    .at(-1)
    ?.cluster.status.findings?.map(({ kind, subjects }) => [kind, ...subjects].join(' '));

test('a leader that syncs none of the committed writes isn’t spare', () => {
  assert.deepEqual(
    findingsOf((member, writes) => ({ writes, syncs: member === 'n1' ? 3 : writes })),
    ['no-spare', 'stuck n1'],
  );
  assert.deepEqual(
    findingsOf((_member, writes) => ({ writes, syncs: 0 })),
    [],
    'forceSync=no',
  );
});

test('requests that wait are a stall, unless the server is busy answering reads', () => {
  assert.equal(findingsOf(() => ({ writes: 7, outstanding: 13 }))?.[0], 'writes-stalled');
  assert.deepEqual(
    findingsOf((_member, second) => ({ writes: 7, outstanding: 13, sent: 5000 * second })),
    [],
  );
});

test('writes that each wait for seconds are slow', () => {
  assert.equal(
    findingsOf((_member, second) => ({ writes: Math.floor(second / 3), outstanding: 1 }))?.[0],
    'writes-slow',
  );
});
