import assert from 'node:assert/strict';
import { buffer } from 'node:stream/consumers';
import { after, test } from 'node:test';

import { compress, uncompress } from 'snappy';
import { z } from 'zod';

import { eventually, read, serveApi, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import { NO_BUCKETS } from '#lib/model/series/histogram.ts';
import type { Histogram } from '#lib/model/series/histogram.ts';
import type { Sample } from '#lib/model/series/sample.ts';
import { runSync } from '#lib/model/task.ts';
import { applyFlags } from '#lib/runtime/flags.ts';

import { encodeWriteRequest } from '../remote-write/encode-request.ts';
import { decodeWriteRequest } from '../remote-write/write-request.ts';
import type { WrittenSeries } from '../remote-write/write-request.ts';

process.env.QUORATE_FEATURES = 'st-storage,use-start-timestamps,otlp-deltatocumulative';
applyFlags();

const MESSAGE = 'io.prometheus.write.v2.Request';
const received: WrittenSeries[] = [];
const destination = await serve((request, response) => {
  void buffer(request).then(async (body) => {
    received.push(...runSync(decodeWriteRequest(Buffer.from(await uncompress(body)), 2)).series);
    response.writeHead(204, { 'x-prometheus-remote-write-samples-written': '1' }).end();
  });
});
const accepts: string[] = [];
const target = await serve((request, response) => {
  accepts.push(request.headers.accept ?? '');
  response.writeHead(200, { 'content-type': 'application/openmetrics-text; version=1.0.0' });
  response.end('# TYPE scraped counter\nscraped_total 1\nscraped_created 1700000000\n# EOF\n');
});
const quorate = await startQuorate({
  config: `global: { scrape_interval: 1s, scrape_timeout: 1s }
scrape_configs: [{ job_name: app, static_configs: [{ targets: ['${target.address}'] }] }]
remote_write:
  - url: http://${destination.address}/write
    protobuf_message: ${MESSAGE}
    queue_config: { batch_send_deadline: 100ms }\n`,
});
const api = await serveApi();
after(async () => {
  await quorate.stop();
  await Promise.all([api.stop(), target.stop(), destination.stop()]);
});

const T0 = Math.floor(Date.now() / 1000) * 1000 - 60_000;
const vector = z.object({
  data: z.object({ result: z.array(z.object({ value: z.tuple([z.number(), z.string()]) })) }),
});
const valuesOf = async (query: string, at: number): Promise<string[]> => {
  const { data } = await read(
    vector,
    `GET /api/v1/query?query=${encodeURIComponent(query)}&time=${at / 1000}`,
  );
  return data.result.map(({ value }) => value[1]);
};
const sentStarts = (name: string): Promise<(number | undefined)[]> =>
  eventually(`${name} is sent`, async () =>
    received.find(({ labels }) => labels.__name__ === name)?.samples.map(({ start }) => start),
  );

test('start timestamps of scrapes are asked for by protobuf, and sent on by remote write 2.0', async () => {
  assert.equal((await sentStarts('scraped_total'))[0], 1_700_000_000_000);
  assert.match(accepts[0] ?? '', /^application\/vnd.google.protobuf/);
  assert.ok(received.every(({ labels }) => !labels.__name__?.startsWith('__')));
});

test('start timestamps of remote write 2.0 show resets, and are sent on', async () => {
  const histogram: Histogram = {
    ...{ schema: 0, count: 5, sum: 0, zeroThreshold: 0, zeroCount: 5, bounds: null, isGauge: false },
    ...{ positive: NO_BUCKETS, negative: NO_BUCKETS },
  };
  const samples = [10_000, 20_000].map((later): Sample => ({
    at: T0 + later,
    start: T0 + later - 5000,
    value: 5,
    stale: false,
  }));
  const series = [
    { labels: { __name__: 'numbers_total' }, samples },
    { labels: { __name__: 'histograms' }, samples: samples.map((sample) => ({ ...sample, histogram })) },
  ];
  const { status } = await fetch(`http://${api.address}/api/v1/write`, {
    method: 'POST',
    headers: { 'content-type': `application/x-protobuf;proto=${MESSAGE}`, 'content-encoding': 'snappy' },
    body: new Uint8Array(await compress(encodeWriteRequest(series, [], 2))),
  });
  assert.equal(status, 204);
  assert.deepEqual(await valuesOf('increase(numbers_total[1m])', T0 + 20_000), ['10']);
  assert.deepEqual(await valuesOf('histogram_count(increase(histograms[1m]))', T0 + 20_000), ['10']);
  for (const { labels } of series)
    assert.deepEqual(await sentStarts(labels.__name__), [T0 + 5000, T0 + 15_000]);
});

test('OTLP deltas become a counter that starts with the first one', async () => {
  for (const start of [T0, T0 + 10_000]) {
    const point = { startTimeUnixNano: `${start}000000`, timeUnixNano: `${start + 10_000}000000`, asInt: 3 };
    const sum = { aggregationTemporality: 1, isMonotonic: true, dataPoints: [point] };
    await read(z.object({}), 'POST /v1/metrics', {
      body: { resourceMetrics: [{ scopeMetrics: [{ metrics: [{ name: 'orders', sum }] }] }] },
    });
  }
  assert.deepEqual(await valuesOf('orders_total', T0 + 20_000), ['6']);
  assert.deepEqual(await valuesOf('increase(orders_total[1m])', T0 + 20_000), ['6']);
});
