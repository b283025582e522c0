import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createWorld } from '#lib/detection/from-series/testdata/world.ts';
import type { NodeSelection } from '#lib/model/clusters/selection.ts';
import type { ProbeSpec } from '#lib/model/targets/probe.ts';

import { createConfirmation } from './confirmation.ts';
import { ask, summaryOf } from './testdata/stops.ts';

const ensemble = (name: string, more = {}) => ({
  name,
  system: 'zookeeper',
  members: [0, 1, 2].map((i) => ({ node: `${name}${i}`, address: `${name}${i}:2181` })),
  ...more,
});

const start = (config: object) => {
  const world = createWorld(JSON.stringify(config));
  const requested: string[] = [];
  const confirm = createConfirmation(
    world.inspect()[0],
    ({ key }) => void requested.push(key),
    (clusters) => world.step({ kind: 'asked', clusters }),
  );
  return {
    ...world,
    requested,
    /** Answers the probes twice a second; null: not this one. */
    hear: (
      seconds: number,
      outcomeOf = (_probe: ProbeSpec): 'ok' | 'refused' | 'timeout' | null => 'ok',
    ): void => {
      for (let i = 0; i < 2 * seconds; i += 1) {
        const [state, at] = world.inspect();
        for (const probe of state.probes().values()) {
          const outcome = outcomeOf(probe);
          if (outcome === null) continue;
          const body = Buffer.from(
            `Zxid: 0x100000000\nMode: ${probe.node.endsWith('0') ? 'leader' : 'follower'}\n`,
          );
          const result =
            outcome === 'ok'
              ? { error: null, status: 200, body }
              : { error: outcome, status: null, body: null };
          world.step({
            kind: 'answer',
            key: probe.key,
            answer: { sentAt: at, at, monoAt: at, rttMs: 1, outcome, ...result },
          });
        }
        world.run({}, 500);
      }
    },
    /** Asks now, and returns a function that repeats the question. */
    question: (names: Partial<NodeSelection>): (() => string) => {
      const askedAt = world.inspect()[1];
      const selection = { node: [], host: [], rack: [], zone: [], ...names };
      return () => summaryOf(confirm(selection, new Set(), askedAt, world.inspect()[1]));
    },
  };
};

test('a yes waits for every endpoint of the cluster and of its dependency, which many callers request once', () => {
  const { hear, question, requested } = start({
    clusters: [ensemble('db', { depends_on: ['dcs'] }), ensemble('dcs')],
  });
  hear(10);
  const answer = question({ node: ['db1'] });
  assert.deepEqual([answer(), question({ node: ['db2'] })()], ['unknown reading', 'unknown reading']);
  assert.ok(requested.some((key) => key.startsWith('dcs/')));
  assert.equal(new Set(requested).size, requested.length);
  hear(3, ({ job, intervalMs }) => (job === 'dcs' && intervalMs > 1000 ? null : 'ok'));
  assert.equal(answer(), 'unknown reading');
  hear(1);
  assert.equal(answer(), 'yes voters');
});

test('a job needs a new heartbeat of a node that stays', () => {
  const { hear, question } = start({
    heartbeats: [{ name: 'web', interval: '30s', static_configs: [{ targets: ['a:80', 'b:80'] }] }],
  });
  hear(5);
  const answer = question({ host: ['a'] });
  hear(1, ({ node }) => (node === 'a:80' ? 'ok' : null));
  assert.equal(answer(), 'unknown reading');
  hear(1);
  assert.equal(answer(), 'yes');
});

const b = ['looking_count 1', 'quorum_size 3'];
const a = [...b, 'synced_followers 2'];

test('series count once every member was scraped after the question', () => {
  const { run, question } = start({});
  run({ a, b, c: b });
  const answer = question({ node: ['b'] });
  run({ a, b }, 6000);
  assert.equal(answer(), 'unknown reading');
  run({ a, b, c: b }, 6000);
  assert.equal(answer(), 'yes');
});

test('a host is unknown while its first samples may be those of a cluster', () => {
  const { run, hear, inspect } = start({
    heartbeats: [{ name: 'hosts', static_configs: [{ targets: ['a:22'] }] }],
  });
  hear(5);
  run({ a, b, c: b }, 500);
  assert.equal(summaryOf(ask(...inspect(), { host: ['a'] })), 'unknown unclassified');
});

test('without a quorum, a member may stop if it still refuses connections, but not if it is only silent', () => {
  const { hear, question } = start({ clusters: [ensemble('db', { depends_on: ['dcs'] }), ensemble('dcs')] });
  const broken = ({ node }: ProbeSpec) => (node === 'dcs1' ? 'refused' : node === 'dcs2' ? 'timeout' : 'ok');
  hear(10);
  hear(60, broken);
  const answers = ['dcs0', 'dcs1', 'dcs2'].map((node) => question({ node: [node] }));
  const all = (): string => answers.map((answer) => answer().split(' ')[0]).join();
  assert.equal(all(), 'no,unknown,no');
  hear(1, broken);
  assert.equal(all(), 'no,yes,no');
});

test('a cluster that was never reached blocks only the host of its seed', () => {
  const { hear, inspect } = start({
    clusters: [ensemble('db'), { name: 'old', system: 'etcd', seeds: ['db2:2379'] }],
  });
  hear(40, ({ job }) => (job === 'old' ? 'refused' : 'ok'));
  const { answer, clusters } = ask(...inspect(), { host: ['db1'] });
  assert.deepEqual([answer, clusters.at(-1)?.reason.code], ['yes', 'stop.never-reached']);
  assert.notEqual(ask(...inspect(), { host: ['db2'] }).answer, 'yes');
});

test('a seed that has stopped is the whole cluster only if it led while it ran', () => {
  const reasonAfterStop = (seed: string) => {
    const { hear, inspect } = start({ clusters: [{ name: 'zk', system: 'zookeeper', seeds: [seed] }] });
    hear(10);
    hear(40, () => 'refused');
    return ask(...inspect(), { host: ['a'] }).clusters[0]?.reason.code;
  };
  assert.equal(reasonAfterStop('a:2180'), 'stop.already-down');
  assert.equal(reasonAfterStop('a:2181'), 'stop.seeds');
});
