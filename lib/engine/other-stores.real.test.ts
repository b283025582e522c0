import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import type { TestContext } from 'node:test';
import { setTimeout } from 'node:timers/promises';

import { loadConfig } from '#lib/settings/load.ts';
import type { LogResult } from '#lib/logs/service/logs.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { encodeOtlpProtobuf } from '#lib/traces/otlp/encode-protobuf.ts';
import type { Span } from '#lib/traces/span.ts';
import { makeSpan } from '#lib/traces/testdata/spans.ts';

import type { TelemetryServices } from './services.ts';
import { createTelemetry } from './telemetry.ts';
import { isInstalled, replayStore, startStore } from './testdata/store-server.ts';
import type { StoreType } from './testdata/store-server.ts';

// One monitor receives and forwards, and an empty one reads from the server: both must give the same answers.
// If requests change, record the responses again: run this file with `RECORD=1` and the real programs on the PATH.

const START = Date.UTC(2026, 0, 1);
const RANGE = { from: START, to: START + 8000 };
const HOSTILE = `x' OR 1=1 -- \\ \\N "} | {p1:String}\t\n?é`;
const TRACE = '463ac35c9f6413ad48485a3953bb6124';
const SHORT_TRACE = '00000000000000b7';
const signal = new AbortController().signal;

const startMonitor = async (context: TestContext, settings: object): Promise<TelemetryServices> => {
  const loaded = loadConfig(JSON.stringify(settings), 'q.yml');
  assert.ok(loaded.ok, JSON.stringify(loaded));
  const folder = await mkdtemp(path.join(tmpdir(), 'other-stores-'));
  const clock = { ...systemClock, wall: () => RANGE.to };
  const { services, run } = createTelemetry(
    { folder, config: loaded.config, aliases: [], start: { listen: '127.0.0.1:9320', isInsecure: false } },
    clock,
    () => assert.fail('nobody needs a token'),
  );
  const stopping = new AbortController();
  const running = run(stopping.signal);
  context.after(async () => {
    stopping.abort();
    await running;
    await rm(folder, { recursive: true });
  });
  await setTimeout(50);
  return services;
};

const at = (ms: number, ns = 0): string => String(BigInt(START + ms) * 1_000_000n + BigInt(ns));
const STREAMS = [
  {
    stream: { service_name: 'kv', node: 'n1', host_name: 'h1' },
    values: [
      [at(0), 'INFO started'],
      [at(1000), 'WARN no leader for 3s', { term: '7' }],
      [at(2000, 1001), `ERROR Timeout trace_id=${TRACE}`],
      [at(3500), 'first\nsecond', { severity_text: 'WARNING' }],
      [at(8000), 'INFO too late'],
    ],
  },
  {
    stream: { service_name: 'web', node: 'n2', zone: HOSTILE },
    values: [
      [at(500), '{"level":"info","msg":"get","ms":12}', { http_route: '/cart' }],
      [at(4000), '{"level":"error","msg":"timeout","ms":950}', { term: '8' }],
      [at(5000), HOSTILE],
    ],
  },
];

const ALL = '{service_name=~".+"}';
const LINE_QUERIES = [
  ALL,
  '{node="n1", host_name="h1"}',
  '{service_name=~"k.|w", host_name!="h2"}',
  '{node=~"n.", host_name=""}',
  '{node=~"n.", host_name!~"h.*"}',
  `{zone=${JSON.stringify(HOSTILE)}} |= ${JSON.stringify(HOSTILE)}`,
  `${ALL} |= "imeout" or "lead" != "950"`,
  `${ALL} |= "" |~ "(?i)timeout"`,
  `${ALL} !~ "f.rst\\\\nsecond"`,
  `${ALL} |~ "(^|[^\\\\w-])leader($|[^\\\\w-])"`,
  `${ALL} | detected_level=~"warn|error|critical"`,
  `${ALL} | detected_level="unknown"`,
  `${ALL} | detected_level!="info" | detected_level!="none"`,
  `${ALL} | term="7" or node="n2" and term!=""`,
  `${ALL} | http_route="/cart"`,
  `${ALL} | http_route!="/cart"`,
  `${ALL} | trace_id="${TRACE}"`,
  `${ALL} |> "WARN <_> leader<_>"`,
  '{node="n2"} |= "msg" | json | ms > 100 | line_format "{{.msg}}"',
];
const METRIC_QUERIES = [
  `sum by (node, detected_level) (count_over_time(${ALL} [2s]))`,
  `sum by (host_name, term) (count_over_time(${ALL} | detected_level!="info" [1500ms] offset 1s))`,
  `sum(rate(${ALL} [4s]))`,
  'sum by (msg) (count_over_time({node="n2"} |= "msg" | json [2s]))',
  'sum by (node) (bytes_over_time({node="n1"} [2s]))',
  'max_over_time({node="n2"} |= "msg" | json | unwrap ms [5s]) by (node)',
];

/** Without the order of series, and the metadata that forwarding adds. */
const contentOf = (result: LogResult): unknown[] =>
  result.type === 'matrix'
    ? result.series.toSorted((a, b) => labelsKey(a.labels).localeCompare(labelsKey(b.labels)))
    : result.lines.map(({ stream, metadata: { term, trace_id: traceId }, ...line }) => ({
        ...line,
        term,
        traceId,
        labels: result.streams[stream],
      }));

const compareLogs = async ({ logs: own }: TelemetryServices, { logs }: TelemetryServices): Promise<void> => {
  const query = { ...RANGE, expression: ALL, limit: 100, newestFirst: true, stepMs: 2000 };
  const changes = [
    ...[...LINE_QUERIES, ...METRIC_QUERIES].map((expression) => ({ expression })),
    { limit: 2 },
    { limit: 2, newestFirst: false },
    { from: RANGE.to, stepMs: 8000, expression: `sum by (node, zone) (count_over_time(${ALL} [8000ms]))` },
  ];
  for (const change of changes) {
    const expected = await own.query({ ...query, ...change }, signal);
    const found = await logs.query({ ...query, ...change }, signal);
    const name = JSON.stringify(change);
    assert.deepEqual(await logs.unread(), [], name);
    assert.notDeepEqual(contentOf(expected), [], name);
    assert.deepEqual(contentOf(found), contentOf(expected), name);
    if (found.type === 'lines') assert.equal(found.hasMore, 'limit' in change, name);
  }
  assert.deepEqual(await logs.labels(RANGE, null), ['host_name', 'node', 'service_name', 'zone']);
  assert.deepEqual(await logs.values('zone', RANGE, '{node="n2"}'), [HOSTILE]);
  assert.deepEqual(await logs.streams(RANGE, '{node="n1"}'), [STREAMS[0]?.stream]);
  for (const expression of [ALL, `${ALL} |= "msg" | json | ms > 100`]) {
    const { levels } = await logs.volume(expression, RANGE, 8, signal);
    assert.deepEqual(new Set(levels), new Set((await own.volume(expression, RANGE, 8, signal)).levels));
  }
};

const spanOf = (made: Parameters<typeof makeSpan>[0]): Span => {
  const span = makeSpan(made);
  const start = { us: START * 1000 + (made.start ?? 0), ns: 125 };
  const resource = Object.entries({ 'service.name': span.source.service, 'host.name': 'h1' });
  return { ...span, start, flags: 0, source: { ...span.source, resource } };
};
const SPANS: readonly Span[] = [
  {
    ...spanOf({ id: 'a1'.repeat(8), name: 'buy', kind: 'server', duration: 9000 }),
    attributes: [[HOSTILE, HOSTILE]],
    events: [
      { at: { us: START * 1000, ns: 7 }, name: 'began', attributes: [['a', 'b']], droppedAttributes: 0 },
    ],
    links: [
      {
        traceId: TRACE,
        spanId: 'c1'.repeat(8),
        traceState: 'a=b',
        flags: 0,
        attributes: [],
        droppedAttributes: 0,
      },
    ],
  },
  spanOf({ id: 'a2'.repeat(8), parent: 'a1'.repeat(8), service: 'db', start: 100, isFailed: true }),
];
/** Zipkin's client and server with one id. JSON can carry half a surrogate pair. */
const ZIPKIN_SPANS = ['CLIENT', 'SERVER'].map((kind, i) => ({
  traceId: SHORT_TRACE,
  id: 'b1'.repeat(8),
  name: 'get',
  kind,
  shared: kind === 'SERVER',
  timestamp: (START + 1000 + i) * 1000,
  duration: 5000 - 2000 * i,
  localEndpoint: { serviceName: kind.toLowerCase() },
  tags: { half: 'a\uD83D', escape: String.raw`\ud83d` },
}));

const compareTraces = async ({ traces: own }: TelemetryServices, { traces }: TelemetryServices) => {
  assert.deepEqual(await traces.trace(TRACE), SPANS);
  const halves = await traces.trace(SHORT_TRACE);
  assert.deepEqual(
    halves.map(({ traceId, zipkin }) => [traceId, zipkin?.isShared === true]),
    [false, true].map((isShared) => [SHORT_TRACE, isShared]),
  );
  assert.deepEqual(Object.fromEntries(halves[0]?.attributes ?? []), {
    half: 'a\uFFFD',
    escape: String.raw`\ud83d`,
  });
  for (const [conditions, count] of [
    [{}, 2],
    [{ limit: 1 }, 1],
    [{ service: 'db', isFailed: true }, 1],
    [{ service: 'db', isFailed: false }, 0],
    [{ name: 'buy', minDurationNs: 9_000_000, maxDurationNs: 9_000_000 }, 1],
    [{ attributes: [[HOSTILE, HOSTILE]] }, 1],
    [{ attributes: [['host.name', null]] }, 1],
    [{ service: HOSTILE }, 0],
    [{ from: START + 1 }, 1],
  ] as const) {
    const query = { ...RANGE, limit: 10, ...conditions };
    const found = (await traces.search(query)).traces;
    assert.equal(found.length, count, JSON.stringify(conditions));
    assert.deepEqual(found, (await own.search(query)).traces);
  }
  assert.deepEqual(await traces.services(), ['client', 'db', 'server', 'shop']);
  assert.deepEqual(await traces.unread(), []);
};

const handOver = async (context: TestContext, type: StoreType, origin: string): Promise<void> => {
  const hasTraces = type === 'clickhouse';
  const url = hasTraces ? `${origin}/?database=default` : origin;
  const traces = hasTraces ? [{ type, url }] : [];
  const pushUrl = hasTraces ? url : `${origin}/insert/loki/api/v1/push`;
  const reader = await startMonitor(context, { read_from: { traces, logs: [{ type, url }] } });
  const sender = await startMonitor(context, { forward: { traces, logs: [{ type, url: pushUrl }] } });
  const json = { 'content-type': 'application/json' };
  const sent = async (count: number): Promise<void> => {
    for (;;) {
      const all = await sender.push.destinations();
      assert.deepEqual(
        all.flatMap(({ error }) => error ?? []),
        [],
      );
      if (all.reduce((sum, each) => sum + each.sent, 0) === count) return;
      await setTimeout(10);
    }
  };
  const body = Buffer.from(JSON.stringify({ streams: STREAMS }));
  await sender.push.receive({ path: '/loki/api/v1/push', headers: json, body });
  if (hasTraces) {
    const headers = { 'content-type': 'application/x-protobuf' };
    await sender.push.receive({ path: '/v1/traces', headers, body: Buffer.from(encodeOtlpProtobuf(SPANS)) });
    await sent(10); // so that the requests are the same each time
    const zipkin = Buffer.from(JSON.stringify(ZIPKIN_SPANS));
    await sender.push.receive({ path: '/api/v2/spans', headers: json, body: zipkin });
    await sent(12);
    await compareTraces(sender, reader);
  } else await sent(8);
  await compareLogs(sender, reader);
};

for (const type of ['clickhouse', 'victorialogs'] as const) {
  test(`what is forwarded to ${type} is found there`, { skip: !isInstalled(type) }, async (context) =>
    handOver(context, type, await startStore(context, type)),
  );

  test(`what is forwarded to ${type} is found in its recorded responses`, async (context) =>
    handOver(context, type, await replayStore(context, type)));
}
