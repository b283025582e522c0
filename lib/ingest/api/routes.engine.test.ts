import assert from 'node:assert/strict';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { after, before, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { MessageChannel } from 'node:worker_threads';
import { gzipSync } from 'node:zlib';

import { respondToApi } from '#lib/engine/api/listener.ts';
import { engine } from '#lib/engine/testdata/engine.ts';
import { eventually } from '#lib/engine/testdata/quorate.ts';
import { setEngine } from '#lib/engine/handle.ts';
import { COST_PER_BYTE } from '#lib/runtime/body-budget.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { link } from '#lib/runtime/rpc.ts';
import { usageOf } from '#lib/runtime/shared-usage.ts';
import { whileBudgetIsFull } from '#lib/runtime/testdata/full-budget.ts';
import { createSpanRoutes } from '#lib/traces/service/receive.ts';
import type { Span } from '#lib/traces/span.ts';

import { createPushReceiver } from '../push-receiver.ts';
import { PushesSchema } from './schema.ts';

const stored: Span[] = [];
let failure: string | null = null;
const push = createPushReceiver(
  createSpanRoutes(async (spans) => {
    if (failure !== null) throw Object.assign(new Error('the disk can’t keep up'), { code: failure });
    stored.push(...spans);
  }, systemClock),
);
const server = createServer((incoming, outgoing) => {
  if (!respondToApi(incoming, outgoing)) outgoing.writeHead(404).end();
});
let origin = '';

before(async () => {
  setEngine({ ...engine, push: { ...engine.push, receive: push.receive } });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
after(() => {
  server.close();
  server.closeAllConnections();
});

const post = (
  path: string,
  body: string | Uint8Array<ArrayBuffer>,
  headers: object = {},
): Promise<Response> =>
  fetch(`${origin}${path}`, {
    method: 'POST',
    body,
    headers: { 'content-type': 'application/json', ...headers },
  });

const zipkinSpan = (ageMs: number): object => ({
  traceId: 'a1',
  id: 'b1',
  timestamp: (Date.now() - ageMs) * 1000,
  duration: 5,
});
const otlpSpan = (ageMs: number): object => ({
  traceId: 'a'.repeat(32),
  spanId: 'b'.repeat(16),
  startTimeUnixNano: `${Date.now() - ageMs}000000`,
});
const otlp = (...spans: object[]): string => JSON.stringify({ resourceSpans: [{ scopeSpans: [{ spans }] }] });

test('Zipkin’s clients get its responses', async () => {
  const list = JSON.stringify([zipkinSpan(0)]);
  for (const [body, headers] of [
    [list, {}],
    [gzipSync(list), { 'content-encoding': 'gzip' }],
    [list, { 'content-type': 'text/plain' }],
    ['', {}],
    ['[]', {}],
  ] as const) {
    const response = await post('/api/v2/spans', body, headers);
    assert.equal(response.status, 202);
    assert.equal(await response.text(), '');
  }
  assert.equal(stored.splice(0).length, 3);
  for (const [path, body, headers, status, text] of [
    ['/api/v2/spans', '[{}]', {}, 400, /id is missing/],
    ['/api/v2/spans', 'hello', {}, 400, /JSON/],
    ['/api/v2/spans', 'hello', { 'content-encoding': 'gzip' }, 400, /decompressed/],
    ['/api/v1/spans', 'x', { 'content-type': 'application/x-thrift' }, 415, /JSON/],
  ] as const) {
    const response = await post(path, body, headers);
    assert.equal(response.status, status);
    assert.match(response.headers.get('content-type') ?? '', /^text\/plain/);
    assert.match(await response.text(), text);
  }
});

test('OTLP responses say what wasn’t stored, in the format of the request', async () => {
  const day = 86_400_000;
  const partial = await post('/v1/traces', otlp(otlpSpan(0), otlpSpan(8 * day), otlpSpan(-day), {}));
  assert.equal(partial.status, 200);
  assert.deepEqual(await partial.json(), {
    partialSuccess: { rejectedSpans: '3', errorMessage: 'invalid-id (1), too-old (1), in-future (1)' },
  });
  assert.deepEqual(await (await post('/v1/traces', '{}')).json(), {});
  assert.equal(stored.splice(0).length, 1);

  const protobuf = { 'content-type': 'application/x-protobuf' };
  const empty = await post('/v1/traces', '', protobuf);
  assert.equal(empty.headers.get('content-type'), 'application/x-protobuf');
  assert.equal((await empty.arrayBuffer()).byteLength, 0);
  const malformed = await post('/v1/traces', 'hello', protobuf);
  assert.equal(malformed.status, 400);
  assert.equal(malformed.headers.get('content-type'), 'application/x-protobuf');
  assert.deepEqual([...new Uint8Array(await malformed.arrayBuffer())].slice(0, 2), [0x08, 3]); // INVALID_ARGUMENT
});

test('while the store can’t take more, senders are asked to repeat the request later', async () => {
  failure = 'full';
  const response = await post('/v1/traces', otlp(otlpSpan(0)));
  failure = null;
  assert.equal(response.status, 429);
  assert.ok(Number(response.headers.get('retry-after')) > 0);
  assert.equal(stored.length, 0);
});

test('bodies have a limit, before and after decompression', async () => {
  const bomb = await post('/v1/traces', gzipSync(Buffer.alloc(65 * 1024 * 1024)), {
    'content-encoding': 'gzip',
  });
  assert.equal(bomb.status, 413);
  const status = await new Promise<number | undefined>((resolve, reject) => {
    const sent = request(`${origin}/v1/traces`, { method: 'POST' }, (response) =>
      resolve(response.statusCode),
    );
    sent.on('error', reject);
    for (let part = 0; part < 65; part += 1) sent.write(Buffer.alloc(1024 * 1024)); // without a length
    sent.end();
  });
  assert.equal(status, 415); // it has no content type, which is found out first
});

test('a request that takes long to store isn’t reported as failed, which would store it twice', async () => {
  const { port1, port2 } = new MessageChannel();
  const slow: Pick<typeof push, 'receive'> = {
    receive: async (request) => {
      await setTimeout(50);
      return push.receive(request);
    },
  };
  link(port1, slow);
  const { remote } = link<typeof slow>(port2, {}, { deadlineMs: 5 });
  setEngine({ ...engine, push: { ...engine.push, receive: remote.receive } });
  const response = await post('/v1/traces', otlp(otlpSpan(0)));
  port1.close();
  setEngine({ ...engine, push: { ...engine.push, receive: push.receive } });
  assert.equal(response.status, 200);
  assert.equal(stored.splice(0).length, 1);
});

test('while too much arrives at the same time, senders are asked to come back', async () => {
  const response = await whileBudgetIsFull(() => post('/v1/traces', '{}'));
  assert.equal(response.status, 429);
});

test('a sender that leaves halfway gives back its part of the budget', async () => {
  const used = usageOf('body KiB');
  const sent = request(`${origin}/v1/traces`, { method: 'POST', headers: { 'content-length': '1024' } });
  sent.on('error', () => undefined).write('{');
  await eventually('all of its length is reserved', async () => used.total() === COST_PER_BYTE);
  sent.destroy();
  await eventually('nothing is reserved', async () => used.total() === 0);
});

test('pages of other sites can’t push', async () => {
  const response = await post('/api/v2/spans', '[]', { origin: 'https://evil.example' });
  assert.equal(response.status, 403);
});

test('spans that were left out and damaged files are named', async () => {
  const traces = {
    ...engine.traces,
    storage: async () => ({ ...(await engine.traces.storage()), sampledOut: 5, damages: ['a'] }),
  };
  const logs = {
    ...engine.logs,
    storage: async () => ({ ...(await engine.logs.storage()), damages: ['b'] }),
  };
  setEngine({ ...engine, traces, logs });
  const { sampledOut, damages } = PushesSchema.parse(await (await fetch(`${origin}/api/pushes`)).json());
  assert.deepEqual([sampledOut, damages], [5, ['a', 'b']]);
});

test('what arrived and what was lost is counted', () => {
  const counts = Object.fromEntries(push.counts().map(({ format, ...count }) => [format, count]));
  assert.equal(counts.zipkin?.accepted, 3);
  assert.deepEqual(counts.zipkin.lost, [
    ['malformed', 3],
    ['unsupported', 1],
  ]);
  assert.equal(counts['otlp-traces']?.accepted, 2);
  assert.deepEqual(Object.fromEntries(counts['otlp-traces'].lost), {
    'invalid-id': 1,
    'too-old': 1,
    'in-future': 1,
    malformed: 1,
    full: 2,
    'too-large': 1,
    unsupported: 1,
  });
});
