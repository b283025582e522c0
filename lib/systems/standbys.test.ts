import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Ms } from '#lib/model/time.ts';

import { galera } from './galera/galera.ts';
import { channelsOf, dialectOf, hiddenChannels, NO_CHANNELS } from './mysql/channels.ts';
import type { Channels } from './mysql/channels.ts';
import { mysqlGroupReplication } from './mysql/group-replication.ts';
import { groupStatusOf } from './mysql/group-status.ts';
import { patroni } from './patroni/patroni.ts';
import { redis } from './redis/redis.ts';
import type { System } from './system.ts';
import { REPLICA, responding } from './testdata/responses.ts';
import { simulate } from './testdata/simulate.ts';
import type { Simulation } from './testdata/simulate.ts';
import { vault } from './vault/vault.ts';

/** The last level and findings, and whether the cluster ever got a write. */
const outcomeOf = (
  system: System,
  respond: Simulation['respond'],
  more: Partial<Simulation> = {},
): string => {
  let isWritten = false;
  const serve: Simulation['serve'] = ({ write }) => {
    isWritten ||= write !== null;
    return { outcome: 'ok', did: write === null ? 'read' : 'write' };
  };
  const moments = simulate(system, {
    port: 7000,
    endMs: 12_000,
    settings: { write_check: {} },
    respond,
    serve,
    ...more,
  });
  const { level, findings = [] } = moments.at(-1)?.cluster.status ?? assert.fail();
  const kinds = findings.map(({ kind }) => kind).filter((kind) => kind !== 'assumption');
  return `${[level, ...kinds].join(' ')}; ${isWritten ? 'written' : 'untouched'}`;
};

const channel = (name: string, io: string, sql: string): Channels =>
  channelsOf([{ Channel_Name: name, Replica_IO_Running: io, Replica_SQL_Running: sql }]);
const [RUNNING, STOPPED] = [channel('dr', 'Yes', 'Yes'), channel('dr', 'Yes', 'No')];
const HIDDEN = hiddenChannels(dialectOf('9.6.0'));
const [HEALTHY, BROKEN] = ['healthy standby; untouched', 'degraded standby-stopped; untouched'];

const group = (
  readOnly: '0' | '1',
  channelsAt: (tMs: Ms) => readonly Channels[],
  more?: Partial<Simulation>,
) => {
  const rows = [1, 2, 3].map((i) => [
    `m${i}`,
    `10.77.0.${i}`,
    '7000',
    'ONLINE',
    i === 1 ? 'PRIMARY' : 'SECONDARY',
    '1:3',
  ]);
  const respond = responding((i, _request, tMs) =>
    groupStatusOf([[`m${i}`, 'g', '1', readOnly, 'g:1']], rows, channelsAt(tMs)[i - 1]),
  );
  return outcomeOf(mysqlGroupReplication, respond, more);
};

void test('a group that replicates is healthy and gets no write, read-only or not', () => {
  assert.equal(
    group('0', () => [RUNNING]),
    HEALTHY,
  );
  assert.equal(
    group('1', () => [RUNNING, STOPPED, STOPPED]),
    HEALTHY,
  );
});

void test('a channel that no member runs is reported', () => {
  for (const channels of [
    [STOPPED],
    [channel('', 'Connecting', 'Yes')],
    [RUNNING, channel('other', 'No', 'No')],
  ])
    assert.equal(
      group('1', () => channels),
      BROKEN,
    );
});

void test('a promoted group gets writes, and must accept them', () => {
  const promoted = (tMs: Ms) => (tMs < 0 ? [RUNNING] : []);
  assert.equal(group('0', promoted), 'healthy; written');
  assert.match(group('1', promoted, { settings: {} }), /^lost refuses-writes/);
});

void test('a group that may be a standby gets no write, and that is reported', () => {
  assert.equal(
    group('0', () => [HIDDEN]),
    'healthy write-check-broken standby-possible; untouched',
  );
  assert.equal(
    group('0', () => [HIDDEN], { settings: {} }),
    'healthy standby-possible; untouched',
  );
  assert.match(
    group('1', () => [HIDDEN]),
    /^degraded read-only-unexplained/,
  );
});

void test('a channel at any member of Galera counts, even if that answers last or has died', () => {
  const members = [1, 2, 3].map((i) => `10.77.0.${i}:7000`);
  const status = { isPrimary: true, state: 'Synced', view: '3', size: 3, members };
  const atOnce = responding((i) => ({
    ...status,
    address: members[i - 1],
    channels: i === 3 ? RUNNING : NO_CHANNELS,
  }));
  let firstAt: Ms | undefined;
  const late: Simulation['respond'] = (member, target, tMs) =>
    member === 'n3' && tMs < (firstAt ??= tMs) + 500 ? null : atOnce(member, target, tMs);
  assert.equal(outcomeOf(galera, late), HEALTHY);
  assert.match(outcomeOf(galera, atOnce, { killed: { n3: 0 } }), /standby-stopped.*untouched/);
});

void test('a standby cluster of Patroni is reported only if it is known not to receive anything', () => {
  const postgresql = { basic_auth: { username: 'quorate', password: 'secret' } };
  const settings = { postgresql, write_check: { address: '10.77.0.1:5432' } };
  for (const [role, version, state, expected] of [
    ['standby_leader', '4.1.0', 'streaming', HEALTHY],
    ['standby_leader', '4.1.0', 'in archive recovery', HEALTHY],
    ['standby_leader', '3.0.2', undefined, HEALTHY],
    ['standby_leader', '4.1.0', undefined, BROKEN],
    ['primary', '4.1.0', undefined, 'healthy; written'],
  ]) {
    const body = { role, state: 'running', timeline: 1, replication_state: state, patroni: { version } };
    assert.equal(
      outcomeOf(
        patroni,
        responding(() => body),
        { members: 1, settings },
      ),
      expected,
    );
  }
});

void test('Redis servers that all replicate from outside are a standby, until one is promoted', () => {
  const outside = REPLICA.replace('10.77.0.1', '10.77.0.9');
  const behind = (head: string) => responding((i) => (i === 1 ? head : REPLICA));
  assert.equal(outcomeOf(redis, behind(outside)), HEALTHY);
  assert.equal(outcomeOf(redis, behind(outside.replace(':up', ':down'))), BROKEN);
  const misdirected = outside.replace(':up', ':down\nmaster_link_down_since_seconds:-1');
  assert.equal(outcomeOf(redis, behind(misdirected)), 'unknown voters-unknown state-fault passive; written');
  const promoted = responding((i, _request, tMs) =>
    i === 1 ? outside : tMs < 0 ? REPLICA : 'role:master\n',
  );
  assert.match(outcomeOf(redis, promoted, { members: 2, killed: { n1: 0 } }), /written/);
  const byOtherName = responding((i) => (i === 1 ? 'role:master\n' : outside));
  assert.doesNotMatch(outcomeOf(redis, byOtherName, { killed: { n1: 0 } }), /standby/);
});

void test('only Vault’s secondary for disaster recovery gets no write', () => {
  const active = {
    is_self: true,
    standby: false,
    leader_cluster_address: 'https://10.77.0.1:8201',
    raft_committed_index: 1,
  };
  for (const [mode, expected] of [
    ['dr', HEALTHY],
    ['performance', 'healthy; written'],
  ]) {
    const body = { ...active, replication_dr_mode: 'disabled', [`replication_${mode}_mode`]: 'secondary' };
    assert.equal(
      outcomeOf(
        vault,
        responding(() => body),
        { members: 1 },
      ),
      expected,
    );
  }
});
