import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { MonitorState } from '#lib/detection/state.ts';
import type { Ms } from '#lib/model/time.ts';
import { leftWith, searchCluster } from '#lib/systems/elasticsearch/testdata/cluster.ts';
import type { SearchCluster } from '#lib/systems/elasticsearch/testdata/cluster.ts';
import { systemOf } from '#lib/systems/registry.ts';
import { fieldsIn } from '#lib/systems/testdata/recording.ts';
import { REPLICA, resp, responding, sentinels, shards } from '#lib/systems/testdata/responses.ts';
import type { Respond } from '#lib/systems/testdata/responses.ts';
import { simulate } from '#lib/systems/testdata/simulate.ts';
import type { Simulation } from '#lib/systems/testdata/simulate.ts';

import { restartPlan } from './restart-plan.ts';
import { ask, summaryOf, waitingIn } from './testdata/stops.ts';

const system = (id: string) => systemOf(id) ?? assert.fail(id);

/** A question is `waiting`, `order`, or the digits of the members that stop. */
const reply = (state: MonitorState, at: Ms, question: string): string => {
  if (question === 'waiting') return waitingIn(state, at).join();
  if (question === 'order')
    return restartPlan(state, 'simulated', new Set(), at)
      .order.map(({ node }) => node)
      .join();
  return summaryOf(ask(state, at, { node: Array.from(question, (i) => `n${i}`) }));
};

/** Compares all replies over a cycle of the slowest poll, or longer; `→` separates those that follow each other. */
const check = (
  id: string,
  members: number,
  respond: Respond,
  expected: Record<string, string>,
  more: Partial<Simulation> = {},
): void => {
  const all = { waiting: '', ...expected };
  const seen = new Map(Object.keys(all).map((question): [string, string[]] => [question, []]));
  simulate(system(id), {
    port: 7000,
    members,
    endMs: -4000,
    respond: responding(respond),
    ...more,
    inspect: (state, at, tMs) => {
      if (tMs < -14_000 || at % 150 !== 0) return;
      for (const [question, replies] of seen) {
        const now = reply(state, at, question);
        if (now !== replies.at(-1)) replies.push(now);
      }
    },
  });
  assert.deepEqual(
    Object.fromEntries(seen.entries().map(([question, replies]) => [question, replies.join(' → ')])),
    all,
  );
};
const everyone = (members: number, obstacle: string): string =>
  Array.from({ length: members }, (_, i) => `n${i + 1} ${obstacle}`).join();

/** The controllers 1 to 3 and the brokers 4 to 6. A partition is `replicas in-sync minimum`; null: no broker is known. */
const kafka =
  (partitions: readonly string[] | null): Respond =>
  (i, request) => {
    if (request === 'member')
      return i > 3
        ? { role: 'broker' }
        : { role: i === 1 ? 'leader' : 'controller', leaderId: 1, leaderEpoch: 1 };
    if (request === 'members')
      return {
        members: [1, 2, 3, 4, 5, 6].map((id) => ({
          id,
          name: `kafka-${id}`,
          isVoter: id <= 3,
          urls: [`http://10.77.0.${id}:7000`],
        })),
      };
    return {
      partitions: partitions?.map((text, n) => {
        const [all = [], synced = [], minimum] = text.split(' ').map((ids) => ids.split(''));
        return {
          id: `t-${n}`,
          leader: synced[0],
          replicas: all.length,
          inSync: synced.length,
          minInSync: minimum === undefined ? null : Number(minimum[0]),
          replicaIds: all.join(' '),
          inSyncIds: synced.join(' '),
        };
      }),
    };
  };

test('Kafka needs its controllers, and enough replicas of each partition', () => {
  check('kafka', 6, kafka(['456 456 2', '6 6 1']), {
    14: 'yes',
    12: 'no too-few',
    45: 'no groups t-0',
    6: 'no groups t-1',
    order: 'n4,n5,n6,n2,n3,n1',
  });
  check('kafka', 6, kafka(['456 45 2']), { 4: 'no groups t-0', 6: 'yes', waiting: 'n6 behind' });
  check('kafka', 6, kafka(['456 4 2']), { 5: 'no groups t-0', waiting: 'n5 behind,n6 behind' });
});

test('Kafka: what can’t be read is no yes', () => {
  check('kafka', 6, kafka(['456 456']), { 4: 'unknown insync', 1: 'yes' });
  check('kafka', 5, kafka(['456 456 1']), { 4: 'unknown unmatched' });
  check('kafka', 6, kafka([]), { 14: 'yes partitions', 45: 'unknown partitions' });
  check('kafka', 3, kafka(null), { 2: 'unknown groups-unread', waiting: everyone(3, 'unread') });
});

test('Kafka: after a single refused connection, only a much later report shows a broker to be in sync', () => {
  const respond = responding(kafka(['456 456 2']));
  let refusals = 0;
  const moments = simulate(system('kafka'), {
    port: 7000,
    members: 6,
    endMs: 27_000,
    respond: (member, target, tMs) =>
      member === 'n4' && tMs > 0 && (refusals += 1) === 1
        ? { outcome: 'refused' }
        : respond(member, target, tMs),
  }).filter(({ tMs }) => tMs > 1000);
  assert.ok(moments.every(({ nodes }) => nodes.get('n4')?.status.state === 'up'));
  const first = moments.find(
    ({ stops }) => stops?.allowed.includes('n5') === true || stops?.waiting.length === 0,
  );
  assert.ok((first?.tMs ?? 0) > 15_000);
});

test('Kafka by exporters: one broker at a time', () => {
  const jmx: Respond = (i) =>
    [
      'kafka_server_raft_metrics_current_epoch 1\nkafka_server_raft_metrics_current_leader 1',
      ...(i > 3
        ? ['kafka_server_replicamanager_underreplicatedpartitions 0']
        : [
            `activecontrollercount ${Number(i === 1)}`,
            'globalpartitioncount 9',
            'offlinepartitionscount 0',
          ].map((line) => `kafka_controller_kafkacontroller_${line}`)),
      '',
    ].join('\n');
  check('kafka-jmx', 6, jmx, { 14: 'yes', 45: 'unknown unplaced', 12: 'no too-few' });
  check('kafka-jmx', 3, jmx, { 1: 'unknown groups-unread' });
  check('kafka-exporter', 1, (_i, path) => (path === '/' ? '<h1>Kafka Exporter</h1>' : 'kafka_brokers 3\n'), {
    1: 'yes data',
  });
});

test('ZooKeeper: observers, weights, unlisted voters, and only srvr', () => {
  const ensemble =
    (voters: number | null, more = ''): Respond =>
    (i, request) => {
      if (request === 'srvr')
        return `Zxid: 0x100000000\nMode: ${['leader', 'follower', 'follower', 'observer'][i - 1]}\n`;
      if (request !== 'conf' || voters === null) return undefined;
      return `serverId=${i}\n${Array.from({ length: voters }, (_, n) => `server.${n + 1}=h${n}:1:2:participant\n`).join('')}${more}`;
    };
  check('zookeeper', 4, ensemble(null), { 14: 'yes voters', 23: 'no too-few', order: 'n4,n2,n3,n1' });
  check('zookeeper', 3, ensemble(5), { 2: 'unknown too-few-known' });
  check('zookeeper', 3, ensemble(3, 'group.1=1:2:3\nweight.1=3\nweight.2=1\nweight.3=1\n'), {
    1: 'no too-few',
    23: 'yes',
  });
});

test('etcd: a learner is no substitute for a voter', () => {
  const members = [1, 2, 3, 4].map((i) => ({ ID: i, name: `n${i}`, isLearner: i === 4 }));
  const respond: Respond = (i, path) => {
    if (path.endsWith('/status'))
      return { header: { member_id: i }, leader: 1, raftTerm: 2, isLearner: i === 4 };
    return path.endsWith('/list') && i < 4 ? { members } : undefined;
  };
  check('etcd', 4, respond, { 14: 'yes', 23: 'no too-few', order: 'n4,n2,n3,n1' });
});

test('Redis needs a server that can take over, and most of its sentinels', () => {
  check('redis', 6, sentinels({}), {
    14: 'yes',
    23: 'yes',
    1425: 'no too-few',
    2536: 'no too-few',
    123: 'no too-few',
  });
  check('redis', 6, sentinels({ quorum: 3 }), { 1: 'yes', 14: 'no too-few' });
  const info = () => 'min_slaves_good_slaves:2\n';
  check('redis', 6, sentinels({ info, setting: resp(['min-replicas-to-write', 1]) }), {
    1: 'yes',
    23: 'no too-few',
  });
  check('redis', 6, sentinels({ info }), { 2: 'unknown replicas' });
  check('redis', 3, (i) => ['role:master\n', REPLICA, `${REPLICA}master_sync_in_progress:1\n`][i - 1], {
    1: 'no too-few',
    2: 'yes',
    waiting: 'n3 behind',
  });
});

test('a Redis master must be known to save its data', () => {
  const info = () => 'connected_slaves:2\naof_enabled:0\n';
  check('redis', 6, sentinels({ info }), { 1: 'no saving-unread', 2: 'yes' });
  check('redis', 6, sentinels({ info, setting: resp(['save', '']) }), { 1: 'no volatile' });
  check('redis', 6, sentinels({ info, setting: resp(['save', '3600 1']) }), { 1: 'yes' });
  check('redis', 6, sentinels({ info: () => 'connected_slaves:2\naof_enabled:1\n' }), { 1: 'yes' });
});

test('no member of Patroni may stop once its last contact with the store no longer advances', () => {
  const lastSeen =
    (untilMs: Ms): Respond =>
    (i, path, tMs) =>
      ({
        '/liveness': '',
        '/config': { loop_wait: 2, retry_timeout: 3 },
        '/leader': {
          patroni: { name: `n${i}` },
          role: i === 1 ? 'primary' : 'replica',
          state: 'running',
          timeline: 1,
          dcs_last_seen: 1_700_000_000 + 2 * Math.floor(Math.min(tMs, untilMs) / 2000),
        },
      })[path];
  check('patroni', 3, lastSeen(Infinity), { 2: 'yes store' });
  check('patroni', 3, lastSeen(-12_000), { 2: 'yes store → no dependency-lost' });
});

test('Redis Cluster names the shards that would stop', () => {
  check('redis-cluster', 6, shards(), { 15: 'yes', 456: 'yes', 12: 'no too-few', 25: 'no groups 200-299' });
});

test('Patroni: synchronous standbys and tags', () => {
  const patroni =
    (config: object | undefined, third: object = {}): Respond =>
    (i, path) =>
      ({
        '/liveness': '',
        '/config': config,
        '/cluster': {
          members: ['leader', 'sync_standby', 'replica'].map((role, n) => ({ name: `n${n + 1}`, role })),
        },
        '/leader': {
          patroni: { name: `n${i}` },
          role: i === 1 ? 'primary' : 'replica',
          state: 'running',
          timeline: 1,
          replication: i === 1 ? [{ application_name: 'n2', sync_state: 'sync' }] : [],
          ...(i === 3 ? third : {}),
        },
      })[path];
  const strict = { synchronous_mode: true, synchronous_mode_strict: true };
  check('patroni', 3, patroni({}, { tags: { nofailover: true } }), { 13: 'yes store', 12: 'no too-few' });
  check('patroni', 3, patroni({ synchronous_mode: true }), { 13: 'yes store', 12: 'no too-few' });
  check('patroni', 3, patroni(strict), { 1: 'yes store', 2: 'yes store', 23: 'no too-few' });
  check('patroni', 3, patroni(strict, { tags: { nosync: true } }), { 2: 'no too-few', 3: 'yes store' });
  check('patroni', 3, patroni(strict, { state: 'starting' }), { 2: 'no too-few', waiting: 'n3 behind' });
  check('patroni', 3, patroni(undefined), { 1: 'unknown too-few-known', waiting: everyone(3, 'unread') });
});

test('MongoDB: arbiters, priority 0, and secondaries that are behind', () => {
  const set =
    (...own: object[]): Respond =>
    (i) => ({
      setName: 'rs',
      me: `n${i}`,
      primary: 'n1',
      hosts: ['n1', 'n2', 'n3'],
      isWritablePrimary: i === 1,
      secondary: i > 1,
      lastWrite: { lastWriteDate: 90_000 },
      ...own[i - 1],
    });
  check(
    'mongodb',
    3,
    set(
      { hosts: ['n1', 'n2'], arbiters: ['n3'] },
      { passive: true },
      { secondary: false, arbiterOnly: true },
    ),
    { 1: 'no too-few', 2: 'no too-few', 3: 'yes votes', 23: 'no too-few' },
  );
  for (const second of [{ secondary: false }, { lastWrite: { lastWriteDate: 30_000 } }])
    check('mongodb', 3, set({}, second), { 2: 'yes votes', 3: 'no too-few', waiting: 'n2 behind' });
});

test('Galera: only synced nodes count, and an arbitrator is assumed to stay', () => {
  const galera =
    (...states: string[]): Respond =>
    (i) => ({
      address: `n${i}`,
      isPrimary: true,
      view: 3,
      size: 3,
      state: states[i - 1],
      states: { wsrep_local_state_comment: states[i - 1] },
      members: states.map((_, n) => `n${n + 1}`),
    });
  check('galera', 3, galera('Synced', 'Synced', 'Joined'), {
    1: 'no too-few',
    3: 'yes',
    waiting: 'n3 behind',
  });
  check('galera', 2, galera('Synced', 'Synced'), { 1: 'yes members', 12: 'no too-few' });
});

test('RabbitMQ: quorum queues, and a restart that only the start time shows', () => {
  const rabbit =
    (online: string[] | null): Respond =>
    (i, path, tMs) => {
      if (path.startsWith('/metrics'))
        return `rabbitmq_identity_info{rabbitmq_node="r@${i}"} 1\nprocess_start_time_seconds ${i === 3 && tMs > 0 ? 900 : 100}\n`;
      return online === null
        ? []
        : [{ vhost: '/', name: 'q', type: 'quorum', leader: 'r@1', members: ['r@1', 'r@2', 'r@3'], online }];
    };
  const login = { settings: { basic_auth: { username: 'u', password: 'p' } } };
  check(
    'rabbitmq',
    3,
    rabbit(['r@1', 'r@2', 'r@3']),
    { 1: 'yes → no groups / q → yes', waiting: ' → n3 behind → ' },
    { ...login, endMs: 45_000 },
  );
  check('rabbitmq', 3, rabbit(['r@1', 'r@2']), { 1: 'no groups / q', waiting: 'n3 behind' }, login);
  check('rabbitmq', 3, rabbit(null), { 1: 'yes', 12: 'unknown minority' }, login);
  check('rabbitmq', 3, rabbit(null), { 1: 'unknown groups-unread', waiting: everyone(3, 'unread') });
});

test('NATS: streams, also those that a server fails to report', () => {
  const nats =
    (unread = 0, behind = 0): Respond =>
    (i, path) => {
      const replicas = [1, 2, 3].filter((n) => n !== i).map((n) => ({ name: `n${n}`, active: 1 }));
      const streams = i > 3 ? [] : [{ name: 's', cluster: { leader: 'n1', replicas } }];
      return {
        '/varz': { server_name: `n${i}`, jetstream: { meta: { leader: 'n5', cluster_size: 5 } } },
        '/jsz': i === unread ? undefined : { account_details: [{ name: 'a', stream_detail: streams }] },
        '/healthz': { status: i === behind ? 'unavailable' : 'ok' },
      }[path];
    };
  check('nats', 5, nats(), { 15: 'yes', 23: 'no groups a s', 345: 'no too-few' });
  check('nats', 5, nats(4), { 4: 'unknown groups-unread', 1: 'yes', waiting: 'n4 unread' });
  check('nats', 5, nats(0, 3), { 2: 'no groups a s', waiting: 'n3 behind' });
});

test('Vault: a sealed server doesn’t count', () => {
  const open: Respond = (i) => ({
    is_self: i === 1,
    leader_cluster_address: 'https://v:8201',
    raft_committed_index: 1,
  });
  const respond: Simulation['respond'] = (member, target, tMs) =>
    member === 'n3' && tMs > -24_000
      ? { outcome: 'http-status', status: 503 }
      : responding(open)(member, target, tMs);
  check('vault', 3, open, { 2: 'no too-few', 3: 'yes suffrage', waiting: 'n3 down' }, { respond });
  const servers = [1, 2, 3].map((i) => ({ address: `10.77.0.${i}:8201`, node_id: `n${i}`, voter: true }));
  const listing: Respond = (i) => ({
    is_self: i === 1,
    leader_cluster_address: 'https://10.77.0.1:8201',
    raft_committed_index: 1,
    data: { config: { servers } },
  });
  check('vault', 3, listing, { 2: 'yes' }, { settings: { authorization: { credentials: 'token' } } });
});

test('Elasticsearch: a copy of each shard must be left, and the votes', () => {
  const search = (cluster: SearchCluster): Respond => searchCluster(() => cluster);
  check('elasticsearch', 5, search({ nodes: 5, indices: { a: [4, 5], b: [3] } }), {
    1: 'yes',
    3: 'no groups b[0]',
    4: 'yes',
    45: 'no groups a[0]',
    12: 'no too-few',
  });
  const recovering = { state: 'INITIALIZING', node: 'id3' };
  for (const replica of [leftWith(3), recovering])
    check('elasticsearch', 3, search({ indices: { a: [2, replica] } }), {
      1: 'yes',
      2: 'no groups a[0]',
      waiting: 'n3 behind',
    });
  check('elasticsearch', 3, search({ indices: {}, cutOff: 3 }), {
    2: 'no too-few',
    3: 'yes',
    waiting: 'n3 cut-off',
  });
  check('elasticsearch', 3, search({}), { 1: 'unknown groups-unread', waiting: everyone(3, 'unread') });
});

test('Elasticsearch: copies on data nodes that aren’t monitored count, and the answer says so', () => {
  const respond = searchCluster(() => ({ nodes: 5, indices: { a: [1, 4], b: [5], c: [2] } }));
  check('elasticsearch', 3, respond, { 1: 'yes data', 2: 'no groups c[0]', 3: 'yes data' });
});

test('Elasticsearch: only the shards of the latest master count', () => {
  const respond = searchCluster((tMs) =>
    tMs < -24_000 ? { indices: { a: [1, 3] } } : { master: 2, indices: { a: [1] } },
  );
  check('elasticsearch', 3, respond, { 1: 'no groups a[0]' });
});

test('CockroachDB and ScyllaDB: one node at a time', () => {
  const cockroach =
    (ranges: string): Respond =>
    (i, path) =>
      path.endsWith('vars') ? `node_id ${i}\n${ranges}` : {};
  const oneAtATime = { 1: 'yes', 45: 'unknown unplaced' };
  check(
    'cockroachdb',
    5,
    cockroach('ranges 9\nranges_unavailable 0\nranges_underreplicated 0\n'),
    oneAtATime,
  );
  check('cockroachdb', 3, cockroach(''), { 12: 'unknown groups-unread' });
  check(
    'scylladb',
    5,
    (i) => `scylla_raft_state{id="${i}"} ${i === 1 ? 2 : 0}\nscylla_raft_log_last_term 1\n`,
    oneAtATime,
  );
});

test('Ceph and TiKV say that they leave out the data nodes, and wait while one is missing', () => {
  const ceph =
    (...checks: string[]): Respond =>
    (i) => ({ name: `n${i}`, state: i === 1 ? 'leader' : 'peon', epoch: 2, checks });
  check('ceph', 3, ceph('OSDMAP_FLAGS'), { 1: 'yes data', 23: 'no too-few' });
  check('ceph', 3, ceph('PG_DEGRADED'), { 1: 'unknown lacks-replicas' });
  const lacks = (state: string) =>
    fieldsIn(system('tikv'), 'stores', { stores: [{ store: { address: 'a', state_name: state } }] })
      .lacksReplicas;
  assert.deepEqual(['Up', 'Disconnected', 'Down'].map(lacks), [false, true, true]);
});
