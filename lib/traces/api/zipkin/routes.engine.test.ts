import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { handle } from '#lib/engine/api/router.ts';
import { engine } from '#lib/engine/testdata/engine.ts';
import { setEngine } from '#lib/engine/handle.ts';
import { decodeSpans } from '#lib/traces/decode.ts';
import type { TracesService } from '#lib/traces/service/traces-service.ts';
import { createTracingApis } from '#lib/traces/service/tracing-apis.ts';
import { outlineOf } from '#lib/traces/span-outline.ts';
import type { Span } from '#lib/traces/span.ts';
import { matches, summaryOf } from '#lib/traces/trace-search.ts';

const NOW = Date.now();
const us = (agoMs: number): number => (NOW - agoMs) * 1000;
const FRONTEND = { serviceName: 'frontend', ipv4: '127.0.0.1' };
const BACKEND = { serviceName: 'backend', ipv4: '192.168.99.101', port: 9000 };
const SPANS = [
  {
    traceId: '48485a3953bb61246b221d5bc9e6496c',
    id: '1',
    kind: 'CLIENT',
    name: 'get',
    timestamp: us(5000),
    duration: 100_000,
    localEndpoint: FRONTEND,
    remoteEndpoint: BACKEND,
    tags: { 'http.path': '/api', error: '500' },
  },
  {
    traceId: '6b221d5bc9e6496c', // knows only the end of the id
    parentId: '1',
    id: '2',
    kind: 'SERVER',
    name: 'get /api',
    timestamp: us(4990),
    duration: 50_000,
    localEndpoint: BACKEND,
    annotations: [{ timestamp: us(4980), value: 'retry' }],
    shared: true,
  },
  { traceId: 'b', id: '3', name: 'tick', timestamp: us(9000), duration: 5, localEndpoint: FRONTEND },
];
const spans: readonly Span[] = [
  ...decodeSpans(Buffer.from(JSON.stringify(SPANS)), 'zipkin-json').spans,
  ...decodeSpans(
    Buffer.from(
      JSON.stringify({
        resourceSpans: [
          {
            resource: { attributes: [{ key: 'service.name', value: { stringValue: 'Orders' } }] },
            scopeSpans: [
              {
                spans: [
                  {
                    traceId: 'c'.repeat(32),
                    spanId: 'd'.repeat(16),
                    name: 'SELECT',
                    kind: 3,
                    startTimeUnixNano: `${NOW - 60_000}000123`,
                    endTimeUnixNano: `${NOW - 59_000}000123`,
                    attributes: [{ key: 'server.address', value: { stringValue: 'db-1' } }],
                    status: { code: 2, message: 'timeout' },
                  },
                ],
              },
            ],
          },
        ],
      }),
    ),
    'otlp-json',
  ).spans,
];

const trace = async (id: string): Promise<readonly Span[]> =>
  spans.filter((span) => span.traceId.endsWith(id.slice(-16)));
const traces: TracesService = {
  ...engine.traces,
  trace,
  search: async (query) => {
    const ids = spans
      .filter((span) => matches(span, query, () => null))
      .map(({ traceId }) => traceId.slice(-16));
    const found = await Promise.all([...new Set(ids)].map(trace));
    return {
      traces: found.map((one) => summaryOf(one.map(outlineOf), () => null)).slice(0, query.limit),
      searchedFrom: query.from,
    };
  },
  services: async () => ['Orders', 'backend', 'frontend'],
  operations: async (service) =>
    spans.filter(({ source }) => source.service === service).map(({ name, kind }) => ({ name, kind })),
  attributeKeys: async () => ['http.path'],
  attributeValues: async () => ['/api'],
};

before(() =>
  setEngine({ ...engine, traces: { ...engine.traces, ...traces }, tracingApis: createTracingApis(traces) }),
);
after(() => setEngine(engine));

const get = (path: string): Promise<Response> => handle(new Request(`http://localhost${path}`));
const read = async (path: string): Promise<unknown> => {
  const response = await get(path);
  assert.equal(response.status, 200, path);
  return response.json();
};

test('Zipkin’s names are in lower case and sorted', async () => {
  assert.deepEqual(await read('/api/v2/services'), ['backend', 'frontend', 'orders']);
  assert.deepEqual(await read('/zipkin/api/v2/services'), ['backend', 'frontend', 'orders']);
  assert.deepEqual(await read('/api/v2/spans?serviceName=ORDERS'), ['select']);
  assert.deepEqual(await read('/api/v2/remoteServices?serviceName=frontend'), ['backend']);
  assert.deepEqual(await read('/api/v2/remoteServices?serviceName=orders'), ['db-1']);
  assert.deepEqual(await read('/api/v2/autocompleteKeys'), ['http.path']);
  assert.deepEqual(await read('/api/v2/autocompleteValues?key=http.path'), ['/api']);
});

test('a trace has the spans as Zipkin’s clients sent them', async () => {
  const found = await read('/api/v2/trace/6B221D5BC9E6496C');
  const padded = SPANS.slice(0, 2).map((span) => ({ ...span, id: span.id.padStart(16, '0') }));
  assert.deepEqual(found, [padded[0], { ...padded[1], parentId: '0000000000000001' }]);
  const missing = await get('/api/v2/trace/1');
  assert.equal(missing.status, 404);
  assert.equal(await missing.text(), '1 not found');
  assert.equal((await get('/api/v2/trace/x')).status, 400);
  assert.equal(((await read('/api/v2/traceMany?traceIds=b,6b221d5bc9e6496c')) as unknown[]).length, 2);
  assert.equal((await get('/api/v2/traceMany?traceIds=b,b')).status, 400);
});

const countOf = async (query: string): Promise<number> =>
  ((await read(`/api/v2/traces?${query}`)) as unknown[]).length;

test('traces are found by what their spans have, also if different ones have it', async () => {
  const found: Readonly<Record<string, number>> = {
    '': 3,
    'limit=1': 1,
    'serviceName=frontend': 2,
    'serviceName=Orders': 1,
    'serviceName=none': 0,
    'serviceName=frontend&spanName=all': 2,
    'serviceName=frontend&spanName=GET': 1,
    'serviceName=backend&spanName=get': 0,
    'serviceName=frontend&remoteServiceName=backend': 1,
    'remoteServiceName=frontend': 0,
    'annotationQuery=http.path%3D/api': 1,
    'annotationQuery=http.path%3D/api and retry': 1,
    'serviceName=frontend&annotationQuery=retry': 0,
    'annotationQuery=error': 2,
    'minDuration=100000': 2,
    'minDuration=50000&maxDuration=60000': 1,
    [`endTs=${NOW}&lookback=6000`]: 1,
    [`endTs=${NOW - 6000}&lookback=10000`]: 1,
  };
  for (const [query, count] of Object.entries(found)) assert.equal(await countOf(query), count, query);
  for (const query of ['limit=0', 'lookback=0', 'endTs=-1', 'maxDuration=1', 'minDuration=2&maxDuration=1']) {
    const response = await get(`/api/v2/traces?${query}`);
    assert.equal(response.status, 400, query);
    assert.match(response.headers.get('content-type') ?? '', /^text\/plain/);
  }
});

test('spans of other protocols have what Zipkin’s tools expect', async () => {
  assert.deepEqual(await read(`/api/v2/trace/${'c'.repeat(32)}`), [
    {
      traceId: 'c'.repeat(32),
      id: 'd'.repeat(16),
      kind: 'CLIENT',
      name: 'select',
      timestamp: us(60_000),
      duration: 1_000_000,
      localEndpoint: { serviceName: 'orders' },
      remoteEndpoint: { serviceName: 'db-1' },
      tags: { 'otel.status_code': 'ERROR', error: 'timeout', 'server.address': 'db-1' },
    },
  ]);
  assert.deepEqual(await read('/api/v2/dependencies'), [
    { parent: 'frontend', child: 'backend', callCount: 1, errorCount: 1 },
    { parent: 'orders', child: 'db-1', callCount: 1, errorCount: 1 },
  ]);
});

test('Jaeger’s tools get OpenTelemetry’s format', async () => {
  assert.deepEqual(await read('/api/v3/services'), { services: ['Orders', 'backend', 'frontend'] });
  assert.deepEqual(await read('/api/v3/operations?service=Orders&span_kind=client'), {
    operations: [{ name: 'SELECT', spanKind: 'client' }],
  });
  const { result } = (await read(`/api/v3/traces/${'c'.repeat(32)}`)) as { result: object };
  assert.deepEqual(decodeSpans(Buffer.from(JSON.stringify(result)), 'otlp-json').spans, spans.slice(-1));

  const range = `query.start_time_min=${new Date(NOW - 70_000).toISOString()}&query.start_time_max=${new Date(NOW).toISOString()}`;
  const search = async (query: string): Promise<number> =>
    (await get(`/api/v3/traces?${range}&${query}`)).status;
  assert.equal(
    await search('query.service_name=Orders&query.duration_min=1s&query.attributes={"error":"true"}'),
    200,
  );
  assert.equal(await search('query.serviceName=Orders&query.durationMin=1.5s'), 404);
  assert.equal(await search('query.durationMin=x'), 400);
  const { summaries } = (await read(`/api/v3/trace-summaries?${range}&query.serviceName=Orders`)) as {
    summaries: object[];
  };
  assert.deepEqual(summaries, [
    {
      traceId: 'c'.repeat(32),
      rootServiceName: 'Orders',
      rootOperationName: 'SELECT',
      minStartTimeUnixNano: `${NOW - 60_000}000000`,
      maxEndTimeUnixNano: `${NOW - 59_000}000000`,
      spanCount: 1,
      errorSpanCount: 1,
      services: [{ name: 'Orders', spanCount: 1, errorSpanCount: 1 }],
    },
  ]);
  const missing = await get(`/api/v3/traces/${'e'.repeat(32)}`);
  assert.deepEqual(await missing.json(), { error: { httpCode: 404, message: 'No traces found' } });
});

test('a search that takes too long fails instead of leaving out traces', async (t) => {
  setEngine({
    ...engine,
    traces: { ...engine.traces, ...traces },
    tracingApis: createTracingApis(traces, -1),
  });
  t.after(() =>
    setEngine({ ...engine, traces: { ...engine.traces, ...traces }, tracingApis: createTracingApis(traces) }),
  );
  const range = `endTs=${NOW}&lookback=86400000`;
  const found = await get(`/api/v2/traces?${range}`);
  assert.equal(found.status, 503);
  const links = await get(`/api/v2/dependencies?${range}`);
  assert.deepEqual(await links.json(), []); // of the newest traces, as documented
});
