import { writeFileSync } from 'node:fs';
import path from 'node:path';

import { eventually, serveApi, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';
import type { Histogram } from '#lib/model/series/histogram.ts';
import type { SeriesPoints } from '#lib/model/series/sample.ts';

import { startPeer, writeSamples } from '../promql/peer.ts';

/** Quorate and Prometheus with the same configuration, rules, target and samples. */
export interface Servers {
  readonly version: string;
  /** Addresses of their APIs. */
  readonly ours: string;
  readonly theirs: string;
  /** Of the written samples, in seconds. */
  readonly from: number;
  readonly to: number;
  stop(): Promise<void>;
}

const METRICS = (seconds: number): string => `# HELP temperature How warm it is.
# TYPE temperature gauge
temperature{room="attic"} 31.5
temperature{room="hall"} 20
# HELP opened How often a door was opened.
# TYPE opened counter
opened_total{door="front"} 7 # {trace_id="ab12"} 1 ${seconds}.5
# TYPE took_seconds histogram
# UNIT took_seconds seconds
# HELP took_seconds How long it took.
took_seconds_bucket{le="0.5"} 1 # {trace_id="cd34"} 0.25 ${seconds}
took_seconds_bucket{le="+Inf"} 2
took_seconds_count 2
took_seconds_sum 1.5
# TYPE build info
build_info{version="1.2"} 1
# EOF
`;

export const RULES = `groups:
  - name: house
    interval: 1s
    labels: { team: home }
    rules:
      - { record: "room:temperature:max", expr: max by (room) (temperature), labels: { kind: max } }
      - { alert: Warm, expr: temperature > 30, labels: { severity: page }, annotations: { summary: "{{ $labels.room }} has {{ $value }}" } }
      - { alert: Hot, expr: temperature > 30, for: 1h, keep_firing_for: 5m }
      - { alert: Cold, expr: temperature < 0 }
  - name: other
    interval: 1s
    rules: [{ record: one, expr: vector(1) }]
`;

/** A request of an OpenTelemetry exporter, with one metric of each kind. */
const otlpRequest = (atMs: number): object => {
  const timeUnixNano = `${atMs}000000`;
  const attribute = (key: string, stringValue: string): object => ({ key, value: { stringValue } });
  const exemplars = [
    {
      timeUnixNano,
      asDouble: 0.5,
      traceId: '0af7651916cd43dd8448eb211c80319c',
      spanId: 'b7ad6b7169203331',
      filteredAttributes: [attribute('user', 'ann')],
    },
  ];
  const point = { timeUnixNano, attributes: [attribute('http.method', 'GET')] };
  const cumulative = { aggregationTemporality: 2 };
  const metrics = [
    { name: 'queue.size', unit: '1', gauge: { dataPoints: [{ ...point, asInt: '4' }] } },
    {
      name: 'http.requests',
      unit: '{request}',
      sum: { ...cumulative, isMonotonic: true, dataPoints: [{ ...point, asInt: '7', exemplars }] },
    },
    {
      name: 'http.duration',
      unit: 'ms',
      histogram: {
        ...cumulative,
        dataPoints: [
          {
            ...point,
            count: '3',
            sum: 4.5,
            bucketCounts: ['1', '1', '1'],
            explicitBounds: [0.1, 2.5],
            exemplars,
          },
        ],
      },
    },
    {
      name: 'db.duration',
      unit: 's',
      exponentialHistogram: {
        ...cumulative,
        dataPoints: [
          {
            ...point,
            count: '6',
            sum: 9,
            scale: 2,
            zeroCount: '1',
            positive: { offset: -1, bucketCounts: ['1', '0', '2'] },
            negative: { offset: 3, bucketCounts: ['2'] },
            exemplars,
          },
        ],
      },
    },
    {
      name: 'gc.pause',
      unit: 's',
      summary: {
        dataPoints: [{ ...point, count: '2', sum: 3, quantileValues: [{ quantile: 0.5, value: 1 }] }],
      },
    },
  ];
  const identity = { 'service.name': 'shop', 'service.instance.id': 's-1', 'host.name': 'h1' };
  const attributes = Object.entries(identity).map(([key, value]) => attribute(key, value));
  const scopeMetrics = [{ scope: { name: 'lib', version: '1' }, metrics }];
  return { resourceMetrics: [{ resource: { attributes }, scopeMetrics }] };
};

const STEP_MS = 15_000;
const STEPS = 40;

const histogramAt = (i: number): Histogram => ({
  schema: 1,
  zeroThreshold: 0.001,
  zeroCount: i,
  count: 6 * i,
  sum: 7.5 * i,
  positive: { indexes: [0, 1, 4], counts: [i, 2 * i, i] },
  negative: { indexes: [2], counts: [i] },
  bounds: null,
  isGauge: false,
});

/** Series that both get by remote write. */
const writtenFrom = (fromMs: number): SeriesPoints[] => {
  const points = (valueAt: (i: number) => number): SeriesPoints['samples'] =>
    Array.from({ length: STEPS }, (_, i) => ({ at: fromMs + i * STEP_MS, value: valueAt(i), stale: false }));
  const request = (code: string, instance: string, rate: number): SeriesPoints => ({
    labels: { __name__: 'requests_total', code, instance, job: 'web' },
    samples: points((i) => i * rate),
  });
  return [
    request('200', 'a:80', 3),
    request('500', 'a:80', 0.1),
    request('200', 'b:80', 5),
    {
      labels: { __name__: 'odd', 'a.b': 'c' },
      samples: points((i) => [NaN, Infinity, -0, 1e-7, 1e21][i % 5] ?? 0),
    },
    ...['0.1', '1', '+Inf'].map((le, bucket) => ({
      labels: { __name__: 'slow_bucket', job: 'web', le },
      samples: points((i) => i * (bucket + 1)),
    })),
    {
      labels: { __name__: 'latency', job: 'web' },
      samples: Array.from({ length: STEPS }, (_, i) => ({
        at: fromMs + i * STEP_MS,
        value: 0,
        stale: false,
        histogram: histogramAt(i + 1),
      })),
    },
  ];
};

export const startServers = async (folder: string): Promise<Servers> => {
  const started = Math.floor(Date.now() / 60_000) * 60_000 - 20 * 60_000;
  const seconds = Math.floor(Date.now() / 1000) - 10;
  const target = await serveMetrics(
    () => METRICS(seconds),
    'application/openmetrics-text; version=1.0.0; charset=utf-8',
  );
  const rules = path.join(folder, 'rules.yml');
  writeFileSync(rules, RULES);
  const config = `global: { scrape_interval: 1s, scrape_timeout: 1s, evaluation_interval: 1s }
rule_files: ["${rules}"]
storage: { tsdb: { out_of_order_time_window: 1h } }
scrape_configs:
  - { job_name: house, static_configs: [{ targets: ["${target.address}"], labels: { instance: home } }] }
  - job_name: dropped
    static_configs: [{ targets: ["gone:1"] }]
    relabel_configs: [{ action: drop }]
`;
  const peer = await startPeer(null, config, ['exemplar-storage']);
  const quorate = await startQuorate({ config });
  const api = await serveApi();
  const [ours, theirs] = [`http://${api.address}`, `http://${peer.address}`];
  for (const base of [ours, theirs]) {
    await writeSamples(base, writtenFrom(started));
    const sent = await fetch(`${base}/api/v1/otlp/v1/metrics`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(otlpRequest(started + (STEPS - 1) * STEP_MS)),
    });
    if (!sent.ok) throw new Error(`${base}: ${sent.status} ${await sent.text()}`);
  }
  for (const base of [ours, theirs])
    await eventually('the rules were evaluated', async () => {
      const response = await fetch(`${base}/api/v1/query?query=ALERTS{alertstate="pending"}`);
      const text = await response.text();
      if (!text.includes('Hot')) throw new Error(`${base}: ${text}`);
      return true;
    });
  return {
    version: peer.version,
    ours,
    theirs,
    from: started / 1000,
    to: (started + (STEPS - 1) * STEP_MS) / 1000,
    stop: async () => {
      await quorate.stop();
      await Promise.all([api.stop(), peer.stop(), target.stop()]);
    },
  };
};
