import assert from 'node:assert/strict';
import { test } from 'node:test';

import { z } from 'zod';

import { eventually } from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';

import { hasVictoriaMetrics, startMonitor, startVictoriaMetrics } from './testdata/processes.ts';

const INSTANCES = ['1', '2', '3', '4', '5', '6'];
const QUERIES = [
  'sum(load)',
  'count(load)',
  'max by (instance) (load)',
  'scalar(sum(load))',
  'round(sum(rate(work_total[3s])), 0.5)',
  'sum(count_over_time(load[3s]))',
  'sum(sum_over_time(load[3s]))',
];

const get = async (monitor: string, route: string, form: Record<string, string> = {}) =>
  z
    .object({ data: z.unknown(), warnings: z.array(z.string()).default([]), status: z.literal('success') })
    .parse(await (await fetch(`${monitor}/api/v1/${route}?${new URLSearchParams(form)}`)).json());
const NumberSchema = z.object({
  result: z.tuple([z.object({ value: z.tuple([z.number(), z.coerce.number()]) })]),
});
const numberOf = async (monitor: string, form: Record<string, string>): Promise<number> =>
  NumberSchema.parse((await get(monitor, 'query', form)).data).result[0].value[1];
/** In seconds. Scrapes are at tenths of them, so that no sample is on the edge of a range. */
const recently = (): number => Math.floor(Date.now() / 1000) - 3.25;

const assertSame = (monitor: string, whole: string): Promise<true> =>
  eventually('the same answers', async () => {
    const time = String(recently());
    assert.equal(await numberOf(monitor, { query: 'sum(count_over_time(load[3s]))', time }), 18);
    const range = { start: String(Number(time) - 1), end: time, step: '1' };
    const asked: [string, Record<string, string>][] = [
      ...QUERIES.map((query): (typeof asked)[number] => ['query_range', { query, ...range }]),
      ...QUERIES.filter((query) => !query.includes(' by ')).map((query): (typeof asked)[number] => [
        'query',
        { query, time },
      ]),
      ['label/instance/values', { 'match[]': 'load' }],
    ];
    for (const each of asked)
      assert.deepEqual((await get(monitor, ...each)).data, (await get(whole, ...each)).data);
    return true as const;
  });

test('monitors that share VictoriaMetrics', { skip: !hasVictoriaMetrics }, async (t) => {
  const exporter = await serve(({ url = '' }, response) => {
    const [n, second] = [Number(url.slice(1)), Math.floor(Date.now() / 1000)];
    response.setHeader('content-type', 'text/plain; version=0.0.4');
    response.end(`load ${n}\nwork_total ${n * second} ${second * 1000}\n`);
  });
  t.after(exporter.stop);
  const [ofSites, ofPair, careless] = await Promise.all([
    startVictoriaMetrics(t, '-search.latencyOffset=0s'),
    startVictoriaMetrics(t, '-search.latencyOffset=0s', '-dedup.minScrapeInterval=1ms'),
    startVictoriaMetrics(t),
  ]);
  const start = (name: string, writes: string[], store: object | null, shard?: string) =>
    startMonitor(t, {
      self: { name, scrape_targets_as_nodes: false },
      global: { scrape_interval: '1s', external_labels: shard === undefined ? {} : { site: name } },
      scrape_configs: [
        {
          job_name: 'app',
          static_configs: INSTANCES.map((instance) => ({
            targets: [exporter.address],
            labels: { instance, __metrics_path__: `/${instance}` },
          })),
          relabel_configs: [
            { action: 'hashmod', source_labels: ['instance'], modulus: 2, target_label: '__shard' },
            { action: 'keep', source_labels: ['__shard'], regex: shard ?? '.*' },
          ],
        },
      ],
      remote_write: writes.map((url) => ({
        url: `${url}/api/v1/write`,
        queue_config: { batch_send_deadline: '500ms' },
      })),
      read_from: { metrics: store === null ? [] : [{ type: 'victoriametrics', ...store }] },
    });
  const [whole, east, west, first, second] = await Promise.all([
    start('whole', [], null),
    start('east', [ofSites], { url: ofSites }, '0'),
    start('west', [ofSites], { url: ofSites }, '1'),
    start('first', [ofPair, careless], { url: ofPair, replica_group: 'pair' }),
    start('second', [ofPair, careless], { url: careless, replica_group: 'pair' }),
  ]);

  await t.test('two sites that split a job answer like one that scrapes it all', async () => {
    await assertSame(east, whole);
    await assertSame(west, whole);
    const local = { query: 'count(load)', source: 'local' };
    assert.equal((await numberOf(east, local)) + (await numberOf(west, local)), 6);
    assert.deepEqual((await get(east, 'labels', { 'match[]': 'load' })).data, [
      '__name__',
      'instance',
      'job',
      'site',
    ]);
    assert.deepEqual((await get(east, 'label/site/values')).data, ['east', 'west']);
    assert.deepEqual((await get(east, 'label/site/values', { source: 'local' })).data, []);
  });

  await t.test('two replicas answer like one', async () => {
    await assertSame(first, whole);
    assert.deepEqual(
      await get(first, 'series', { 'match[]': 'load{instance="1"}' }),
      await get(whole, 'series', { 'match[]': 'load{instance="1"}' }),
    );
  });

  await t.test('a store that keeps both copies is reported, with the setting that it needs', async () => {
    const query = 'sum(count_over_time(load[3s]))';
    await eventually(
      'both copies',
      async () => (await numberOf(second, { query, time: String(recently()) })) === 36,
    );
    await eventually('the alert', async () =>
      JSON.stringify(await get(second, 'alerts')).includes('MetricsCountedTwice'),
    );
    const range = { query, start: String(recently() - 5), end: String(recently()), step: '1' };
    assert.match(
      (await get(second, 'query_range', range)).warnings.join(),
      /counted twice.*-dedup\.minScrapeInterval/,
    );
    for (const other of [first, east])
      assert.deepEqual((await get(other, 'query_range', range)).warnings, []);
  });

  await t.test('without a store, a request for it is refused', async () => {
    for (const route of ['query?query=load&', 'labels?']) {
      const response = await fetch(`${whole}/api/v1/${route}source=remote`);
      assert.equal(response.status, 400);
      assert.match(await response.text(), /read_from.metrics names no store/);
    }
  });
});
