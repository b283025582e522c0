import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createWorld } from '#lib/detection/from-series/testdata/world.ts';
import { placeOf } from '#lib/detection/witnesses.ts';
import type { Sighting } from '#lib/detection/witnesses.ts';
import type { NodeSelection } from '#lib/model/clusters/selection.ts';

import { ask, summaryOf, waitingIn } from './testdata/stops.ts';

const UP: Sighting = {
  decision: { state: 'up', flags: [], certainty: { kind: 'certain', confidence: 1 } },
  phi: 0,
  silentMs: 100,
};
const job = (size: number, more = {}) => ({
  name: 'web',
  static_configs: [{ targets: Array.from({ length: size }, (_, i) => `h${i}:80`) }],
  ...more,
});

const start = (config: object = {}) => {
  const { run, step, inspect } = createWorld(JSON.stringify(config));
  return {
    run,
    answer: (names: Partial<NodeSelection>) => summaryOf(ask(...inspect(), names)),
    waiting: (...nodes: string[]) => waitingIn(...inspect(), nodes).join(),
    /** For five seconds, the nodes that aren't called `silent` respond to us or to their observer. */
    hear: (body = (_node: string): string => '') => {
      for (let i = 0; i < 10; i += 1) {
        const [state, at] = inspect();
        const relayed = [...state.nodes.values()]
          .map(({ runtime }) => runtime.plan)
          .filter(({ via }) => via !== undefined);
        const nodes = new Map(relayed.map((plan) => [placeOf(plan), UP]));
        step({ kind: 'witnessed', testimony: { observer: 'oslo', madeAt: at, isDelayed: false, nodes } });
        for (const { key, node, reads } of state.probes().values()) {
          if (node.startsWith('silent') || (reads === null && nodes.size > 0)) continue;
          const times = { sentAt: at, at, monoAt: at, rttMs: 1 };
          step({
            kind: 'answer',
            key,
            answer: { ...times, outcome: 'ok', error: null, status: 200, body: Buffer.from(body(node)) },
          });
        }
        run({}, 500);
      }
    },
  };
};
const srvr = (node: string): string =>
  `Zxid: 0x100000000\nMode: ${node.startsWith('a') ? 'leader' : 'follower'}\n`;
const membersOf = (...names: string[]) => names.map((node) => ({ node, address: `${node}:2181` }));

test('members that are read from series count while their samples are recent', () => {
  const { run, answer, waiting } = start();
  const b = ['looking_count 1', 'quorum_size 3'];
  const a = [...b, 'synced_followers 2'];
  run({ a, b, c: b });
  assert.deepEqual(
    [answer({ host: ['a'] }), answer({ node: ['a', 'b'] }), waiting('c')],
    ['yes', 'no too-few', ''],
  );
  run({ a, b }, 15_000);
  assert.deepEqual([answer({ host: ['a'] }), waiting('c')], ['unknown too-few-known', 'c unread']);
});

test('nodes behind an observer count only while it reports', () => {
  const via = 'oslo';
  const { run, hear, answer, waiting } = start({
    heartbeats: [job(2, { via })],
    clusters: [{ name: 'zk', system: 'zookeeper', via, members: membersOf('a', 'b', 'c') }],
  });
  const replies = () => [answer({ host: ['h0'] }), answer({ host: ['b'] }), waiting('h1:80', 'c')];
  hear(srvr);
  assert.deepEqual(replies(), ['yes', 'yes voters', '']);
  run({}, 1000);
  assert.deepEqual(replies(), ['unknown too-few-known', 'unknown too-few-known', 'h1:80 unread,c unread']);
});

test('a cluster of which only seeds are known may have a member on any host', () => {
  const answers = (...hosts: string[]) => {
    const { hear, answer } = start({
      heartbeats: [job(2)],
      clusters: [{ name: 'zk', system: 'zookeeper', seeds: hosts.map((host) => `${host}:2181`) }],
    });
    hear(srvr);
    return [answer({ host: ['h0'] }), answer({ node: ['h0:80'] })];
  };
  assert.deepEqual(answers('silent'), ['unknown seeds', 'yes']);
  assert.deepEqual(answers('b'), ['unknown seeds', 'yes']);
  assert.deepEqual(answers('a', 'b', 'c'), ['yes', 'yes']);
});

test('a cluster whose system isn’t detected is no plain group', () => {
  const { hear, answer } = start({ clusters: [{ name: 'x', members: membersOf('a', 'b', 'silent') }] });
  hear();
  assert.equal(answer({ node: ['a'] }), 'unknown undetected');
});

test('a large plain group needs one node that is heard', () => {
  const { run, hear, answer } = start({ heartbeats: [job(300)] });
  const host = Array.from({ length: 300 }, (_, i) => `h${i}`);
  hear();
  assert.deepEqual([answer({ host: host.slice(1) }), answer({ host })], ['yes', 'no none-left']);
  run({}, 15_000);
  assert.notEqual(answer({ host: ['h0'] }), 'yes');
});
