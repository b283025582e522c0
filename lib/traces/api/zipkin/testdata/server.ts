import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer, request } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { z } from 'zod';

import { respondToApi } from '#lib/engine/api/listener.ts';
import { engine } from '#lib/engine/testdata/engine.ts';
import { setEngine } from '#lib/engine/handle.ts';
import { createPushReceiver } from '#lib/ingest/push-receiver.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { createSpanRoutes, readSpans } from '#lib/traces/service/receive.ts';
import { createSpanStore } from '#lib/traces/service/span-store.ts';
import { createTracesService } from '#lib/traces/service/traces-service.ts';
import { createTracingApis } from '#lib/traces/service/tracing-apis.ts';

/** An hour ago, because spans that are older than a week are rejected. */
export const START_MS = Date.now() - 3_600_000;
export const START_US = START_MS * 1000;

/** A number as an id of 64 bits. */
export const idOf = (number: number): string => number.toString(16).padStart(16, '0');

export const WEB = { serviceName: 'web', ipv4: '10.0.0.1' };
export const APP = { serviceName: 'app', ipv4: '10.0.0.2', port: 8080 };
/** A client's span, with its fields in the order in which Zipkin writes them. */
export const CALL = {
  traceId: '5f1c0a9be27d4386a4d03e7b19c8f265',
  id: idOf(1),
  kind: 'CLIENT',
  name: 'get',
  timestamp: START_US,
  duration: 200_000,
  localEndpoint: WEB,
  remoteEndpoint: APP,
  annotations: [{ timestamp: START_US + 40, value: 'connected' }],
  tags: { 'http.method': 'GET', 'http.path': '/cart' },
};

export type Query = Readonly<Record<string, string | number>>;
const Trace = z.array(z.looseObject({ traceId: z.string() }));

/** Each span as a text that doesn't depend on the order of its fields. */
const textsOf = (spans: readonly object[]): string[] =>
  spans
    .map((span) =>
      JSON.stringify(span, (_key, value: unknown) =>
        typeof value === 'object' && value !== null ? Object.fromEntries(Object.entries(value).toSorted()) : value,
      ),
    )
    .toSorted();

/** Asserts that a trace has exactly these spans, in any order. */
export const assertSpans = (found: unknown, expected: readonly object[]): void =>
  assert.deepEqual(textsOf(Trace.parse(found)), textsOf(expected));

const clientOf = (url: string) => {
  const get = (address: string, headers: Readonly<Record<string, string>> = {}): Promise<Response> =>
    fetch(`${url}${address}`, { headers, redirect: 'manual' });
  const post = (address: string, body: string | Uint8Array, type = 'application/json'): Promise<Response> =>
    fetch(`${url}${address}`, { method: 'POST', headers: { 'content-type': type }, body: Buffer.from(body) });
  const read = async (address: string): Promise<unknown> => {
    const response = await get(address);
    assert.equal(response.status, 200, address);
    return response.json();
  };
  const find = async (query: Query) => {
    const pairs = Object.entries({ limit: 100, ...query }).map(([name, value]) => [name, String(value)]);
    return z.array(Trace).parse(await read(`/api/v2/traces?${new URLSearchParams(pairs)}`));
  };
  return {
    get,
    post,
    read,
    find,
    findIds: async (query: Query) => (await find(query)).map(([span]) => span?.traceId).toSorted(),
    send: async (...spans: readonly object[]): Promise<void> =>
      assert.equal((await post('/api/v2/spans', JSON.stringify(spans))).status, 202),
    /** For methods that `fetch` doesn't allow. */
    statusOf: (method: string, address: string): Promise<number | undefined> =>
      new Promise((resolve, reject) => {
        request(`${url}${address}`, { method }, (response) => resolve(response.resume().statusCode))
          .on('error', reject)
          .end();
      }),
  };
};

/** A client of a server whose store is empty at first. */
export type ZipkinServer = ReturnType<typeof clientOf>;
/** Rejects if the server doesn't behave like Zipkin. */
export type Check = (server: ZipkinServer) => Promise<void>;

/** Runs a check over HTTP against the API, without the pages, and a new store on disk. Only one can run at a time. */
export const runCheck = async (check: Check): Promise<void> => {
  const folder = await mkdtemp(path.join(tmpdir(), 'zipkin-'));
  const stopping = new AbortController();
  const limits = () => ({ retentionMs: 7 * 86_400_000, maxBytes: 1e9, maxPerSecond: null });
  const store = createSpanStore({ folder, clock: systemClock, limits, readSpans, isWatched: () => false });
  const running = store.run(stopping.signal);
  const traces = createTracesService(store, () => null);
  const { receive } = createPushReceiver(createSpanRoutes(store.append, systemClock));
  setEngine({
    ...engine,
    push: { ...engine.push, receive },
    traces: { ...engine.traces, ...traces },
    tracingApis: createTracingApis(traces),
  });
  const server = createServer((incoming, outgoing) => {
    if (!respondToApi(incoming, outgoing)) outgoing.writeHead(404).end();
  });
  try {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const { port } = z.object({ port: z.number() }).parse(server.address());
    await check(clientOf(`http://127.0.0.1:${port}`));
  } finally {
    server.close();
    server.closeAllConnections();
    stopping.abort();
    await running;
    await rm(folder, { recursive: true, force: true });
  }
};
