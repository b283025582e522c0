import assert from 'node:assert/strict';
import { test } from 'node:test';

import { NO_PGBOUNCER, startPgBouncer } from '#bench/harness/pgbouncer.ts';
import { freePort } from '#bench/harness/ports.ts';
import { NO_POSTGRES } from '#bench/harness/postgres.ts';
import { startRelay } from '#bench/harness/relay.ts';
import { eventually } from '#bench/harness/wait.ts';

import {
  addressOf,
  blames,
  follow,
  isHealthyWith,
  set,
  startPrimary,
  startStandby,
  watch,
  write,
} from './testdata/servers.ts';

const options = { skip: NO_POSTGRES };

void test(
  'from the end of a cascade it finds the primary, and names the replica that it can’t find',
  options,
  async (t) => {
    const primary = await startPrimary(t);
    const relay = await startStandby(t, primary);
    const leaf = await startStandby(t, relay);
    const { until, okToStop } = watch(t, [leaf]);
    const { leader, members } = await until('all three count', isHealthyWith(2));
    assert.equal(leader?.node, addressOf(primary));
    assert.deepEqual(members.map(({ node }) => node).sort(), [primary, relay, leaf].map(addressOf).sort());
    assert.deepEqual(
      members.flatMap(({ node, source }) => (source === undefined ? [] : [[node, source]])),
      [[addressOf(leaf), addressOf(relay)]],
    );
    const refused = await okToStop(addressOf(primary));
    assert.deepEqual([refused.answer, refused.clusters[0]?.reason.code], ['no', 'stop.no-failover']);
    await eventually('a replica may stop', async () => (await okToStop(addressOf(leaf))).answer === 'yes');

    await startStandby(t, primary);
    const { why } = await until(
      'one is missing',
      ({ level, why }) => level === 'healthy' && why?.code === 'why.unmonitored-replicas',
    );
    assert.deepEqual(why?.params, { count: 1, hosts: '127.0.0.1' });
  },
);

void test(
  'the margin follows synchronous_standby_names, and a paused replica doesn’t count',
  options,
  async (t) => {
    const primary = await startPrimary(t);
    const [a, b] = [await startStandby(t, primary), await startStandby(t, primary)];
    await follow(a, primary, 'application_name=a');
    await follow(b, primary, 'application_name=b');
    const { until, okToStop } = watch(t, [a, b]);
    await until('both count', isHealthyWith(2));

    await b.query('SELECT pg_wal_replay_pause()');
    await until(
      'it is paused',
      (status) => blames(b, 'state.patroni.replay-paused')(status) && status.quorum?.margin.optimistic === 1,
    );
    await b.query('SELECT pg_wal_replay_resume()');

    await set(primary, `synchronous_standby_names = 'ANY 1 (a, b)'`);
    await until('one is spare', isHealthyWith(1));
    await set(primary, `synchronous_standby_names = 'a'`);
    await until('none is spare', ({ quorum }) => quorum?.margin.optimistic === 0);
    assert.equal((await okToStop(addressOf(a))).answer, 'no');
    await eventually('the other may stop', async () => (await okToStop(addressOf(b))).answer === 'yes');
    await a.stop();
    await until(
      'writes wait',
      ({ level, findings }) => level === 'lost' && findings?.[0]?.reason === 'replicas',
    );
  },
);

void test('a promoted replica beside its primary is a split, until the old one stops', options, async (t) => {
  const primary = await startPrimary(t);
  const standby = await startStandby(t, primary);
  const { until } = watch(t, [standby], { read_check: false });
  await until('it counts', isHealthyWith(1));
  await standby.promote();
  const { splitLeaders } = await until('it has split', ({ findings }) => findings?.[0]?.kind === 'split');
  assert.deepEqual(splitLeaders, [primary, standby].map(addressOf).sort());
  await primary.stop();
  await until(
    'the new one leads',
    ({ level, leader }) => level === 'degraded' && leader?.node === addressOf(standby),
  );
});

void test('a clone that is no longer ours ends the split, although it is the seed', options, async (t) => {
  const primary = await startPrimary(t);
  const clone = await startStandby(t, primary);
  const { until, forget } = watch(t, [clone], { read_check: false });
  await until('it counts', isHealthyWith(1));
  assert.equal((await forget(addressOf(clone)))?.code, 'forget.member');
  await clone.promote();
  await until('it has split', ({ findings }) => findings?.[0]?.kind === 'split');
  assert.equal(await forget(addressOf(clone)), null);
  const { members } = await until('only the primary is left', isHealthyWith(0));
  assert.deepEqual(
    members.map(({ node }) => node),
    [addressOf(primary)],
  );
});

void test('a delayed replica and a backup leave it healthy, and neither is a spare', options, async (t) => {
  const primary = await startPrimary(t);
  const [standby, delayed] = [await startStandby(t, primary), await startStandby(t, primary)];
  await set(delayed, `recovery_min_apply_delay = '1h'`);
  const { until, numbers } = watch(t, [standby, delayed]);
  await until('one counts', isHealthyWith(1));
  await write(primary);
  const backup = await startStandby(t, primary);
  await backup.stop();
  const isFarBehind = () => numbers()?.members.some(({ lagMs }) => (lagMs ?? 0) > 20_000) === true;
  const levels = new Set<string>();
  const { why } = await until('it is far behind', ({ level }) => levels.add(level) && isFarBehind());
  assert.deepEqual([[...levels], why?.code], [['healthy'], 'state.delayed']);
});

void test(
  'a role without pg_monitor is told what to grant, and a single server is healthy',
  options,
  async (t) => {
    const server = await startPrimary(t);
    await server.query('REVOKE pg_monitor FROM quorate');
    await server.query('CREATE DATABASE app');
    const { until } = watch(t, [server], { database: 'app' });
    await until('it says why', (status) => JSON.stringify(status).includes('GRANT pg_monitor TO quorate'));
    await server.query('GRANT pg_monitor TO quorate');
    const { sentence } = await until('it is read', isHealthyWith(0));
    assert.deepEqual([sentence.code, sentence.params?.rule], ['verdict.by-design', 'manual']);
    const sessions = await server.query(
      `SELECT DISTINCT datname FROM pg_stat_activity WHERE application_name = 'quorate'`,
    );
    assert.deepEqual(sessions, [{ datname: 'app' }]);

    await set(server, 'default_transaction_read_only = on');
    await until(
      'it is read-only',
      (status) => status.level === 'lost' && blames(server, 'state.postgresql.read-only')(status),
    );
  },
);

void test('our session doesn’t keep a smart shutdown from ending', options, async (t) => {
  const server = await startPrimary(t);
  const { until } = watch(t, [server], { read_check: false });
  await until('it is read', isHealthyWith(0));
  await server.stop('smart');
  await until('it is down', ({ level }) => level === 'lost');
});

void test(
  'a server on another continent is read, although its login outlasts the timeout',
  options,
  async (t) => {
    const server = await startPrimary(t);
    const port = await freePort();
    t.after((await startRelay(port, server.port, 250)).stop);
    await watch(t, [{ port }]).until('it is read', isHealthyWith(0));
  },
);

void test('two addresses of one server are one member', options, async (t) => {
  const server = await startPrimary(t);
  const { until } = watch(t, [], { seeds: [addressOf(server), `localhost:${server.port}`] });
  await until('one is left', (status) => isHealthyWith(0)(status) && status.members.length === 1);
});

void test('a replica whose primary is out of reach is a standby, not an outage', options, async (t) => {
  const primary = await startPrimary(t);
  const standby = await startStandby(t, primary);
  primary.put('pg_hba.conf', 'local all all trust\nhost replication postgres 127.0.0.1/32 trust\n');
  await set(primary);
  const { until } = watch(t, [standby]);
  await until('it replicates', ({ level, why }) => level === 'healthy' && why?.code === 'why.standby');
  await primary.stop();
  await until('it has stopped', ({ findings }) => findings?.[0]?.kind === 'standby-stopped');
});

void test(
  'PgBouncer passes the status on, and doesn’t hide that the server is gone',
  { skip: NO_POSTGRES || NO_PGBOUNCER },
  async (t) => {
    const server = await startPrimary(t);
    const bouncer = await startPgBouncer(server);
    t.after(() => bouncer.stop());
    const { until } = watch(t, [bouncer]);
    await until('it is read', isHealthyWith(0));
    await server.stop();
    await until(
      'it is named',
      (status) => status.level !== 'healthy' && JSON.stringify(status).includes('PgBouncer says'),
    );
  },
);
