import assert from 'node:assert/strict';
import { test } from 'node:test';

import { ask, summaryOf } from '#lib/maintenance/testdata/stops.ts';

import { simulate } from '../testdata/simulate.ts';

import { rabbitmq } from './rabbitmq.ts';

const ALL = ['r@1', 'r@2', 'r@3'];
const classic = { type: 'classic', durable: true, node: 'r@3' };
const replicated = (type: string, members: readonly string[]) => ({
  type,
  members,
  leader: members[0],
  node: members[0],
});

/**
 * As RabbitMQ 4.2 lists one queue beside a healthy one. With the totals, it leaves out those that are down, and the members
 * of streams.
 * @returns whether `n3` may stop, and the queues that are without a leader after it was killed
 */
const outcomeFor = (
  queue: {
    readonly node?: string | undefined;
    readonly type: string;
    readonly members?: readonly string[];
  },
  isOfCheck = false,
): string[] => {
  const answers: string[] = [];
  const moments = simulate(rabbitmq, {
    port: 15_692,
    endMs: 50_000,
    killed: { n3: 20_000 },
    settings: { basic_auth: { username: 'quorate', password: 'q' }, ...(isOfCheck && { write_check: {} }) },
    serve: ({ write }, tMs) =>
      write === null
        ? { outcome: 'ok', did: 'read' }
        : { outcome: tMs < 20_000 ? 'ok' : 'failed', did: 'write' },
    inspect: (state, at, tMs) =>
      void (tMs === 19_000 && answers.push(summaryOf(ask(state, at, { node: ['n3'] })))),
    respond: (member, target, tMs) => {
      const url = 'url' in target ? target.url : '';
      if (url.includes('/metrics'))
        return { body: `rabbitmq_identity_info{rabbitmq_node="r@${member.slice(1)}"} 1\n` };
      if (!url.includes('/api/queues')) return { body: '[]' };
      const runs = (node?: string): boolean => tMs < 20_000 || node !== 'r@3';
      const list = [
        { ...replicated('quorum', ALL), name: 'other' },
        { ...queue, name: 'q' },
      ].flatMap((each): object[] => {
        const whole = {
          ...each,
          vhost: '/',
          online: each.members?.filter(runs) ?? null,
          state: runs(each.node) ? 'running' : 'down',
        };
        if (!url.includes('totals')) return [whole];
        if (whole.state === 'down') return [];
        return [
          each.type === 'stream'
            ? { ...whole, members: undefined, leader: undefined, node: undefined }
            : whole,
        ];
      });
      return { body: JSON.stringify(list) };
    },
  });
  const { sentence, findings = [] } = moments.at(-1)?.cluster.status ?? assert.fail();
  if (isOfCheck) return findings.map(({ kind }) => kind).filter((kind) => kind.includes('write'));
  return [...answers, sentence.code === 'verdict.groups-leaderless' ? String(sentence.params.names) : 'none'];
};

void test('the node with the only copy of a queue may not stop, and the queue is named once it is down', () => {
  for (const queue of [classic, replicated('quorum', ['r@3']), replicated('stream', ['r@3'])])
    assert.deepEqual(outcomeFor(queue), ['no groups / q', '/ q'], queue.type);
});

void test('a stream with replicas goes on', () => {
  assert.deepEqual(outcomeFor(replicated('stream', ALL)), ['yes', 'none']);
});

void test('temporary queues don’t hold up a restart, and a yes says that it leaves them out', () => {
  for (const temporary of [{ exclusive: true }, { auto_delete: true }, { durable: false }])
    assert.deepEqual(outcomeFor({ ...classic, ...temporary }), ['yes queues', 'none']);
});

void test('a quorum queue with too few members leaves no margin, unlike a classic queue', () => {
  const marginWith = (queue: object) =>
    simulate(rabbitmq, {
      port: 15_692,
      endMs: 10_000,
      settings: { basic_auth: { username: 'quorate', password: 'q' } },
      respond: (member, target) => {
        const url = 'url' in target ? target.url : '';
        const metrics = `rabbitmq_identity_info{rabbitmq_node="r@${member.slice(1)}"} 1\nrabbitmq_raft_term{module="rabbit_khepri"} 1\n`;
        const queues = url.includes('/api/queues')
          ? [{ name: 'q', vhost: '/', state: 'running', ...queue }]
          : [];
        return { body: url.includes('/metrics') ? metrics : JSON.stringify(queues) };
      },
    }).at(-1)?.cluster.status.quorum?.margin.pessimistic;
  const quorum = (members: string[]) => ({ ...replicated('quorum', members), online: members });
  assert.deepEqual([quorum(ALL), classic, quorum(['r@3'])].map(marginWith), [1, 1, 0]);
});

test('while the API hangs at several nodes, as it does when one is cut off, no margin is promised', () => {
  const statusWith = (hanging: readonly string[]) => {
    const moments = simulate(rabbitmq, {
      port: 15_692,
      endMs: 21_000,
      settings: { basic_auth: { username: 'quorate', password: 'q' } },
      respond: (member, target, tMs) => {
        const url = 'url' in target ? target.url : '';
        const metrics = [
          `rabbitmq_identity_info{rabbitmq_node="r@${member.slice(1)}"} 1`,
          'rabbitmq_raft_term{module="rabbit_khepri"} 1',
        ];
        if (url.includes('/metrics')) return { body: `${metrics.join('\n')}\n` };
        if (!url.includes('/api/queues')) return { body: '[]' };
        const queue = { ...replicated('quorum', ALL), name: 'q', vhost: '/', online: ALL, state: 'running' };
        return tMs > 0 && hanging.includes(member)
          ? { outcome: 'timeout', status: null, afterMs: 5000 }
          : { body: JSON.stringify([queue]) };
      },
    });
    const { level, quorum } = moments.at(-1)?.cluster.status ?? assert.fail();
    return [level, quorum?.margin];
  };
  assert.deepEqual(statusWith(['n1', 'n2', 'n3']), ['unknown', { optimistic: 1, pessimistic: 0 }]);
  assert.deepEqual(statusWith(['n1']), ['healthy', { optimistic: 1, pessimistic: 1 }]);
});

void test('a failing write check is a partial outage if that is explained by some queues without a leader', () => {
  assert.deepEqual(outcomeFor(replicated('quorum', ['r@3']), true), ['some-writes-fail']);
  assert.deepEqual(outcomeFor(replicated('quorum', ALL), true), ['write-fails']);
});
