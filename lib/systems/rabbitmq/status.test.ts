import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Moment, Reply } from '#lib/detection/service/testdata/replay.ts';
import { isMembers } from '#lib/model/clusters/reading.ts';
import type { Ms } from '#lib/model/time.ts';

import { fieldsIn } from '../testdata/recording.ts';
import { between, levelsIn, simulate } from '../testdata/simulate.ts';

import { rabbitmq } from './rabbitmq.ts';

const TOO_LARGE: Partial<Reply> = { outcome: 'http-status', error: 'answered more than 4 MiB' };
const identityOf = (member: string): string => `rabbitmq_identity_info{rabbitmq_node="rabbit@${member}"} 1\n`;

const statusOf = (member: string, { memory = 500, freeDisk = '9000' } = {}): string =>
  `${identityOf(member)}rabbitmq_detailed_process_resident_memory_bytes ${memory}
rabbitmq_detailed_resident_memory_limit_bytes 1000
rabbitmq_detailed_disk_space_available_bytes ${freeDisk}
rabbitmq_detailed_disk_space_available_limit_bytes 50
`;

/** @param metrics the lines of `/metrics` besides the identity; null: it is too large */
const watch = (
  endMs: Ms,
  status: (member: string, tMs: Ms) => string,
  metrics: (tMs: Ms) => string | null,
): readonly Moment[] =>
  simulate(rabbitmq, {
    port: 15_692,
    endMs,
    respond: (member, target, tMs) => {
      if (!('url' in target) || !target.url.endsWith('/metrics')) return { body: status(member, tMs) };
      const lines = metrics(tMs);
      return lines === null ? TOO_LARGE : { body: identityOf(member) + lines };
    },
  });

void test('the alarms follow from the numbers, unless the free space is unknown', () => {
  const alarmsAt = (numbers: Parameters<typeof statusOf>[1]): unknown =>
    fieldsIn(rabbitmq, 'status', statusOf('a', numbers)).alarms;
  assert.deepEqual(alarmsAt({ memory: 1001, freeDisk: '49' }), ['memory', 'disk space']);
  assert.equal(alarmsAt({ memory: 1000, freeDisk: '50' }), null);
  assert.equal(alarmsAt({ freeDisk: 'NaN' }), null);
});

void test('a cluster whose /metrics is too large is read, and its alarms are seen', () => {
  const moments = watch(
    20_000,
    (member, tMs) => statusOf(member, { memory: member === 'n2' && tMs > 0 && tMs < 10_000 ? 2000 : 500 }),
    () => null,
  );
  assert.deepEqual(levelsIn(moments), ['healthy', 'lost', 'healthy']);
});

void test('the verdict says what it assumes, unless /metrics has been read', () => {
  const whyWith = (metrics: string | null): unknown =>
    watch(
      0,
      (member) => statusOf(member),
      () => metrics,
    ).at(-1)?.cluster.status.why?.params.assumes;
  assert.deepEqual([whyWith(null), whyWith('')], ['metadata', undefined]);
});

void test('an alarm in /metrics counts before the numbers show it, but not for ever', () => {
  const moments = watch(
    110_000,
    (member) => statusOf(member),
    (tMs) => (tMs > 25_000 ? null : `rabbitmq_alarms_memory_used_watermark ${Number(tMs > 0)}\n`),
  );
  assert.deepEqual(levelsIn(between(moments, 21_000, 70_000)), ['lost']);
  assert.equal(moments.at(-1)?.cluster.status.level, 'healthy');
});

void test('a calm cluster is asked for /metrics every 16 s, and one node for the queues of all', () => {
  const asked: string[] = [];
  simulate(rabbitmq, {
    port: 15_692,
    endMs: 80_000,
    settings: { basic_auth: { username: 'quorate', password: 'q' } },
    respond: (member, target, tMs) => {
      const path = 'url' in target ? new URL(target.url).pathname : '';
      if (tMs >= 0) asked.push(path);
      return { body: path.startsWith('/api') ? '[]' : statusOf(member) };
    },
  });
  const countOf = (path: string): number => asked.filter((each) => each === path).length;
  assert.deepEqual([countOf('/metrics'), countOf('/api/queues')], [3 * 5, 2 * 8]);
});

void test('the management API lists the nodes that run, at the port of their metrics', () => {
  const nodes = [
    { name: 'rabbit@a', running: true },
    { name: 'rabbit@b', running: false },
  ];
  const hostsAt = (url: string): string[] => {
    const { members } = fieldsIn(rabbitmq, 'nodes', nodes, { url });
    return isMembers(members) ? members.map(({ urls }) => new URL(urls[0] ?? '').host) : [];
  };
  assert.deepEqual(hostsAt('http://a:15672/api/nodes'), ['a:15692']);
  assert.deepEqual(hostsAt('https://a:15671/api/nodes'), ['a:15691']);
});
