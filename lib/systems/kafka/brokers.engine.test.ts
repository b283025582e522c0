import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import type { TestContext } from 'node:test';

import { freePort } from '#bench/harness/ports.ts';

import { watchCluster } from '../testdata/watch-cluster.ts';
import { startKafkaNode } from './testdata/kafka-node.ts';
import type { KafkaState } from './testdata/kafka-node.ts';

const IDS = [1, 2, 3];
const NOT_LEADER = 6;
const WHOLE = { leader: 1, replicas: IDS, inSync: IDS };
const quorumWithout = (silent: number | null) => ({
  leader: 1,
  epoch: 7,
  highWatermark: 100,
  voters: IDS.map((id) => ({ id, endOffset: 100, fetchedAt: id === silent ? 0 : 50_000 })),
  observers: [],
});

interface Setup {
  /** Whether nothing listens at the controllers' addresses. */
  readonly isClosed?: boolean;
  /** 1: each node has both roles. */
  readonly firstBroker?: number;
  readonly state?: Partial<KafkaState>;
  readonly settings?: object;
}

/** Monitors three controllers and three brokers. */
const start = async (t: TestContext, { isClosed = false, firstBroker = 1, state, settings }: Setup) => {
  const quorum = quorumWithout(null);
  const controllers = await Promise.all(
    IDS.map(async (id) => {
      const own = { quorum: id === 1 ? quorum : NOT_LEADER, follows: { leader: 1, epoch: 7 } };
      const port = isClosed ? await freePort() : (await startKafkaNode({ role: 'controller', ...own })).port;
      return { id, host: '127.0.0.1', port };
    }),
  );
  const nodes = await Promise.all(IDS.map(() => startKafkaNode({ role: 'broker' })));
  const brokers = nodes.map(({ port }, i) => ({ id: firstBroker + i, host: '127.0.0.1', port }));
  const usual = {
    controllers,
    brokers,
    quorum,
    appliedOffset: 99,
    topics: { orders: [WHOLE] },
    minInSync: { orders: '2', 'tmp.a': '1' },
  };
  const change = (next?: Partial<KafkaState>): void =>
    nodes.forEach((node) => node.become({ role: 'broker', ...usual, ...state, ...next }));
  change();
  const watch = watchCluster({
    name: 'events',
    system: 'kafka',
    seeds: [`127.0.0.1:${brokers[0]?.port}`],
    ...settings,
  });
  t.after(watch.stop);
  return {
    ...watch,
    nodes,
    change,
    untilYes: () =>
      watch.until(
        'a node may stop',
        async ({ level }) => level === 'healthy' && (await watch.okToStop('kafka-2')).answer === 'yes',
      ),
    untilWhy: (code: string) =>
      watch.until(code, ({ leader, why }) => leader?.state === 'one' && why?.code === code),
  };
};

void describe('Kafka by its brokers', { concurrency: true }, () => {
  void test('a broker that takes no new clients stops some writes, although its controller answers', async (t) => {
    const { nodes, clients, until, untilYes, untilWhy, okToStop } = await start(t, {});
    await untilYes();
    await until('the broker was reached', () => clients()?.members.get('kafka-3')?.outcome === 'ok');
    nodes[2]?.stopListening();
    const { findings } = await untilWhy('why.no-connections');
    assert.partialDeepStrictEqual(findings, [{ effect: 'stops-some-writes', subjects: ['kafka-3'] }]);
    assert.notEqual((await okToStop('kafka-2')).answer, 'yes');
  });

  for (const firstBroker of [1, 4])
    void test(`brokers from id ${firstBroker} tell about controllers whose listener is closed`, async (t) => {
      const { until, untilYes, change } = await start(t, { isClosed: true, firstBroker });
      assert.equal((await untilYes()).leader?.node, 'kafka-1');
      change({ quorum: quorumWithout(3) });
      await until('no voter is spare', ({ quorum }) => quorum?.margin.optimistic === 0);
    });

  void test('min.insync.replicas is read again before a yes', async (t) => {
    const { untilYes, change, okToStop } = await start(t, {});
    await untilYes();
    change({ minInSync: { orders: '3' } });
    assert.notEqual((await okToStop('kafka-2')).answer, 'yes');
  });

  void test('refused writes name the partition and the brokers, and end with a lower min.insync.replicas', async (t) => {
    const { until, untilWhy, change } = await start(t, {
      state: { topics: { orders: [{ ...WHOLE, inSync: [1] }] } },
    });
    const { sentence, why } = await untilWhy('why.replicas-behind');
    assert.deepEqual(
      [sentence.code, sentence.params.names, why?.params.nodes],
      ['verdict.refuses', 'orders-0', 'kafka-2, kafka-3'],
    );
    change({ minInSync: { orders: '1' } });
    await until('writes work', (status) => status.sentence.code === 'verdict.no-spare');
  });

  void test('an offline log directory is named with its broker', async (t) => {
    const topics = { orders: [{ ...WHOLE, inSync: [1, 2], offline: [3] }] };
    const { untilWhy } = await start(t, { state: { topics, offlineLogs: ['/disk 2'] } });
    assert.equal((await untilWhy('why.log-offline')).why?.params.directories, 'kafka-3:/disk 2');
  });

  void test('a topic with one replica is named, and can be exempted', async (t) => {
    const state = { topics: { orders: [WHOLE], 'tmp.a': [{ leader: 2, replicas: [2], inSync: [2] }] } };
    const strict = await start(t, { state, settings: { exempt_topics: ['tmp'] } });
    const lenient = await start(t, { state, settings: { exempt_topics: ['tmp.*'] } });
    assert.equal((await strict.untilWhy('why.few-replicas')).why?.params.names, 'tmp.a-0');
    assert.equal((await lenient.untilYes()).quorum?.margin.optimistic, 1);
  });
});
