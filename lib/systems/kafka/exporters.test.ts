import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';

import { requestTo } from '#lib/consensus/readings/adapter.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import { toHostPort } from '#lib/model/targets/host-port.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { bodyOf } from '#lib/consensus/readings/body.ts';
import { replayWatch } from '#lib/detection/service/testdata/replay.ts';
import type { Reply } from '#lib/detection/service/testdata/replay.ts';

import { probeOnce } from '../service/probe-once.ts';
import { assertCharts } from '../testdata/charts.ts';
import { kafkaExporter } from './exporter.ts';

/**
 * What the JMX exporter 1.0 in real Kafka 4.1 returned, without what isn't read: nodes 1 to 3 are controllers, 1 and 4 are
 * brokers. Node 2 writes names in lower case, and node 3 has the rules of Strimzi. Then, node 4 is killed, which has the only
 * replica of a partition.
 */
const recorded = JSON.parse(
  readFileSync(path.join(import.meta.dirname, 'testdata/jmx.json'), 'utf8'),
) as Readonly<Record<'healthy' | 'broker-down', readonly (readonly string[])[]>>;

const ok = (body: string, afterMs = 2000): Reply => ({ afterMs, outcome: 'ok', status: 200, body });

test('the JMX exporters of all nodes tell the active controller and the partitions, whatever their names are', () => {
  const members = [1, 2, 3, 4].map((id) => `{ node: kafka-${id}, address: "10.77.0.${id}:7071" }`);
  const moments = replayWatch({
    config: `clusters: [{ name: events, system: kafka-jmx, members: [${members.join()}] }]`,
    endMs: 60_000,
    respond: (target, at) => {
      assert.ok(target.kind === 'http');
      const { hostname, pathname } = new URL(target.url);
      const id = Number(hostname.at(-1));
      const lines = recorded[at < 20_000 ? 'healthy' : 'broker-down'][id - 1];
      if (lines === undefined) return { afterMs: 1, outcome: 'refused', status: null, body: null };
      return pathname === '/metrics' ? ok(`${lines.join('\n')}\n`) : ok('Exporter is healthy.', 1);
    },
  });
  assertCharts(moments);
  const shown = (ms: number) => {
    const { cluster } = moments.findLast(({ tMs }) => tMs <= ms) ?? assert.fail();
    const { leader, members: list, level } = cluster.status;
    const { total, withoutLeader, underReplicated } = cluster.groups ?? {};
    const roles = list.map(({ nativeRole }) => nativeRole);
    return [leader?.node, leader?.term?.text, level, roles.join(), total, withoutLeader, underReplicated];
  };
  assert.deepEqual(shown(19_000), [
    ...['kafka-2', '1', 'healthy', 'follower,active controller,follower,broker', 4, 0, 0],
  ]);
  const [leader, , level, , ...counts] = shown(60_000);
  assert.deepEqual([leader, ...counts], ['kafka-2', 4, 1, 4]);
  assert.notEqual(level, 'healthy');
});

/** In the format of kafka_exporter 1.9. */
const METRICS = `
kafka_brokers 2
kafka_topic_partition_replicas{partition="0",topic="orders"} 2
kafka_topic_partition_in_sync_replica{partition="0",topic="orders"} 1
kafka_topic_partition_leader{partition="0",topic="orders"} 1
kafka_topic_partition_current_offset{partition="0",topic="orders"} 500
kafka_topic_partition_replicas{partition="1",topic="orders"} 2
kafka_topic_partition_in_sync_replica{partition="1",topic="orders"} 0
kafka_consumergroup_members{consumergroup="billing"} 3
kafka_consumergroup_members{consumergroup="search"} 0
kafka_consumergroup_current_offset{consumergroup="billing",partition="0",topic="orders"} 420
kafka_consumergroup_current_offset{consumergroup="billing",partition="1",topic="orders"} -1
kafka_consumergroup_lag{consumergroup="billing",partition="0",topic="orders"} 80
`;

test('kafka_exporter tells partitions without a leader and the lag of consumer groups', () => {
  const moments = replayWatch({
    config: 'clusters: [{ name: events, system: kafka-exporter, members: [{ address: "10.77.0.9:9308" }] }]',
    endMs: 40_000,
    respond: (target) => {
      assert.ok(target.kind === 'http');
      const { pathname } = new URL(target.url);
      if (pathname === '/metrics') return ok(METRICS);
      return ok(pathname === '/healthz' ? 'ok' : '<html><body><h1>Kafka Exporter</h1></body></html>', 1);
    },
  });
  assertCharts(moments);
  const { cluster } = moments.at(-1) ?? assert.fail();
  assert.notEqual(cluster.status.level, 'healthy');
  assert.deepEqual(
    cluster.groups?.worst.map(({ id, state }) => [id, state]),
    [
      ['orders-1', 'no-leader'],
      ['orders-0', 'under-replicated'],
    ],
  );
  const { total, worst } = cluster.consumers ?? assert.fail();
  assert.deepEqual(
    [total, worst.map(({ id, members, lag }) => [id, members, lag])],
    [2, [['billing', 3, 80]]],
  );
});

test('an exporter that reaches no broker says nothing about the cluster', () => {
  const moments = replayWatch({
    config: 'clusters: [{ name: events, system: kafka-exporter, members: [{ address: "10.77.0.9:9308" }] }]',
    endMs: 70_000,
    respond: (target) =>
      ok(
        'url' in target && target.url.endsWith('/metrics') ? 'kafka_brokers 0\n' : '<h1>Kafka Exporter</h1>',
        1,
      ),
  });
  assert.ok(moments.every(({ cluster }) => cluster.status.level !== 'healthy'));
  const { level, sentence } = moments.at(-1)?.cluster.status ?? assert.fail();
  assert.deepEqual([level, sentence.params.error], ['unknown', 'the exporter reaches no broker']);
});

test('thousands of partitions in hostile metrics are read in time, and their offsets are limited', () => {
  const lines = Array.from({ length: 50_000 }, (_, i) => [
    `kafka_topic_partition_replicas{topic="t",partition="${i}"} NaN`,
    `kafka_consumergroup_current_offset{consumergroup="g${i % 3000}",topic="t",partition="${i}"} 1e300`,
  ]).flat();
  const { parse = 'json' } = kafkaExporter.endpoints.cluster ?? {};
  const rules = kafkaExporter.fields.cluster ?? {};
  const body = bodyOf(parse, Buffer.from(`${lines.join('\n')}\n`), rules);
  assert.ok(body?.kind === 'json');
  const { consumerGroups, partitions } = body.value as Readonly<Record<string, readonly unknown[]>>;
  assert.deepEqual([partitions?.length, consumerGroups?.length], [50_000, 1000]);
  assert.equal(bodyOf(parse, Buffer.from('kafka_brokers{ 1\n'), rules), null);
});

test('a response with 100,000 series is read, and a longer one names the limit', async (t) => {
  let megabytes = 9;
  const server = await serve((_request, response) => response.end(Buffer.alloc(megabytes * 2 ** 20, '#\n')));
  t.after(server.stop);
  const member = { scheme: 'http', address: toHostPort(server.address), access: OPEN_ACCESS } as const;
  const { target } = requestTo(member, kafkaExporter.endpoints.cluster ?? assert.fail()) ?? assert.fail();
  const probe = () => probeOnce(target, 30_000, { clock: systemClock, connector: createConnector() });
  assert.equal((await probe()).outcome, 'ok');
  megabytes = 17;
  assert.match((await probe()).error ?? '', /more than 16 MiB$/);
});
