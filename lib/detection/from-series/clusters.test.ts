import assert from 'node:assert/strict';
import { test } from 'node:test';

import { runSync } from '#lib/model/task.ts';
import jmx from '#lib/systems/kafka/testdata/jmx.json' with { type: 'json' };

import { createSeriesReader } from './readings.ts';
import { createWorld } from './testdata/world.ts';
import type { Scrapes } from './testdata/world.ts';

type Lines = readonly string[];
const three = (a: Lines, others = a): Scrapes => ({ a, b: others, c: others });
const judged = (scrapes: Scrapes): string => createWorld().run(scrapes);

const ZK = ['looking_count 1', 'quorum_size 3'];
const ZK_LEADER = [...ZK, 'synced_followers 2'];
const CONSUL = ['consul_raft_applied_index 9', 'consul_server_isLeader 0'];
const CONSUL_LEADER = [...CONSUL, 'consul_raft_leader_lastContact{quantile="0.5"} 20'];
const NOMAD = ['nomad_raft_appliedIndex 9'];
const tree = (type: string): Lines => [
  'zookeeper_QuorumSize 3',
  `zookeeper_InMemoryDataTree_NodeCount{memberType="${type}"} 5`,
];
const patroni = (role: string, unlocked = 0, scope = ''): Lines => [
  `patroni_postgres_running{scope="${scope}"} 1`,
  `patroni_${role} 1`,
  `patroni_cluster_unlocked ${unlocked}`,
  'patroni_postgres_timeline 2',
];
const mongo = (own: number, other: number): Lines => [
  `mongodb_rs_myState ${own}`,
  `mongodb_rs_members_state{member_idx="x"} ${other}`,
];
const etcd = (id: string, ...more: Lines): Lines => [
  `etcd_server_id{server_id="${id}"} 1`,
  `etcd_server_is_leader ${Number(id === 'a')}`,
  ...more,
];

const ROLES: Readonly<Record<string, readonly [leader: Lines, follower: Lines, leaderless: Lines]>> = {
  ZooKeeper: [ZK_LEADER, ZK, ['looking_count 2']],
  'ZooKeeper by JMX': [tree('Leader'), tree('Follower'), ['zookeeper_QuorumSize 3']],
  'ZooKeeper by mntr': [
    ['zk_up 1', 'zk_server_leader 1', 'zk_znode_count 5'],
    ['zk_up 1', 'zk_server_leader 0', 'zk_znode_count 5'],
    ['zk_up 1', 'zk_server_leader 1'],
  ],
  Consul: [CONSUL_LEADER, CONSUL, [...CONSUL, 'consul_raft_state_candidate rising']],
  Nomad: [
    [...NOMAD, 'nomad_raft_leader_lastContact 20'],
    [...NOMAD, 'nomad_raft_leader_lastContact NaN'],
    [...NOMAD, 'nomad_raft_state_candidate rising'],
  ],
  Patroni: [patroni('primary'), patroni('replica'), patroni('replica', 1)],
  MongoDB: [mongo(1, 2), mongo(2, 1), mongo(2, 8)],
};

for (const [name, [leader, follower, leaderless]] of Object.entries(ROLES))
  test(`${name} is followed through a failover, an outage and a restart without series`, () => {
    const { run, restart } = createWorld();
    assert.equal(run(three(leader, follower)), 'job healthy a');
    assert.equal(run({ b: leader, c: follower }), name === 'Patroni' ? 'job degraded b' : 'job at-risk b');
    assert.equal(run(three(follower)), 'job unknown -');
    assert.equal(run(three(leaderless)), 'job lost -');
    restart();
    assert.equal(run({}), 'job unknown -');
  });

test('Vault is one cluster whatever it labels, and a sealed server has no vote', () => {
  const server = (id: string, ...more: Lines): Lines => [
    'vault_runtime_num_goroutines 9',
    `vault_raft_storage_stats_term{peer_id="${id}"} 3`,
    'vault_core_active 0',
    ...more,
  ];
  const a = server(
    'a',
    'vault_core_unsealed 0',
    'vault_core_unsealed{cluster="v"} 1',
    'vault_core_active{cluster="v"} 1',
    'vault_autopilot_failure_tolerance 1',
  );
  assert.equal(judged({ a, b: server('b'), c: server('c') }), 'job healthy a');
  assert.equal(judged({ a, b: server('b'), c: server('c', 'vault_core_unsealed 0') }), 'job at-risk a');
  assert.equal(judged(three(a)), 'job unknown -', 'standbys pass scrapes on');
  assert.equal(judged({ a }), 'job unknown a', 'only the active server is scraped');
});

test('Kafka is judged by its controllers and partitions', () => {
  const of = (nodes: readonly Lines[]): Scrapes =>
    Object.fromEntries(nodes.map((lines, i) => [`k${i}`, lines]));
  assert.match(judged(of(jmx.healthy)), /^job healthy k\d$/);
  assert.match(judged(of(jmx['broker-down'])), /^job (at-risk|degraded) k\d$/);
  assert.equal(judged(of(jmx.healthy.slice(3))), '');
});

test('consul_exporter shows whether there is a leader', () => {
  const { run } = createWorld();
  assert.equal(run({ a: ['consul_up 1', 'consul_raft_leader 1'] }), 'job healthy -');
  assert.equal(run({ a: ['consul_up 1', 'consul_raft_leader 0'] }), 'job lost -');
  assert.equal(run({ a: ['consul_up 0'] }), 'job unknown -');
});

test('clients and standalone servers are no voters, but those that fail or are not scraped are', () => {
  assert.equal(judged(three(['looking_count 0'])), '');
  const client = ['consul_raft_applied_index 0', 'consul_server_isLeader 0'];
  assert.equal(judged({ a: CONSUL_LEADER, b: CONSUL, c: ['up 0'], d: client, e: client }), 'job at-risk a');
  assert.equal(judged({ a: ZK_LEADER, b: ZK }), 'job at-risk a');
});

test('one job may have several clusters, and one exporter several members', () => {
  assert.equal(
    judged({ a: patroni('primary', 0, 'x'), b: patroni('primary', 0, 'y') }),
    'job.x healthy a, job.y healthy b',
  );
  const lines = ['x', 'y', 'z'].flatMap((host) => [
    `zk_up{zk_host="${host}",pod="p"} 1`,
    `zk_server_state{zk_host="${host}",state="${host === 'x' ? 'leader' : 'follower'}"} 1`,
  ]);
  assert.equal(judged({ a: lines }), 'job healthy x');
});

test('a pod with a new address is the same member', () => {
  const { run } = createWorld();
  const moving = ['looking_count{pod="zk-2"} 1', 'quorum_size 3'];
  run({ a: ZK_LEADER, b: ZK, c: moving });
  assert.equal(run({ a: ZK_LEADER, b: ZK, d: moving }), 'job healthy a');
});

test('a healthy cluster rests while its data grows', () => {
  const size = ['etcd_server_quota_backend_bytes 1e9', 'etcd_mvcc_db_total_size_in_bytes rising'];
  const rising = (lines: Lines): Lines =>
    lines.map((line) => line.replace(/(index|znode_count) \d+/i, '$1 rising'));
  const cases = Object.entries(ROLES).map(([name, [leader, follower]]): [string, Scrapes] => [
    name,
    three(rising(leader), rising(follower)),
  ]);
  cases.push(['etcd', { a: etcd('a', ...size), b: etcd('b', ...size), c: etcd('c', ...size) }]);
  const restless = cases.filter(([, scrapes]) => {
    const { run, inspect } = createWorld();
    assert.equal(run(scrapes), 'job healthy a');
    const [state, now] = inspect();
    return !state.isResting(state.groups.get('job') ?? assert.fail(), now);
  });
  assert.deepEqual(
    restless.map(([name]) => name),
    [],
  );
});

test('etcd at its quota accepts no writes', () => {
  const at = (size: number, alarms: number): string =>
    judged({
      a: etcd(
        'a',
        'etcd_server_quota_backend_bytes 1000',
        `etcd_mvcc_db_total_size_in_bytes ${size}`,
        `etcd_debugging_server_alarms{alarm_type="NOSPACE"} ${alarms}`,
      ),
    });
  assert.deepEqual(
    [at(950, 0), at(995, 0), at(10, 1), at(950, 1), at(1001, 0)],
    ['healthy', 'degraded', 'degraded', 'lost', 'lost'].map((level) => `job ${level} a`),
  );
});

test('a cluster that two jobs scrape appears once, by a job that works', () => {
  const by = (job: string): Scrapes =>
    Object.fromEntries(['a', 'b', 'c'].map((id) => [`${job}/${id}.${job}`, etcd(id)]));
  const { run } = createWorld();
  assert.equal(run({ ...by('one'), ...by('two') }), 'one healthy a.one');
  assert.equal(run(by('two'), 90_000), 'two healthy a.two');
});

test('a cluster that is probed on the same hosts appears once', () => {
  const { run } = createWorld(
    'clusters: [{ name: zk, system: zookeeper, members: [{ address: "a:1" }, { address: "b:1" }, { address: "c:1" }] }]',
  );
  assert.match(run(three(ZK_LEADER, ZK), 15_000), /^zk [^,]+$/);
});

test('a target that was never read is a member only if a voter is missing', () => {
  const membersWith = (c: Lines): string => {
    const { run, members } = createWorld();
    run({ a: ZK_LEADER, b: ZK, c, d: ['up 0'] });
    return members().join('');
  };
  assert.equal(membersWith(ZK), 'abc');
  assert.equal(membersWith([...ZK, 'observer_sync_time_count 1', 'follower_sync_time_count 0']), 'abcd');
});

test('a sample that arrives after the rest of its scrape is read, but not for another job', () => {
  const names = [
    ['etcd_server_is_leader', 'a'],
    ['etcd_server_has_leader', 'b'],
  ];
  const read = createSeriesReader({
    select: ([wanted]) =>
      names
        .filter(([name]) => name === wanted?.value)
        .map(([name = '', job = '']) => ({
          labels: { __name__: name, job, instance: 'n' },
          samples: [{ at: 0, value: 1, stale: false }],
        })),
  });
  const scraped = (): string => runSync(read(1000)).find(({ key }) => key === 'a')?.members[0]?.text ?? '';
  assert.equal(scraped(), 'etcd_server_is_leader{} 1\n');
  names.push(['etcd_server_has_leader', 'a']);
  assert.match(scraped(), /etcd_server_has_leader\{\} 1/);
});
