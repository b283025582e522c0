import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { after, test } from 'node:test';

import { Writer } from '@platformatic/kafka';

import { bodyOf } from '#lib/consensus/readings/body.ts';
import { evaluateAll } from '#lib/consensus/readings/rules.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import { toHostPort } from '#lib/model/targets/host-port.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { createProber } from '../service/probers.ts';
import type { Prober } from '../service/probers.ts';
import { kafka } from './kafka.ts';
import type { KafkaRequest } from './requests.ts';
import { startKafkaNode } from './testdata/kafka-node.ts';
import type { KafkaState, Partition } from './testdata/kafka-node.ts';

const clock = { wall: () => Date.now(), mono: () => performance.now() };
const proberOf = (port: number, request: KafkaRequest, others: readonly number[] = []): Prober => {
  const target = {
    kind: 'wire' as const,
    protocol: 'kafka',
    host: '127.0.0.1',
    port,
    isTls: false,
    request,
    others: others.map((other) => toHostPort(`127.0.0.1:${other}`)),
    access: OPEN_ACCESS,
  };
  const prober = createProber(target, { clock, connector: createConnector(), onReset: () => undefined });
  after(() => prober.close());
  return prober;
};
const answerOf = (prober: Prober): Promise<ProbeAnswer> =>
  new Promise((resolve) => void prober.probe(false, resolve));
/** The response to one request, as JSON. */
const read = async (state: KafkaState, request: KafkaRequest): Promise<unknown> => {
  const { port } = await startKafkaNode(state);
  const { outcome, error, body } = await answerOf(proberOf(port, request));
  assert.equal(outcome, 'ok', error ?? '');
  return JSON.parse(Buffer.from(body ?? []).toString());
};

const NOT_LEADER = 6;
const CONTROLLERS = [1, 2, 3].map((id) => ({ id, host: `10.0.0.${id}`, port: 9093 }));
const LOG = {
  leader: 1,
  epoch: 7,
  highWatermark: 101,
  voters: [
    { id: 1, endOffset: 105, fetchedAt: 50_000 },
    { id: 2, endOffset: 101, fetchedAt: 49_800 },
    { id: 3, endOffset: 90, fetchedAt: 40_000 },
  ],
  observers: [
    { id: 4, endOffset: 101, fetchedAt: 49_900 },
    { id: 5, endOffset: 0, fetchedAt: -1 },
  ],
};

test('the leading controller reports how far each replica is, and which ones have stopped fetching', async () => {
  const said = await read({ role: 'controller', controllers: CONTROLLERS, quorum: LOG }, 'member');
  assert.deepEqual(said, {
    clusterId: 'c',
    role: 'leader',
    nodeId: '1',
    leaderId: 1,
    leaderEpoch: 7,
    voters: [1, 2, 3],
    committedOffset: '100',
    lastOffset: '104',
    replicas: [
      { replicaId: 2, lastOffset: '100', lastFetchMs: 200, fetches: true },
      { replicaId: 3, lastOffset: '89', lastFetchMs: 10_000, fetches: false },
      { replicaId: 4, lastOffset: '100', lastFetchMs: 100, fetches: true },
      { replicaId: 5, lastOffset: '-1', lastFetchMs: null, fetches: false },
    ],
  });
});

test('every other node reports whom it follows, as far as it knows and we may ask', async () => {
  const follower: KafkaState = {
    role: 'controller',
    controllers: CONTROLLERS,
    controllerId: 3,
    quorum: NOT_LEADER,
    follows: { leader: 3, epoch: 9 },
  };
  const rules = kafka.fields.member ?? assert.fail();
  const reported = async (state: KafkaState): Promise<unknown[]> => {
    const text = JSON.stringify(await read(state, 'member'));
    const body = bodyOf('json', Buffer.from(text), rules) ?? assert.fail(text);
    const { role, leader, term, appliedIndex, denial } = evaluateAll(rules, body, 'a');
    return [role, leader, term, appliedIndex, denial];
  };
  assert.deepEqual(await reported(follower), ['follower', 3, 9, null, null]);
  assert.deepEqual(
    await reported({ ...follower, follows: null }),
    ['follower', 3, null, null, null],
    'without the permission to fetch, there is no epoch',
  );
  assert.deepEqual(await reported({ ...follower, follows: { leader: -1, epoch: 10 } }), [
    ...['candidate', null, 10],
    ...[null, null],
  ]);
  assert.deepEqual(
    await reported({ ...follower, follows: null, deniesCluster: true }),
    ['follower', null, null, null, null],
    'a denial doesn’t mean that it has no leader',
  );
  assert.deepEqual(await reported({ role: 'controller' }), [
    ...[null, null, null, null],
    'it denies Describe on Cluster',
  ]);
  assert.deepEqual(await reported({ role: 'broker', appliedOffset: 4711 }), [
    ...['observer', null, null],
    ...['4711', null],
  ]);
});

test('Redpanda speaks the same protocol, but has no such quorum, and the response says so', async () => {
  const { denial } = (await read({ role: 'broker', hasQuorum: false }, 'member')) as { denial?: string };
  assert.match(denial ?? '', /^it has no KRaft quorum/);
});

test('a broker lists the controllers and all brokers, even those out of service', async () => {
  const brokers = [
    { id: 3, host: '10.0.0.3', port: 9092 },
    { id: 4, host: 'fd00::4', port: 9092 },
    { id: 5, host: '10.0.0.5', port: 9092, isFenced: true },
  ];
  const said = await read({ role: 'broker', controllers: CONTROLLERS, brokers, quorum: LOG }, 'members');
  const entry = (id: number, isVoter: boolean, url: string) => ({
    id: String(id),
    name: `kafka-${id}`,
    isVoter,
    urls: [`http://${url}`],
  });
  assert.deepEqual(said, {
    clusterId: 'c',
    fenced: [{ id: '5', isFenced: true }],
    clientAddresses: ['10.0.0.3:9092 10.0.0.3:9093 3', '[fd00::4]:9092 [fd00::4]:9092 4'],
    members: [
      ...[1, 2, 3].map((id) => entry(id, true, `10.0.0.${id}:9093`)),
      entry(4, false, '[fd00::4]:9092'),
      entry(5, false, '10.0.0.5:9092'),
    ],
  });
});

test('in Kafka 3.9, a broker that has left the list stays a member while it has replicas', async () => {
  const place = (id: number, isFenced = false) => ({ id, host: `10.0.0.${id}`, port: 9092, isFenced });
  const brokersIn = async (brokers: readonly ReturnType<typeof place>[], replicas: readonly number[]) => {
    const topics = { orders: [{ leader: 4, replicas, inSync: [4] }] };
    const state = { role: 'broker', newest: [2, 1], controllers: CONTROLLERS, quorum: LOG } as const;
    const said = (await read({ ...state, brokers, topics }, 'members')) as {
      members: { id: string }[];
      clientAddresses: string[];
    };
    return [said.members.map(({ id }) => id).join(' '), said.clientAddresses.length];
  };
  assert.deepEqual(await brokersIn([place(4), place(5)], [4, 5]), ['1 2 3 4 5', 2]);
  assert.deepEqual(await brokersIn([place(4), place(5, true)], [4, 5]), ['1 2 3 4 5', 1]);
  assert.deepEqual(await brokersIn([place(4), place(5, true)], [4]), ['1 2 3 4', 1]);
});

test('in Kafka 3.9, only the list of members asks for all topics while a broker is away', async () => {
  const node = await startKafkaNode({ role: 'broker' });
  const first = { id: 4, host: '127.0.0.1', port: node.port };
  const topics = { orders: [{ leader: 4, replicas: [4, 5], inSync: [4] }] };
  const state = { role: 'broker', newest: [2, 1], controllers: CONTROLLERS, quorum: LOG, topics } as const;
  node.become({ ...state, brokers: [first, { ...first, id: 5 }] });
  const probers = [proberOf(node.port, 'consumers'), proberOf(node.port, 'members')];
  for (const prober of probers) await answerOf(prober);
  node.become({ ...state, brokers: [first] });
  for (const prober of [...probers, proberOf(node.port, 'member')])
    assert.equal((await answerOf(prober)).outcome, 'ok');
  assert.equal(node.metadataReads(), 1);
});

test('a version before 3.9 is named, with what reads it', async () => {
  for (const role of ['broker', 'controller'] as const)
    assert.deepEqual(await read({ role, newest: [1, 1] }, 'member'), {
      denial: 'it is older than Kafka 3.9; use `system: kafka-exporter`',
    });
});

const TOPICS: KafkaState = {
  role: 'broker',
  topics: {
    orders: [
      { leader: 1, replicas: [1, 2, 3], inSync: [1, 2, 3] },
      { leader: -1, replicas: [2, 3, 1], inSync: [2] },
    ],
    secret: [{ leader: 2, replicas: [2], inSync: [2] }],
  },
  minInSync: { orders: '2' },
};
const REPLICA_SETS = ['2 1 2 3', '2 2', '? 2'];
const PARTITIONS = [
  {
    id: 'orders-0',
    leader: 1,
    replicas: 3,
    inSync: 3,
    minInSync: 2,
    replicaIds: '1 2 3',
    inSyncIds: '1 2 3',
  },
  { id: 'orders-1', leader: null, replicas: 3, inSync: 1, minInSync: 2, replicaIds: '1 2 3', inSyncIds: '2' },
  { id: 'secret-0', leader: 2, replicas: 1, inSync: 1, minInSync: null, replicaIds: '2', inSyncIds: '2' },
];

test('lists the partitions of all topics, however many responses that takes, and doesn’t repeat a denied request', async () => {
  const node = await startKafkaNode(TOPICS);
  const prober = proberOf(node.port, 'partitions');
  for (let round = 0; round < 3; round += 1) {
    const { body } = await answerOf(prober);
    assert.deepEqual(JSON.parse(Buffer.from(body ?? []).toString()), {
      partitions: PARTITIONS,
      replicaSets: REPLICA_SETS,
    });
  }
  assert.equal(node.settingsReads(), 4);
});

/** A broker that leads all partitions. `list` returns the replicas of each, and those that are in sync. */
const startLeader = async (more: Partial<KafkaState> = {}) => {
  const node = await startKafkaNode({ role: 'broker' });
  const prober = proberOf(node.port, 'partitions');
  const brokers = [{ id: 1, host: '127.0.0.1', port: node.port }];
  const list = async (...orders: readonly Omit<Partition, 'leader'>[]): Promise<string[]> => {
    node.become({
      role: 'broker',
      brokers,
      topics: { orders: orders.map((each) => ({ ...each, leader: 1 })) },
      ...more,
    });
    const { outcome, body } = await answerOf(prober);
    assert.equal(outcome, 'ok');
    const { partitions }: { partitions: typeof PARTITIONS } = JSON.parse(Buffer.from(body ?? []).toString());
    return partitions.map(
      ({ replicas, replicaIds, inSyncIds }) => `${replicas}: ${replicaIds} / ${inSyncIds}`,
    );
  };
  return { list, reads: node.reassignmentReads };
};
const MOVING = { replicas: [1, 2, 3], inSync: [1, 2], adding: [3] };

test('a replica that is being added is not missing, but one that falls behind meanwhile or afterwards is', async () => {
  const { list, reads } = await startLeader();
  assert.deepEqual(await list({ replicas: [1, 2], inSync: [1, 2] }), ['2: 1 2 / 1 2']);
  assert.equal(reads(), 0);
  assert.deepEqual(await list(MOVING, { ...MOVING, inSync: [1] }, { replicas: [1, 2, 3], inSync: [1, 2] }), [
    '2: 1 2 / 1 2',
    '2: 1 2 / 1',
    '3: 1 2 3 / 1 2',
  ]);
  const moved = { replicas: [1, 2, 3], inSync: [1, 2] };
  assert.deepEqual(await list(moved), ['2: 1 2 / 1 2'], 'it may have ended between the two requests');
  assert.deepEqual(await list(moved), ['3: 1 2 3 / 1 2']);
});

test('without the permission to list reassignments, the partitions are still read, and the request isn’t repeated', async () => {
  const { list, reads } = await startLeader({ deniesReassignments: true });
  for (let round = 0; round < 3; round += 1) assert.deepEqual(await list(MOVING), ['3: 1 2 3 / 1 2']);
  assert.equal(reads(), 1);
});

test('of many topics, only those whose setting decides the verdict are read every time', async () => {
  const names = Array.from({ length: 150 }, (_, i) => `t${i}`);
  const node = await startKafkaNode({
    role: 'broker',
    topics: Object.fromEntries(
      names.map((name) => [name, [{ leader: 1, replicas: [1, 2], inSync: name === 't0' ? [1] : [1, 2] }]]),
    ),
    minInSync: Object.fromEntries(names.map((name) => [name, name === 't1' ? '2' : '1'])),
  });
  const prober = proberOf(node.port, 'partitions');
  await answerOf(prober);
  await answerOf(prober);
  assert.equal(node.settingsReads(), names.length + 2);
});

test('a request about the whole cluster goes to a broker, whichever address is configured', async () => {
  const broker = await startKafkaNode({ ...TOPICS, brokers: [] });
  const controller = await startKafkaNode({ role: 'controller', quorum: NOT_LEADER });
  const found = async (others: readonly number[]): Promise<unknown> => {
    const { body } = await answerOf(proberOf(controller.port, 'partitions', others));
    return JSON.parse(Buffer.from(body ?? []).toString());
  };
  assert.deepEqual(await found([broker.port]), { partitions: PARTITIONS, replicaSets: REPLICA_SETS });
  assert.deepEqual(await found([]), {}, 'controllers know no partitions');
});

test('brokers that the seed has listed are asked when it is gone, also after a change of the active controller', async () => {
  const other = await startKafkaNode(TOPICS);
  const seed = await startKafkaNode({ ...TOPICS, brokers: [{ id: 2, host: '127.0.0.1', port: other.port }] });
  const controller = await startKafkaNode({ role: 'controller', quorum: NOT_LEADER });
  const ask = (): Promise<ProbeAnswer> => answerOf(proberOf(controller.port, 'partitions', [seed.port]));
  await ask();
  seed.stopListening();
  assert.equal((await ask()).outcome, 'ok');
  assert.equal(other.settingsReads(), 2);
});

test('a stopped node refuses connections, and one that closes them isn’t a Kafka node', async () => {
  const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  assert.equal((await answerOf(proberOf(port, 'member'))).outcome, 'reset');
  server.close();
  await once(server, 'close');
  const { outcome, error } = await answerOf(proberOf(port, 'member'));
  assert.equal(outcome, 'refused');
  assert.match(error ?? '', new RegExp(`127\\.0\\.0\\.1:${port}`));
});

test('consumer groups and the ends of their partitions are read from all brokers; one may be silent', async () => {
  const groups = [
    { id: 'billing', state: 'Stable', members: 2, committed: { orders: [90, 100] } },
    { id: 'search', state: 'CompletingRebalance', members: 1, committed: { orders: [-1, 7] } },
    { id: 'secret', state: 'Stable', members: 1, committed: null },
    { id: 'connect', state: 'Stable', members: 3, protocolType: 'connect', committed: {} },
  ];
  const leader = await startKafkaNode({ role: 'broker', ends: { orders: [100, 100] } });
  const closed = createServer().listen(0, '127.0.0.1');
  await once(closed, 'listening');
  const silent = (closed.address() as AddressInfo).port;
  closed.close();
  const coordinator = await startKafkaNode({ role: 'broker' });
  const brokers = [coordinator.port, leader.port, silent].map((port, i) => ({
    id: i + 1,
    host: '127.0.0.1',
    port,
  }));
  const partition = { replicas: [2, 3], inSync: [2] };
  const topics = {
    orders: [
      { ...partition, leader: 2 },
      { ...partition, leader: 3 },
    ],
  };
  coordinator.become({ role: 'broker', brokers, groups, topics });
  const prober = proberOf(coordinator.port, 'consumers');
  const read = async (): Promise<unknown> => {
    const { outcome, error, body } = await answerOf(prober);
    assert.equal(outcome, 'ok', error ?? '');
    return JSON.parse(Buffer.from(body ?? []).toString());
  };
  const said = (silentBrokers: number) => ({
    total: 3,
    silentBrokers,
    consumerGroups: [
      {
        id: 'billing',
        state: 'stable',
        members: 2,
        offsets: [
          ['orders-0', 90, 100],
          ['orders-1', 100, 100],
        ],
      },
      { id: 'search', state: 'rebalancing', members: 1, offsets: [['orders-1', 7, 100]] },
    ],
  });
  assert.deepEqual(await read(), said(1));
  coordinator.become({ role: 'broker', brokers: brokers.slice(0, 2), groups, topics });
  assert.deepEqual(await read(), said(0));
});

test('an election is unclean if the controllers recorded that the new leader must recover', async () => {
  /** A change of a partition; `tags` are its changed fields. */
  const change = (partition: number, tags: Readonly<Record<number, Buffer>>): Buffer => {
    const writer = Writer.create().appendUnsignedVarInt(1).appendUnsignedVarInt(5).appendUnsignedVarInt(2);
    writer.appendInt32(partition).appendUUID('00000000-0000-0000-0000-000000000000');
    writer.appendUnsignedVarInt(Object.keys(tags).length);
    for (const [tag, value] of Object.entries(tags))
      writer.appendUnsignedVarInt(Number(tag)).appendUnsignedVarInt(value.length).append(value);
    return writer.buffer;
  };
  const leader = Buffer.from([0, 0, 0, 2]);
  const records = [
    Buffer.from([1, 20, 0, 0]),
    change(0, { 1: leader }),
    change(1, { 0: Buffer.from([2, 0, 0, 0, 2]), 1: leader, 5: Buffer.from([1]) }),
    change(1, { 5: Buffer.from([0]) }),
  ];
  const quorum = { ...LOG, highWatermark: records.length };
  const controller = await startKafkaNode({ role: 'controller', quorum, records });
  const controllers = [{ id: 1, host: '127.0.0.1', port: controller.port }];
  const broker = await startKafkaNode({ ...TOPICS, controllers, quorum, topics: { orders: [] } });
  const prober = proberOf(broker.port, 'elections');
  const read = async (): Promise<unknown> =>
    JSON.parse(Buffer.from((await answerOf(prober)).body ?? []).toString());
  assert.deepEqual(await read(), { readTo: '4', unclean: ['2 orders-1'] });
  assert.deepEqual(await read(), { readTo: '4', unclean: [] }, 'each is reported once');

  const denied = await startKafkaNode({ role: 'controller', quorum });
  broker.become({ ...TOPICS, controllers: [{ id: 1, host: '127.0.0.1', port: denied.port }], quorum });
  const other = proberOf(broker.port, 'elections');
  assert.deepEqual(JSON.parse(Buffer.from((await answerOf(other)).body ?? []).toString()), {});
});
