import assert from 'node:assert/strict';
import { test } from 'node:test';

import { systemOf } from './registry.ts';
import { REPLICA, resp, responding, sentinels } from './testdata/responses.ts';
import type { Respond } from './testdata/responses.ts';
import { simulate } from './testdata/simulate.ts';
import type { Simulation } from './testdata/simulate.ts';

// Responses like those during the faults in `bench/real/systems/reported`, with only the fields that matter. Each fault begins at the time 0.

/** Level, margin and findings at the end. */
const verdictOf = (id: string, respond: Simulation['respond'], more: Partial<Simulation> = {}): string => {
  const moments = simulate(systemOf(id) ?? assert.fail(id), { port: 7000, endMs: 15_000, respond, ...more });
  assert.equal(moments[0]?.cluster.status.level, 'healthy');
  const { level, quorum, findings = [] } = moments.at(-1)?.cluster.status ?? assert.fail();
  const found = findings.map(({ kind, subjects }) => [kind, ...subjects].join(' '));
  return [`${level} ${quorum?.margin.pessimistic}`, ...found].join(', ');
};

test('MongoDB: a secondary that applies nothing isn’t spare', () => {
  const hosts = [1, 2, 3].map((i) => `10.77.0.${i}:7000`);
  const hello: Respond = (i, request, tMs) =>
    request === 'hello'
      ? {
          hosts,
          setName: 'q',
          primary: hosts[0],
          me: hosts[i - 1],
          isWritablePrimary: i === 1,
          secondary: i > 1,
          electionId: '7fffffff0000000000000001',
          lastWrite: { lastWriteDate: 1_798_501_135_000 + (i === 2 ? Math.min(tMs, 0) : tMs) },
        }
      : undefined;
  assert.equal(verdictOf('mongodb', responding(hello), { endMs: 30_000 }), 'at-risk 0, no-spare, lagging n2');
});

/** @param varz what changes in `/varz` @param stream what changes in the only stream */
const nats = (varz: (i: number) => object, stream: object = {}) =>
  responding((i, path, tMs) => {
    const replicas = [1, 2, 3].filter((n) => n !== i).map((n) => ({ name: `n${n}`, active: 1e8 }));
    const cluster = { leader: 'n1', cluster_size: 3, replicas };
    const orders = { name: 'orders', cluster, ...(tMs < 0 ? {} : stream) };
    if (path === '/jsz') return { account_details: [{ name: 'shop', stream_detail: [orders] }] };
    const own: { jetstream?: object } = tMs < 0 ? {} : varz(i);
    return path === '/varz'
      ? { server_name: `n${i}`, ...own, jetstream: { meta: cluster, ...own.jetstream } }
      : undefined;
  });

test('NATS: servers at their connection limit take no new clients', () => {
  const full = (count: number, max = 5) =>
    nats((i) => ({ connections: i <= count ? 5 : 4, max_connections: max }));
  assert.equal(verdictOf('nats', full(1)), 'at-risk 0, no-spare, connection-limit n1, no-connections n1');
  assert.match(verdictOf('nats', full(3)), /^lost 0, requests-fail/);
  assert.equal(verdictOf('nats', full(3, -1)), 'healthy 1');
});

const rabbitmq: Respond = (i, path) =>
  path.startsWith('/metrics')
    ? [
        `rabbitmq_identity_info{rabbitmq_node="rabbit@10.77.0.${i}"} 1`,
        'rabbitmq_raft_term{module="rabbit_khepri"} 1',
        ...[1, 2, 3]
          .filter((n) => n !== i)
          .map((n) => `erlang_vm_dist_node_state{peer="rabbit@10.77.0.${n}"} 3`),
        '',
      ].join('\n')
    : [];

test('RabbitMQ: a drained node isn’t spare, although it reports over an old connection', () => {
  const drained: Simulation['respond'] = (member, target, tMs) =>
    member === 'n2' && tMs >= 0 && 'url' in target && target.url.endsWith('/detailed')
      ? { outcome: 'refused', status: null }
      : responding(rabbitmq)(member, target, tMs);
  assert.match(verdictOf('rabbitmq', drained), /^\S+ 0, .* n2/);
});

test('Redis: a server that is busy with a script, or with a full copy, confirms no writes', () => {
  const healthy = sentinels({
    info: () => 'min_slaves_good_slaves:1\n',
    setting: resp(['min-replicas-to-write', 1]),
  });
  const busy: Respond = (i, request, tMs) => {
    const reply = healthy(i, request, tMs);
    if (tMs < 0 || typeof reply !== 'string') return reply;
    return i === 3
      ? '-BUSY Redis is busy running a script.\r\n'
      : reply.replace(/(3{40}.*?ping-reply\r\n)\$3\r\n300/s, (_, start: string) => `${start}$5\r\n40000`);
  };
  assert.match(verdictOf('redis', responding(busy), { members: 6 }), /^at-risk 0/);
  const copying: Respond = (i, request, tMs) =>
    i === 3 && tMs >= 0
      ? `${REPLICA.replace(':up', ':down')}master_sync_in_progress:1\n`
      : healthy(i, request, tMs);
  assert.match(verdictOf('redis', responding(copying), { members: 6, endMs: 3000 }), /^at-risk 0/);
});

test('Redis: sentinels in TILT mode would replace no master', () => {
  const tilted: Respond = (i, request, tMs) =>
    i > 4 && tMs >= 0 && tMs < 5000 && request.startsWith('INFO')
      ? 'sentinel_masters:1\nsentinel_tilt:1\nmaster0:name=m,status=ok\n'
      : sentinels({})(i, request, tMs);
  assert.equal(
    verdictOf('redis', responding(tilted), { members: 6, endMs: 4000 }),
    'at-risk 0, no-spare, alarm, passive n5 n6',
  );
  assert.equal(verdictOf('redis', responding(tilted), { members: 6, endMs: 9000 }), 'healthy 2');
});

const LOGIN = { settings: { basic_auth: { username: 'quorate', password: 'q' } } };

test('RabbitMQ: a virtual host that runs nowhere takes no messages', () => {
  const verdictWith = (a: string, b: string): string => {
    const respond: Respond = (i, path, tMs) =>
      path === '/api/vhosts' && tMs >= 0 ? [{ name: '/', cluster_state: { a, b } }] : rabbitmq(i, path, tMs);
    return verdictOf('rabbitmq', responding(respond), LOGIN);
  };
  assert.equal(verdictWith('stopped', 'stopped'), 'at-risk 1, refuses-some-writes, alarm');
  assert.equal(verdictWith('stopped', 'running'), 'degraded 1, alarm');
  assert.equal(verdictWith('nodedown', 'running'), 'healthy 1');
});

test('Redis: a sentinel that lists only itself doesn’t replace the others', () => {
  const alone: Respond = (i, request, tMs) => {
    if (tMs < 0 || (i > 3 && request.startsWith('INFO'))) return sentinels({})(i, request, tMs);
    if (i <= 3) return 'role:master\n';
    const master = { ip: `10.77.0.${i - 3}`, port: 7000, 'config-epoch': 0, quorum: 2 };
    return [String(i).repeat(40), [master.ip, 7000], master, [], []].map(resp).join('');
  };
  assert.match(verdictOf('redis', responding(alone), { members: 6 }), /^unknown/);
});

test('Consul: a server that was removed for its lost gossip is missing, unlike one that left', () => {
  const removed = (score: string) =>
    responding((i, path, tMs) => {
      const listed = tMs < 3000 ? [1, 2, 3] : [1, 2];
      if (path !== '/v1/agent/self')
        return {
          Servers: listed.map((n) => ({
            ID: `id${n}`,
            Node: `n${n}`,
            Address: `10.77.0.${n}:8300`,
            Voter: true,
          })),
        };
      return {
        Member: { Addr: `10.77.0.${i}`, Tags: { id: `id${i}`, port: '8300' } },
        Stats: {
          consul: { leader_addr: '10.77.0.1:8300' },
          raft: { state: i === 1 ? 'Leader' : 'Follower', term: '2' },
          serf_lan: { health_score: i === 3 && tMs >= 0 ? score : '0' },
        },
      };
    });
  assert.match(verdictOf('consul', removed('3')), /^at-risk 0, .*removed n3/);
  assert.equal(verdictOf('consul', removed('0')), 'healthy 0');
});

test('etcd: another revision than the majority’s is other data, unless the log explains it or it passes', () => {
  const lacking = (revisions: number, entries: number, fromMs = 0) =>
    responding((i, path, tMs) => {
      const share = Number(i === 3 && tMs >= fromMs);
      const header = { cluster_id: '9', member_id: `${i}`, revision: `${1306 - share * revisions}` };
      const log = { raftTerm: '18', raftIndex: '1446', raftAppliedIndex: `${1446 - share * entries}` };
      return path === '/v3/maintenance/status' ? { header, leader: '1', ...log } : undefined;
    });
  assert.equal(verdictOf('etcd', lacking(195, 0)), 'at-risk 0, data-differs n3, no-spare, diverged n3');
  assert.equal(
    verdictOf('etcd', lacking(-5, 0)),
    'at-risk 0, data-differs n3, no-spare, diverged n3',
    'the majority is right',
  );
  assert.equal(verdictOf('etcd', lacking(2, 2)), 'healthy 1');
  assert.equal(verdictOf('etcd', lacking(1, 0, 13_000)), 'healthy 1');
});

test('etcd: if no majority has the same data, nobody is blamed', () => {
  const allDiffer = responding((i, path, tMs) => {
    const header = { cluster_id: '9', member_id: `${i}`, revision: `${1300 + (tMs < 0 ? 0 : i)}` };
    const log = { raftTerm: '18', raftIndex: '1446', raftAppliedIndex: '1446' };
    return path === '/v3/maintenance/status' ? { header, leader: '1', ...log } : undefined;
  });
  assert.equal(verdictOf('etcd', allDiffer), 'at-risk 1, data-differs n1 n2 n3, data-disputed n1 n2 n3');
});

test('etcd: a learner with the data of one voter doesn’t outvote the other two', () => {
  const respond = responding((i, path, tMs) => {
    const header = { cluster_id: '9', member_id: `${i}`, revision: `${1300 + (tMs >= 0 && i > 2 ? 5 : 0)}` };
    const log = { raftTerm: '18', raftIndex: '1446', raftAppliedIndex: '1446' };
    return path === '/v3/maintenance/status'
      ? { header, leader: '1', isLearner: i === 4, ...log }
      : undefined;
  });
  assert.equal(
    verdictOf('etcd', respond, { members: 4 }),
    'at-risk 0, data-differs n3 n4, no-spare, diverged n3 n4',
  );
});
