import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';

import type { Ms } from '#lib/model/time.ts';

import { SYSTEMS, systemOf } from './registry.ts';
import { fieldsIn } from './testdata/recording.ts';
import { resp, responding, sentinels, shards } from './testdata/responses.ts';
import type { Respond } from './testdata/responses.ts';
import { simulate } from './testdata/simulate.ts';

const system = (id: string) => systemOf(id) ?? assert.fail(id);

/** Level, margin, sentence and reason before the time 0, at which members are killed, and seven seconds later. */
const verdicts = (id: string, members: number, killed: readonly number[], respond: Respond): string[] => {
  const moments = simulate(system(id), {
    port: 7000,
    members,
    endMs: 7000,
    killed: Object.fromEntries(killed.map((i) => [`n${i}`, 0])),
    respond: responding(respond),
  });
  return [moments[0], moments.at(-1)].map((moment) => {
    const { level, quorum, sentence, why } = moment?.cluster.status ?? assert.fail();
    const { writes, reason, limit } = sentence.params;
    const note = why?.code === 'why.assumes' || why?.code === 'why.unmonitored' ? why.code : undefined;
    return [
      level,
      quorum?.margin.pessimistic,
      sentence.code.replace('verdict.', ''),
      writes,
      reason,
      limit,
      note,
    ]
      .filter((part) => part !== undefined)
      .join(' ');
  });
};

void test('Redis: replicas that a write needs aren’t spare, also if only errors show how many', () => {
  const info = (tMs: Ms): string => `min_slaves_good_slaves:${tMs < 0 ? 2 : 1}\n`;
  const setting = resp(['min-replicas-to-write', 2]);
  assert.deepEqual(verdicts('redis', 6, [3], sentinels({ info, setting })), [
    'at-risk 0 no-spare replicas',
    'lost 0 refuses all replicas',
  ]);
  const failing = (tMs: Ms): string => `${info(tMs)}errorstat_NOREPLICAS:count=${tMs < 2000 ? 5 : 6}\n`;
  assert.deepEqual(verdicts('redis', 6, [3], sentinels({ info: failing })), [
    'healthy 1 healthy why.assumes',
    'lost 0 refuses all replicas',
  ]);
});

void test('Redis: a failover needs the configured quorum, and a replica that answers the sentinels', () => {
  assert.deepEqual(verdicts('redis', 6, [6], sentinels({ quorum: 3 })), [
    'healthy 1 healthy',
    'at-risk 0 at-risk',
  ]);
  assert.equal(verdicts('redis', 6, [], sentinels({ silentMs: 60_000 }))[1], 'at-risk 0 no-spare replies');
});

void test('Redis: a full cache accepts writes until it refuses one, and again once one succeeds', () => {
  let known = {};
  const after = (errors: number, changes: number, policy = 'volatile-lru') => {
    const info = `role:master\nused_memory:101\nmaxmemory:100\nmaxmemory_policy:${policy}\nrdb_changes_since_last_save:${changes}\nerrorstat_OOM:count=${errors}\n`;
    const fields = fieldsIn(system('redis'), 'info', info, known);
    known = fields;
    return fields.refusal;
  };
  assert.deepEqual(
    [after(7, 1), after(8, 1), after(8, 1), after(8, 2), after(8, 3, 'noeviction')],
    [null, 'memory', 'memory', null, 'memory'],
  );
});

void test('a single server is a cluster', () => {
  assert.deepEqual(
    verdicts('redis', 1, [1], () => 'role:master\n'),
    ['healthy 0 by-design', 'lost -1 no-sentinel'],
  );
  const varz = { server_id: 'N', server_name: 'a', cluster: {}, jetstream: { config: { max_storage: 9 } } };
  for (const [id, request, body] of [
    ['mongodb', 'hello', { isWritablePrimary: true, ok: 1 }],
    ['nats', '/varz', varz],
    ['zookeeper', 'srvr', 'Zxid: 0x2\nMode: standalone\n'],
  ] as const)
    assert.deepEqual(
      verdicts(id, 1, [1], (_i, asked) => (asked === request ? body : undefined)),
      ['healthy 0 by-design', 'lost -1 quorum-lost'],
      id,
    );
});

void test('Redis Cluster needs a majority of its masters, and a server for each shard', () => {
  assert.deepEqual(verdicts('redis-cluster', 6, [4], shards()), [
    'healthy 1 healthy',
    'at-risk 0 no-spare shard',
  ]);
  assert.equal(verdicts('redis-cluster', 6, [1], shards())[1], 'at-risk 0 refuses some shard');
  assert.equal(verdicts('redis-cluster', 6, [1, 2], shards('fail'))[1], 'lost -1 refuses all clusterdown');
  assert.match(String(fieldsIn(system('redis'), 'info', shards()(1, '', 0) ?? '').denial), /redis-cluster/);
});

void test('Redis Cluster is given time for a failover only if a replica can take over', () => {
  const isOutage = (killed: readonly number[]) =>
    simulate(system('redis-cluster'), {
      port: 7000,
      members: 6,
      endMs: 15_000,
      killed: Object.fromEntries(killed.map((i) => [`n${i}`, 0])),
      respond: responding(shards()),
    }).at(-1)?.cluster.status.isOutage === true;
  assert.deepEqual([[1], [1, 5], [4, 5, 6], [1, 4]].map(isOutage), [false, false, false, true]);
  assert.equal(verdicts('redis-cluster', 6, [1, 4], shards())[1], 'at-risk 0 refuses some lostshard');
});

void test('etcd at its quota accepts no writes', () => {
  const respond: Respond = (i, request, tMs) =>
    request.endsWith('/status')
      ? {
          header: { member_id: i },
          leader: 1,
          raftTerm: 2,
          errors: tMs < 0 ? [] : ['memberID:2 alarm:NOSPACE '],
        }
      : undefined;
  assert.deepEqual(verdicts('etcd', 3, [], respond), ['healthy 1 healthy', 'lost 1 refuses all quota']);
});

void test('ZooKeeper: voters that aren’t monitored count for the majority, but not as spare', () => {
  const conf = [1, 2, 3, 4, 5, 6].map(
    (i) => `server.${i}=h${i}:2888:3888:${i < 6 ? 'participant' : 'observer'}`,
  );
  const respond: Respond = (i, request) =>
    ({ srvr: `Zxid: 0x100000000\nMode: ${i === 1 ? 'leader' : 'follower'}\n`, conf: conf.join('\n') })[
      request
    ];
  assert.deepEqual(verdicts('zookeeper', 3, [2, 3], respond), [
    'at-risk 0 known-voters why.unmonitored',
    'unknown -2 unmonitored',
  ]);
  const [assumed] = verdicts('zookeeper', 3, [], (i, request) =>
    request === 'srvr' ? respond(i, request, 0) : undefined,
  );
  assert.equal(assumed, 'healthy 1 healthy why.assumes');
});

void test('RabbitMQ needs a majority with Khepri, and blocks publishers on an alarm', () => {
  const khepri =
    (more: string): Respond =>
    (i) =>
      `rabbitmq_identity_info{rabbitmq_node="n${i}"} 1\nrabbitmq_raft_term{module="rabbit_khepri"} 2\n${more}`;
  assert.deepEqual(verdicts('rabbitmq', 3, [2, 3], khepri('')), ['healthy 1 healthy', 'lost -1 quorum-lost']);
  assert.equal(
    verdicts('rabbitmq', 3, [2, 3], khepri('erlang_mnesia_committed_transactions_total 9\n'))[1],
    'degraded nodes-down',
  );
  assert.equal(
    verdicts('rabbitmq', 3, [], khepri('rabbitmq_alarms_memory_used_watermark 1\n'))[1],
    'lost 1 refuses all resources',
  );
});

void test('RabbitMQ: an empty list of queues is reported if the node has some', () => {
  const assumed = (list: string, count: number) =>
    fieldsIn(
      system('rabbitmq'),
      'metrics',
      `rabbitmq_queues ${count}\n`,
      fieldsIn(system('rabbitmq'), 'queues', list),
    ).assumes;
  assert.deepEqual(
    [assumed('[]', 1), assumed('[]', 0), assumed('[{"vhost":"/"}]', 1)],
    ['queues', null, null],
  );
});

void test('without a master, Elasticsearch refuses writes if its block includes them', () => {
  const blocking =
    (levels: readonly string[]): Respond =>
    (i, request, tMs) =>
      request.startsWith('/_nodes')
        ? { nodes: { [`id${i}`]: {} } }
        : {
            ...(tMs < 0 ? { master_node: 'id1' } : { blocks: { global: { 2: { levels } } } }),
            metadata: { cluster_coordination: { term: 1 } },
          };
  assert.equal(
    verdicts('elasticsearch', 3, [1, 2], blocking(['write', 'metadata_write']))[1],
    'lost -1 refuses all leaderless',
  );
  assert.equal(
    verdicts('elasticsearch', 3, [1, 2], blocking(['metadata_write']))[1],
    'at-risk -1 quorum-lost',
  );
  assert.equal(verdicts('elasticsearch', 1, [1], blocking([]))[1], 'lost -1 nodes-none');
});

void test('Patroni: only a synchronous standby takes over, and in strict mode writes need one', () => {
  const respond: Respond = (i, request, tMs) =>
    ({
      '/liveness': '',
      '/config': { synchronous_mode: true, synchronous_mode_strict: true },
      '/cluster': {
        members: ['leader', 'sync_standby', 'replica'].map((role, n) => ({ name: `n${n + 1}`, role })),
      },
      '/leader': {
        patroni: { name: `n${i}` },
        role: i === 1 ? 'primary' : 'replica',
        state: 'running',
        timeline: 1,
        replication: i === 1 && tMs < 0 ? [{ application_name: 'n2', sync_state: 'sync' }] : [],
      },
    })[request];
  assert.deepEqual(verdicts('patroni', 3, [2, 3], respond), [
    'healthy 1 healthy',
    'lost 0 refuses all replicas',
  ]);
});

void test('MongoDB: members with priority 0 vote, but don’t take over', () => {
  const respond: Respond = (i) => ({
    setName: 'rs',
    me: `n${i}`,
    primary: 'n1',
    isWritablePrimary: i === 1,
    passive: i > 1,
  });
  assert.equal(verdicts('mongodb', 3, [], respond)[1], 'at-risk 0 no-spare electable');
});

void test('alarms that stop writes are refusals', () => {
  const of = (id: string, endpoint: string, body: object) => fieldsIn(system(id), endpoint, body).refusal;
  assert.deepEqual(of('ceph', 'ping', { checks: ['OSD_DOWN', 'POOL_FULL'] }), ['full']);
  assert.equal(of('ceph', 'ping', { checks: ['OSD_NEARFULL'] }), null);
  assert.deepEqual(of('galera', 'status', { alarms: ['not ready'] }), ['loading']);
  assert.deepEqual(of('mysql-group-replication', 'status', { alarms: ['a is a primary, but read-only'] }), [
    'readonly',
  ]);
});

void test('the page of each system says which versions were tried', () => {
  for (const { id, tried } of SYSTEMS.filter((each) => !['raft', 'paxos'].includes(each.id))) {
    const file = path.join(import.meta.dirname, `../../docs/systems/${id.replace(/^kafka-.*/, 'kafka')}.md`);
    const expected = tried === null ? 'never tried on a real cluster' : `real cluster: ${tried}.`;
    assert.ok(readFileSync(file, 'utf8').includes(expected), `${id}: ${expected}`);
  }
});
