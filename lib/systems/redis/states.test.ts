import assert from 'node:assert/strict';
import { test } from 'node:test';

import { explained } from '#lib/diagnosis/summary/testdata/explained.ts';
import type { ClientResult } from '#lib/model/targets/client-check.ts';

import { responding } from '../testdata/responses.ts';
import { between, levelsIn } from '../testdata/simulate.ts';
import type { Simulation } from '../testdata/simulate.ts';
import { redisCluster } from './redis-cluster.ts';
import { redis } from './redis.ts';

const MASTER = 'role:master master_failover_state:no-failover loading:0';
const replicaOf = (host: number, link: string): string =>
  `role:slave master_host:10.77.0.${host} master_port:6379 master_link_status:${link} slave_priority:100`;
const lines = (text: string): string => `${text} `.replaceAll(' ', '\r\n');

const servers = (infoOf: (i: number, tMs: number) => string, more: Partial<Simulation> = {}) =>
  explained(
    { endMs: 15_000, respond: responding((i, _request, tMs) => lines(infoOf(i, tMs))), ...more },
    redis,
    6379,
  );
const withReplica = (third: string) => servers((i) => [MASTER, replicaOf(1, 'up'), third][i - 1] ?? '').last;

test('a replica without a link is told from one that copies the data', () => {
  assert.equal(withReplica(replicaOf(1, 'up')), '');
  assert.match(withReplica(replicaOf(1, 'down')), /^n3 has no link to its master\..* masterauth/);
  assert.match(withReplica(`${replicaOf(1, 'down')} master_sync_in_progress:1`), /^n3 is copying .* wait/);
});

test('replicas of a dead address have no master, and the sentinel that waits for it can’t replace it', () => {
  const list = (...items: string[]): string =>
    `*${items.length}\r\n${items.map((item) => `$${item.length}\r\n${item}\r\n`).join('')}`;
  const master = list(
    'ip',
    '10.77.0.9',
    'port',
    '6379',
    'config-epoch',
    '0',
    'flags',
    'master',
    'last-ok-ping-reply',
    '9000',
  );
  const { last, moments } = explained(
    {
      endMs: 15_000,
      respond: (member, target) => {
        if (member !== 'n3')
          return { body: lines(`${replicaOf(9, 'down')} master_link_down_since_seconds:-1`) };
        return target.kind === 'tcp' && target.send?.startsWith('SENTINEL') === true
          ? { body: `$1\r\ns\r\n${list('10.77.0.9', '6379')}${master}*0\r\n*0\r\n` }
          : { body: lines('sentinel_masters:1 master0:name=cache,status=ok') };
      },
    },
    redis,
    6379,
  );
  assert.match(last, /^No server is a master: n1, n2 .* REPLICAOF NO ONE/);
  assert.deepEqual(levelsIn(moments), ['lost']);
});

test('a pause stops the writes only at the master', () => {
  const paused = (node: number) =>
    servers(
      (i) => `${i === 1 ? MASTER : replicaOf(1, 'up')} paused_actions:${i === node ? 'write' : 'none'}`,
    );
  assert.match(paused(1).last, /^n1 has paused .* CLIENT UNPAUSE/);
  assert.equal(paused(1).moments.at(-1)?.cluster.status.level, 'lost');
  assert.equal(paused(2).last, '');
});

test('refused clients are blamed on the limit only if the server is near it', () => {
  const withClients = (count: number) =>
    servers(
      (_i, tMs) =>
        `${MASTER} connected_clients:${count} cluster_connections:0 maxclients:40 rejected_connections:${Math.max(0, tMs)}`,
      { members: 1 },
    ).last;
  assert.match(withClients(40), /^n1 has refused new clients at the limit/);
  assert.equal(withClients(2), '');
});

test('in a cluster, a full master fails clients, and a full replica doesn’t', () => {
  const idOf = (i: number): string => String(i).repeat(40);
  const SLOTS = ['0-5000', '5001-10000', '10001-16383'];
  const nodesFor = (own: number): string[] =>
    [1, 2, 3, 4, 5, 6].map((i) => {
      const role = i <= 3 ? 'master -' : `slave ${idOf(i - 3)}`;
      return `${idOf(i)} 10.77.0.${i}:6379@16379 ${i === own ? 'myself,' : ''}${role} 0 0 1 connected ${SLOTS[i - 1] ?? ''}`;
    });
  const FULL: ClientResult = {
    outcome: 'unreachable',
    did: 'read',
    isTurnedAway: true,
    error: 'ERR max number of clients + cluster connections reached',
  };
  const withFull = (full: number) =>
    explained(
      {
        members: 6,
        endMs: 25_000,
        respond: responding(
          (i) =>
            lines(`${i <= 3 ? MASTER : replicaOf(i - 3, 'up')} cluster_state:ok`) + nodesFor(i).join('\n'),
        ),
        serve: ({ host }, tMs) =>
          tMs > 0 && host.endsWith(`.${full}`) ? FULL : { outcome: 'ok', did: 'read' },
      },
      redisCluster,
      6379,
    );
  const failsClients = ({ moments }: ReturnType<typeof withFull>): boolean =>
    moments.some(({ cluster }) => cluster.status.findings?.some(({ effect }) => effect.startsWith('stops')));
  assert.deepEqual(levelsIn(between(withFull(0).moments, 0)), ['healthy']);
  assert.deepEqual([failsClients(withFull(1)), failsClients(withFull(4))], [true, false]);
  assert.match(withFull(1).last, /^n1 has reached the limit of connections/);
});
