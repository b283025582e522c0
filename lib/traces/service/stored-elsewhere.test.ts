import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import type { RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import type { TraceStore } from '#lib/ingest/config/stores.ts';
import { createStoreReader } from '#lib/ingest/stores/store-reader.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { encodeOtlpProtobuf } from '../otlp/encode-protobuf.ts';
import { hostOf, makeSpan, START_US } from '../testdata/spans.ts';
import { withTracesElsewhere } from './stored-elsewhere.ts';
import type { TracesService } from './traces-service.ts';

const ID = '463ac35c9f6413ad48485a3953bb6124';
const RANGE = { from: START_US / 1000 - 1000, to: START_US / 1000 + 1000, limit: 10 };

const nothing: TracesService = {
  trace: async () => [],
  search: async ({ from }) => ({ traces: [], searchedFrom: from }),
  services: async () => ['web'],
  operations: async () => [],
  attributeKeys: async () => [],
  attributeValues: async () => [],
  heatMap: async () => ({ stepMs: 1, cells: [] }),
  differences: async () => ({ inside: 0, outside: 0, differences: [] }),
  storage: async () => ({ spans: 0, bytes: 0, from: null, columns: [], sampledOut: 0, damages: [] }),
};

/** Serves a store, and reads from it. */
const readFrom = async (t: TestContext, type: TraceStore['type'], answer: RequestListener) => {
  const server = createServer(answer).listen(0, '127.0.0.1');
  await new Promise((resolve) => server.once('listening', resolve));
  t.after(() => server.close());
  const { port } = server.address() as AddressInfo;
  const access = { authorization: null, tls: null };
  const store = { name: 'other', type, url: `http://127.0.0.1:${port}/prefix/`, timeoutMs: 5000, access };
  const reader = createStoreReader({
    connector: createConnector(),
    clock: { wall: () => 0, mono: () => 0 },
    stores: () => [store],
  });
  return withTracesElsewhere(nothing, reader, hostOf);
};

/** As Jaeger 1.31 responded to `/api/traces`, with other times. */
const JAEGER = {
  data: [
    {
      traceID: ID,
      spans: [
        {
          traceID: ID,
          spanID: 'aaaaaaaaaaaaaa1',
          operationName: 'get /orders',
          references: [],
          startTime: START_US,
          duration: 5000,
          tags: [
            { key: 'error', type: 'bool', value: true },
            { key: 'http.status_code', type: 'string', value: '500' },
            { key: 'span.kind', type: 'string', value: 'server' },
          ],
          logs: [{ timestamp: START_US, fields: [{ key: 'event', type: 'string', value: 'began' }] }],
          processID: 'p1',
          warnings: null,
        },
        {
          traceID: ID,
          spanID: 'aaaaaaaaaaaaaa2',
          operationName: 'query',
          references: [{ refType: 'CHILD_OF', traceID: ID, spanID: 'aaaaaaaaaaaaaa1' }],
          startTime: START_US,
          duration: 3000,
          tags: [
            { key: 'peer.port', type: 'int64', value: 5432 },
            { key: 'span.kind', type: 'string', value: 'client' },
          ],
          logs: [],
          processID: 'p1',
          warnings: null,
        },
      ],
      processes: { p1: { serviceName: 'shop', tags: [{ key: 'host.name', type: 'string', value: 'h1' }] } },
      warnings: null,
    },
  ],
  total: 0,
  limit: 0,
  offset: 0,
  errors: null,
};

test('traces in Jaeger are found and shown like own ones', async (t) => {
  const asked: string[] = [];
  const traces = await readFrom(t, 'jaeger', ({ url = '' }, response) => {
    asked.push(url);
    response.end(
      JSON.stringify(url.startsWith('/prefix/api/services') ? { data: ['shop'], errors: null } : JAEGER),
    );
  });
  const { traces: found } = await traces.search({ ...RANGE, isFailed: true });
  assert.match(asked.at(-1) ?? '', /^\/prefix\/api\/traces\?service=shop&start=\d{16}&.*error/);
  assert.deepEqual(
    found.map(({ traceId, root, errors, nodes, durationNs }) => [
      traceId,
      root.name,
      errors,
      nodes,
      durationNs,
    ]),
    [[ID, 'get /orders', 1, ['h1'], 5_000_000]],
  );
  assert.deepEqual((await traces.search({ ...RANGE, node: 'h2' })).traces, []);
  const [server, client] = await traces.trace(ID);
  assert.deepEqual(
    [server?.id, server?.kind, server?.events[0]?.name],
    ['0aaaaaaaaaaaaaa1', 'server', 'began'],
  );
  assert.deepEqual([client?.parentId, client?.attributes], [server?.id, [['peer.port', 5432]]]);
  assert.deepEqual(await traces.services(), ['shop', 'web']);
});

test('traces in Tempo are found and shown like own ones', async (t) => {
  const made = makeSpan({ id: 'a'.repeat(16), name: 'buy', isFailed: true });
  const resource = Object.entries({ 'service.name': 'shop', 'host.name': 'h1' });
  const span = { ...made, traceId: ID, source: { ...made.source, resource } };
  const asked: string[] = [];
  const traces = await readFrom(t, 'tempo', ({ url = '', headers }, response) => {
    asked.push(decodeURIComponent(url.replaceAll('+', ' ')));
    if (url.startsWith('/prefix/api/search?'))
      response.end(JSON.stringify({ traces: [{ traceID: ID, rootServiceName: 'shop' }], metrics: {} }));
    else if (headers.accept === 'application/protobuf') response.end(encodeOtlpProtobuf([span]));
    else response.writeHead(404).end();
  });
  const { traces: found } = await traces.search({ ...RANGE, service: 'shop', minDurationNs: 1000 });
  assert.match(asked[0] ?? '', /q=\{ resource\.service\.name = "shop" && duration >= 1000ns \}/);
  assert.deepEqual([found[0]?.root.name, found[0]?.errors, found[0]?.nodes], ['buy', 1, ['h1']]);
  assert.deepEqual(
    (await traces.trace(ID)).map(({ id }) => id),
    [span.id],
  );
});

test('a store that can’t be read is named, and everything else is shown', async (t) => {
  let status = 500;
  const traces = await readFrom(t, 'jaeger', (_request, response) => {
    response.writeHead(status).end('{}');
  });
  assert.deepEqual(traces.unread(), []);
  assert.deepEqual([await traces.services(), await traces.trace(ID)], [['web'], []]);
  assert.match(traces.unread()[0]?.error ?? '', /^answered 500/);
  status = 404; // it doesn't have the trace, which is no error
  const other = await readFrom(t, 'jaeger', (_request, response) => {
    response.writeHead(status).end('{}');
  });
  assert.deepEqual([await other.trace(ID), other.unread()], [[], []]);
});
