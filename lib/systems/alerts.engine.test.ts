import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Ms } from '#lib/model/time.ts';

import { etcd } from './etcd/etcd.ts';
import { mongodb } from './mongodb/mongodb.ts';
import { mysqlGroupReplication } from './mysql/group-replication.ts';
import { groupStatusOf } from './mysql/group-status.ts';
import { patroni } from './patroni/patroni.ts';
import { redis } from './redis/redis.ts';
import type { System } from './system.ts';
import { lastSamples } from './testdata/charts.ts';
import { responding, sentinels } from './testdata/responses.ts';
import { simulate } from './testdata/simulate.ts';
import type { Simulation } from './testdata/simulate.ts';
import { vault } from './vault/vault.ts';
import { zookeeper } from './zookeeper/zookeeper.ts';

/** The level at the end, and the rules of the system that hold then, with their nodes. */
const shown = (system: System, respond: Simulation['respond'], more: Partial<Simulation> = {}): string => {
  const moments = simulate(system, { port: 7000, endMs: 20_000, respond, ...more });
  const query = lastSamples(moments);
  const alerts = (system.rules ?? []).flatMap(({ name, expr }) =>
    query(expr).map(({ labels }) => `${name} ${labels.node}`),
  );
  return [moments.at(-1)?.cluster.status.level, ...alerts].join(', ');
};

const patroniWith = (changed: (i: number, tMs: Ms) => object, config = {}, endMs = 20_000): string =>
  shown(
    patroni,
    responding((i, path, tMs) => {
      if (path !== '/leader')
        return path === '/config' ? config : { members: [1, 2, 3].map((n) => ({ name: `n${n}` })) };
      return {
        state: 'running',
        timeline: 2,
        patroni: { name: `n${i}`, version: '4.1.0' },
        dcs_last_seen: Math.floor(tMs / 1000),
        ...(i === 1
          ? { role: 'primary', xlog: { location: 1 } }
          : { role: 'replica', replication_state: 'streaming', xlog: { replayed_location: 1 } }),
        ...changed(i, tMs),
      };
    }),
    { endMs },
  );

test('a replica on an old timeline has an alert, unless it is streaming', () => {
  const third = (status: object): string => patroniWith((i) => (i === 3 ? status : {}));
  assert.equal(third({ timeline: 1, replication_state: undefined }), 'degraded, PatroniTimelineBehind n3');
  assert.doesNotMatch(third({ timeline: 1 }), /Patroni/);
});

test('a primary needs a synchronous standby only in synchronous mode', () => {
  const replication = [{ application_name: 'n2', state: 'streaming', sync_state: 'sync' }];
  assert.match(
    patroniWith(() => ({}), { synchronous_mode: true }),
    /, PatroniNoSyncStandby n1$/,
  );
  assert.equal(
    patroniWith((i) => (i === 1 ? { replication } : {}), { synchronous_mode: true }),
    'healthy',
  );
  assert.equal(
    patroniWith(() => ({})),
    'healthy',
  );
});

test('a replica is behind for the verdict first, and for its alert after a minute', () => {
  const stuck = (i: number, tMs: Ms): object =>
    i === 3 || tMs < 0 ? {} : { xlog: { [i === 1 ? 'location' : 'replayed_location']: 2 } };
  assert.equal(patroniWith(stuck), 'degraded');
  assert.equal(patroniWith(stuck, {}, 85_000), 'degraded, PatroniReplicationLag n3');
});

test('a secondary that lacks the last transaction of an idle group is behind', () => {
  const rows = [1, 2, 3].map((i) => [
    `m${i}`,
    `10.77.0.${i}`,
    '7000',
    'ONLINE',
    i === 1 ? 'PRIMARY' : 'SECONDARY',
    '1:3',
  ]);
  const respond = responding((i, _request, tMs) =>
    groupStatusOf([[`m${i}`, 'g', '1', i === 1 ? '0' : '1', `g:1-${i === 3 || tMs < 0 ? 7 : 8}`]], rows),
  );
  assert.equal(
    shown(mysqlGroupReplication, respond, { endMs: 85_000 }),
    'at-risk, MySQLGroupReplicationLag n3',
  );
});

test('a secondary of MongoDB is behind by its last write, also if it follows nobody', () => {
  const behind = (ms: Ms, own = {}): string =>
    shown(
      mongodb,
      responding((i) => ({
        ...{ setName: 'rs', me: `n${i}`, primary: 'n1', hosts: ['n1', 'n2', 'n3'] },
        ...{ isWritablePrimary: i === 1, secondary: i > 1 },
        lastWrite: { lastWriteDate: 1e12 - (i === 3 ? ms : 0) },
        ...(i === 3 && own),
      })),
    );
  assert.equal(behind(20_000), 'healthy');
  for (const own of [{}, { primary: undefined }])
    assert.equal(behind(90_000, own), 'at-risk, MongoDBReplicationLag n3');
});

test('a disk whose syncs are fast on average has an alert if some stall', () => {
  const stalling = (share: number): string =>
    shown(
      etcd,
      responding((i, path, tMs) => {
        if (path !== '/metrics')
          return { header: { member_id: `${i}`, cluster_id: '9' }, leader: '1', raftTerm: '2' };
        const all = 30_000 + tMs;
        const slow = i === 3 ? Math.floor(all * share) : 0;
        return Object.entries({
          'bucket{le="0.008"}': all - slow,
          'bucket{le="0.512"}': all - slow,
          'bucket{le="1.024"}': all,
          'bucket{le="+Inf"}': all,
          sum: slow,
          count: all,
        })
          .map(([name, value]) => `etcd_disk_wal_fsync_duration_seconds_${name} ${value}\n`)
          .join('');
      }),
      { endMs: 40_000 },
    );
  assert.deepEqual([0.005, 0.05].map(stalling), ['healthy', 'healthy, etcdHighFsyncDurations n3']);
});

test('a sealed server has an alert', () => {
  const respond: Simulation['respond'] = (member, target, tMs) => {
    const isSealed = member === 'n3' && tMs >= 0;
    if ('url' in target && target.url.endsWith('/seal-status'))
      return { body: JSON.stringify({ sealed: isSealed, initialized: true }) };
    if (isSealed) return { outcome: 'http-status', status: 503, error: 'it answered 503: it is sealed' };
    return {
      body: JSON.stringify({ is_self: member === 'n1', leader_cluster_address: 'https://10.77.0.1:8201' }),
    };
  };
  assert.match(shown(vault, respond), /, VaultSealed n3$/);
});

test('a learner that isn’t in sync has an alert, even if it isn’t monitored', () => {
  const withLearners = (count: number): string =>
    shown(zookeeper, (member, target) => {
      if (target.kind !== 'tcp' || target.send === 'conf') return { outcome: 'refused', status: null };
      if (target.send !== 'mntr')
        return { body: `Zxid: 0x1\nMode: ${member === 'n1' ? 'leader' : 'follower'}\n` };
      return {
        body:
          member === 'n1' ? `zk_learners\t${count}\nzk_synced_followers\t2\nzk_synced_observers\t0\n` : '',
      };
    });
  assert.deepEqual([2, 3].map(withLearners), ['healthy', 'healthy, ZooKeeperFollowersNotSynced n1']);
});

test('each of many replicas that have lost their master has its own alert', () => {
  const respond = responding((i, request, tMs) => {
    const body = sentinels({})(Math.min(i, 2), request, tMs);
    return typeof body === 'string' && tMs >= 0 ? body.replace('status:up', 'status:down') : body;
  });
  assert.equal(shown(redis, respond, { members: 13 }).match(/RedisReplicaLinkDown/g)?.length, 12);
});

test('sentinels that find no successor have an alert', () => {
  const respond = responding((i, request, tMs) => {
    const body = sentinels({})(i, request, tMs);
    const flags = '$5\r\nflags\r\n$20\r\nmaster,s_down,o_down\r\n';
    return typeof body === 'string' && tMs >= 0 ? body.replace('*12\r\n', `*14\r\n${flags}`) : body;
  });
  assert.match(shown(redis, respond, { members: 6, killed: { n1: 0 } }), /RedisFailoverStuck/);
});
