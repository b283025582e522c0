import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { gzipSync } from 'node:zlib';

import { OTLPMetricExporter as JsonExporter } from '@opentelemetry/exporter-metrics-otlp-http';
import { OTLPMetricExporter as ProtobufExporter } from '@opentelemetry/exporter-metrics-otlp-proto';
import { resourceFromAttributes } from '@opentelemetry/resources';
import { AggregationType, MeterProvider, PeriodicExportingMetricReader } from '@opentelemetry/sdk-metrics';

import { answer, serveApi, startQuorate } from '#lib/engine/testdata/quorate.ts';

const quorate = await startQuorate({ config: 'otlp: { promote_resource_attributes: [deployment.zone] }\n' });
const api = await serveApi();
after(async () => {
  await quorate.stop();
  await api.stop();
});

/** Metrics of a service, as an application records them. */
const exportAll = async (exporter: ProtobufExporter | JsonExporter, service: string): Promise<void> => {
  const provider = new MeterProvider({
    resource: resourceFromAttributes({
      'service.namespace': 'shop',
      'service.name': service,
      'service.instance.id': 'a',
      'deployment.zone': 'north',
      'host.name': 'h1',
    }),
    readers: [new PeriodicExportingMetricReader({ exporter, exportIntervalMillis: 60_000 })],
    views: [{ instrumentName: 'size', aggregation: { type: AggregationType.EXPONENTIAL_HISTOGRAM } }],
  });
  const meter = provider.getMeter('test');
  meter.createCounter('http.requests', { unit: '{request}' }).add(3, { 'http.route': '/a', ok: true });
  meter.createUpDownCounter('queue.length').add(-2);
  meter.createGauge('cpu.load', { unit: '1' }).record(0.25);
  const duration = meter.createHistogram('http.duration', {
    unit: 's',
    advice: { explicitBucketBoundaries: [0.1, 1] },
  });
  for (const seconds of [0.05, 0.5, 3]) duration.record(seconds);
  meter.createHistogram('size').record(5);
  await provider.forceFlush();
  await provider.shutdown();
};

interface Result {
  readonly data: {
    readonly result: readonly {
      readonly metric: Record<string, string>;
      readonly value?: [number, string];
      readonly histogram?: [number, { readonly count: string; readonly sum: string }];
    }[];
  };
}
/** The series of a job as `name{labels} value`, without the labels that all have. */
const seriesOf = async (job: string): Promise<string[]> => {
  const query = encodeURIComponent(`{job="shop/${job}"}`);
  const { data } = (await answer(`GET /api/v1/query?query=${query}`)).body as Result; // documented
  return data.result
    .map(({ metric: { __name__: name, instance, job: _job, ...labels }, value, histogram }) => {
      assert.equal(instance, 'a');
      const shown = value?.[1] ?? `${histogram?.[1].count} with the sum ${histogram?.[1].sum}`;
      return `${name}${JSON.stringify(labels)} ${shown}`;
    })
    .toSorted();
};

for (const [name, Exporter, path] of [
  ['protobuf', ProtobufExporter, '/api/v1/otlp/v1/metrics'],
  ['json', JsonExporter, '/v1/metrics'],
] as const)
  test(`metrics of an OpenTelemetry exporter arrive by ${name}, with Prometheus’s names`, async () => {
    await exportAll(new Exporter({ url: `http://${api.address}${path}` }), name);
    const zone = { deployment_zone: 'north' };
    const bucket = (le: string, count: number): string =>
      `http_duration_seconds_bucket${JSON.stringify({ ...zone, le })} ${count}`;
    assert.deepEqual(await seriesOf(name), [
      `cpu_load_ratio${JSON.stringify(zone)} 0.25`,
      bucket('+Inf', 3),
      bucket('0.1', 1),
      bucket('1', 2),
      `http_duration_seconds_count${JSON.stringify(zone)} 3`,
      `http_duration_seconds_sum${JSON.stringify(zone)} 3.55`,
      `http_requests_total${JSON.stringify({ ...zone, http_route: '/a', ok: 'true' })} 3`,
      `queue_length${JSON.stringify(zone)} -2`,
      `size${JSON.stringify(zone)} 1 with the sum 5`,
      `target_info${JSON.stringify({ deployment_zone: 'north', host_name: 'h1' })} 1`,
    ]);
  });

const post = async (body: string | Uint8Array, headers: Record<string, string> = {}) => {
  const response = await fetch(`http://${api.address}/v1/metrics`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...headers },
    body: typeof body === 'string' ? body : new Uint8Array(body),
  });
  return [response.status, await response.text()] as const;
};
const now = `${Date.now()}000000`;
const sum = (aggregationTemporality: number): string =>
  JSON.stringify({
    resourceMetrics: [
      {
        resource: { attributes: [{ key: 'service.name', value: { stringValue: 'x' } }] },
        scopeMetrics: [
          {
            metrics: [
              {
                name: 'a',
                sum: {
                  aggregationTemporality,
                  isMonotonic: true,
                  dataPoints: [{ timeUnixNano: now, asInt: '7' }],
                },
              },
            ],
          },
        ],
      },
    ],
  });

test('data points that can’t be stored are counted in the response', async () => {
  assert.deepEqual(await post(gzipSync(sum(2)), { 'content-encoding': 'gzip' }), [200, '{}']);
  const [status, text] = await post(sum(1));
  assert.equal(status, 200);
  assert.deepEqual(JSON.parse(text), {
    partialSuccess: {
      rejectedDataPoints: '1',
      errorMessage:
        'only cumulative temporality is supported; set it in the exporter, or enable otlp-deltatocumulative (1)',
    },
  });
});

test('data points with impossible timestamps cost no more than others, and don’t affect those', async () => {
  const times = [now, `${Date.now() - 100 * 86_400_000}000000`, 0, String(2n ** 64n - 1n)];
  const dataPoints = times.map((timeUnixNano) => ({ timeUnixNano, asInt: '7' }));
  const attributes = Object.entries({
    'service.name': 'shop/times',
    'service.instance.id': 'a',
    zone: 'north',
  });
  const resource = { attributes: attributes.map(([key, stringValue]) => ({ key, value: { stringValue } })) };
  const scopeMetrics = [{ metrics: [{ name: 'a', gauge: { dataPoints } }] }];
  const [status, text] = await post(JSON.stringify({ resourceMetrics: [{ resource, scopeMetrics }] }));
  assert.equal(status, 200);
  // Each is rejected with its sample of `target_info`.
  const rejectedDataPoints = String(2 * (times.length - 1));
  assert.deepEqual(JSON.parse(text), {
    partialSuccess: {
      rejectedDataPoints,
      errorMessage: `out of bounds (${rejectedDataPoints}). Check the sender’s clock. For late samples, raise storage.tsdb.out_of_order_time_window; for history, use "quorate import --from URL"`,
    },
  });
  assert.deepEqual(await seriesOf('times'), ['a{} 7', 'target_info{"zone":"north"} 1']);
});

test('a malformed request is rejected as a whole', async () => {
  for (const [body, headers, status] of [
    ['{', {}, 400],
    ['[]', {}, 400],
    ['{"resourceMetrics":{}}', {}, 400],
    [new Uint8Array([0x0a, 0xff, 0xff, 0xff, 0xff, 0x0f]), { 'content-type': 'application/x-protobuf' }, 400],
    ['no gzip', { 'content-encoding': 'gzip' }, 400],
    ['', { 'content-type': 'text/plain' }, 415],
  ] as const)
    assert.equal((await post(body, headers))[0], status, String(body));
});
