import assert from 'node:assert/strict';
import { test } from 'node:test';

import { replayWatch } from '#lib/detection/service/testdata/replay.ts';

import { simulate } from '../testdata/simulate.ts';

import { kafka } from './kafka.ts';

/** The verdict on the controllers n1 to n3 and the brokers n4 to n6, seconds after some were killed. */
const verdict = (replicaSets: readonly string[] | null, ...killed: string[]): string => {
  const moments = simulate(kafka, {
    port: 9092,
    members: 6,
    endMs: 7000,
    killed: Object.fromEntries(killed.map((member) => [member, 0])),
    respond: (member, target) => {
      assert.ok(target.kind === 'wire');
      if (replicaSets === null && target.request !== 'member') return { outcome: 'refused' };
      const role = member === 'n1' ? 'leader' : 'controller';
      const own = member > 'n3' ? { role: 'broker' } : { role, leaderId: 'n1', leaderEpoch: 1 };
      return { body: JSON.stringify(target.request === 'member' ? own : { replicaSets }) };
    },
  });
  const { level, quorum, sentence, why } = moments.at(-1)?.cluster.status ?? assert.fail();
  const { lack, writes, limit } = sentence.params;
  const detail = lack ?? writes ?? limit ?? why?.params.assumes ?? '';
  return `${level} ${quorum?.margin.pessimistic} ${sentence.code.replace('verdict.', '')} ${detail}`.trim();
};

const BROKERS = '2 n4 n5 n6';

test('the margin is that of the weakest partition, if the controllers leave more', () => {
  assert.equal(verdict([BROKERS]), 'healthy 1 healthy');
  assert.equal(verdict([BROKERS, '2 n4 n5']), 'at-risk 0 no-spare partition');
  assert.equal(verdict([BROKERS, '1 n4']), 'at-risk 0 no-spare partition');
  assert.equal(verdict(['2 n4 n5 unmonitored']), 'healthy 1 healthy');
});

test('a broker that is down isn’t spare, although it is still listed as in sync', () => {
  assert.equal(verdict([BROKERS], 'n4'), 'at-risk 0 awaits');
});

test('the verdict says what it can’t read', () => {
  assert.equal(verdict(['? n4 n5']), 'healthy 1 healthy insync');
  assert.equal(verdict(null), 'unknown 1 no-broker partitions');
  assert.equal(verdict([]), 'healthy 1 healthy partitions');
});

test('without a majority of controllers, only partitions whose replicas are all up still work', () => {
  assert.equal(verdict([BROKERS], 'n2', 'n3'), 'at-risk -1 quorum-lost controllers');
  assert.equal(verdict([BROKERS, '1 n1 n2'], 'n2', 'n3'), 'at-risk -1 refuses some');
  assert.equal(verdict([BROKERS], 'n2', 'n3', 'n4'), 'lost -1 refuses all');
  assert.equal(verdict([], 'n2', 'n3'), 'at-risk -1 quorum-lost metadata');
});

test('a node that responds again isn’t in sync just because it is still listed', () => {
  const members = [1, 2, 3].map((i) => ({ node: `n${i}`, address: `10.77.0.${i}:9093` }));
  const moments = replayWatch({
    config: JSON.stringify({ clusters: [{ name: 'events', system: 'kafka', members }] }),
    endMs: 35_000,
    killed: [{ host: '10.77.0.3', at: 0 }],
    respond: (target, tMs) => {
      assert.ok(target.kind === 'wire');
      const isDown = target.host === '10.77.0.3' && tMs >= 0 && tMs < 5000;
      const own = {
        role: target.host === '10.77.0.1' ? 'leader' : 'controller',
        leaderId: 'n1',
        leaderEpoch: 1,
      };
      const body = JSON.stringify(target.request === 'member' ? own : { replicaSets: ['2 n1 n2 n3'] });
      return { afterMs: 1, status: null, outcome: isDown ? 'refused' : 'ok', body: isDown ? null : body };
    },
  });
  const codeAt = (ms: number) => moments.findLast(({ tMs }) => tMs <= ms)?.cluster.status.sentence.code;
  assert.deepEqual([18_000, 35_000].map(codeAt), ['verdict.awaits', 'verdict.healthy']);
});
