import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer, request as httpRequest } from 'node:http';
import type { IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

import { z } from 'zod';

import { engine } from '#lib/engine/testdata/engine.ts';
import { setEngine } from '#lib/engine/handle.ts';
import { acceptWebSockets } from '#lib/http/server.ts';
import { createLogs } from '#lib/logs/service/logs.ts';
import { systemClock } from '#lib/runtime/clock.ts';

import { lokiRoutes } from './routes.ts';
import { tailRoute } from './tail.ts';
import { acceptTail, isTail } from './web-socket.ts';

const folder = await mkdtemp(path.join(tmpdir(), 'loki-'));
const limits = () => ({ retentionMs: 86_400_000, maxBytes: 1e9 });
const stopping = new AbortController();
const logs = createLogs({ folder, clock: systemClock, limits, nodeOf: () => null });
const running = logs.run(stopping.signal);
after(async () => {
  stopping.abort();
  await running;
  await rm(folder, { recursive: true });
});
setEngine({
  ...engine,
  logs: { ...engine.logs, ...logs.service, storage: async () => logs.service.storage() },
});

const get = (address: string, headers = {}): Promise<Response> => {
  const url = new URL(`http://127.0.0.1/loki/api/v1/${address}`);
  const name = /\/label\/(\w+)\/values/.exec(url.pathname)?.[1] ?? '';
  const pathname = url.pathname.replace(`/label/${name}/`, '/label/{name}/');
  const route = lokiRoutes.find((each) => each.path === pathname);
  assert.ok(route);
  return route.run(new Request(url, { headers }), { name });
};

const NS = '000000';
const now = Date.now();
const push = async (values: readonly (readonly unknown[])[]) => {
  const body = Buffer.from(JSON.stringify({ streams: [{ stream: { job: 'kv', node: 'n1' }, values }] }));
  const headers = { 'content-type': 'application/json' };
  const route = logs.routes.find((each) => each.path === '/loki/api/v1/push');
  const response = await route?.receive({ path: '/loki/api/v1/push', headers, body });
  return [response?.status, response?.body];
};

const Answer = z.object({ status: z.literal('success'), data: z.unknown() });
const StreamsSchema = z.object({
  resultType: z.literal('streams'),
  result: z.array(
    z.object({ stream: z.record(z.string(), z.string()), values: z.array(z.array(z.unknown())) }),
  ),
});
const dataOf = async (address: string, headers = {}): Promise<unknown> =>
  Answer.parse(await (await get(address, headers)).json()).data;

test('Grafana and logcli get lines, labels and metrics in Loki’s format', async () => {
  const sent = await push([
    [`${now - 2000}${NS}`, 'level=info all fine'],
    [`${now - 1000}${NS}`, 'level=error no leader', { trace_id: 'ab12' }],
  ]);
  assert.deepEqual(sent, [204, null]);
  const query = `query=${encodeURIComponent('{job="kv"}')}`;
  const lines = StreamsSchema.parse(await dataOf(`query_range?${query}`));
  assert.deepEqual(lines.result[0], {
    stream: { job: 'kv', node: 'n1', service_name: 'kv', detected_level: 'error', trace_id: 'ab12' },
    values: [[`${now - 1000}${NS}`, 'level=error no leader']],
  });
  const flags = { 'x-loki-response-encoding-flags': 'categorize-labels' };
  const [categorized] = StreamsSchema.parse(await dataOf(`query_range?${query}&limit=1`, flags)).result;
  assert.deepEqual(categorized?.values, [
    [
      `${now - 1000}${NS}`,
      'level=error no leader',
      { structuredMetadata: { detected_level: 'error', trace_id: 'ab12' } },
    ],
  ]);
  assert.deepEqual(await dataOf('labels'), ['job', 'node', 'service_name']);
  assert.deepEqual(await dataOf('label/node/values'), ['n1']);
  assert.deepEqual(await dataOf(`series?match=${encodeURIComponent('{node="n1"}')}`), [
    { job: 'kv', node: 'n1', service_name: 'kv' },
  ]);
  const count = encodeURIComponent('sum(count_over_time({job="kv"}[1m]))');
  const VectorSchema = z.object({
    result: z.array(z.object({ metric: z.object({}), value: z.tuple([z.number(), z.string()]) })),
  });
  assert.equal(VectorSchema.parse(await dataOf(`query?query=${count}`)).result[0]?.value[1], '2');
});

test('errors are plain text with a position, and lines out of range are refused but not the others', async () => {
  const bad = await get(`query_range?query=${encodeURIComponent('{job=')}`);
  assert.equal(bad.status, 400);
  assert.match(await bad.text(), /^parse error at line 1, col 6: /);
  const mixed = await push([
    [`${now - 30 * 86_400_000}${NS}`, 'old'],
    [`${now}${NS}`, 'kept line'],
  ]);
  assert.deepEqual(mixed, [400, 'not all lines were stored: too-old (1)\n']);
  const found = StreamsSchema.parse(
    await dataOf(`query_range?query=${encodeURIComponent('{job="kv"} |= "kept"')}&end=${now + 1000}${NS}`),
  );
  assert.equal(found.result.length, 1);
});

test('new lines are sent as they arrive', async () => {
  const left = new AbortController();
  const url = `http://127.0.0.1/api/logs/stream?query=${encodeURIComponent('{job="kv"} |= "fresh"')}`;
  const response = await tailRoute.run(new Request(url, { signal: left.signal }), {});
  await push([[`${Date.now()}${NS}`, 'a fresh line']]);
  let received = '';
  assert.ok(response.body);
  for await (const part of response.body) {
    received += Buffer.from(part).toString();
    if (received.includes('a fresh line')) break;
  }
  left.abort();
  assert.match(received, /^data: \{"streams":\[\{"stream":\{.*"node":"n1"/m);
});

test('`tail` sends the last lines and then new ones over a WebSocket, or says why not', async (t) => {
  const range = lokiRoutes.find(({ path: of }) => of === '/loki/api/v1/query_range');
  const accept = acceptTail(async (request) =>
    request.url.includes('/stream?')
      ? request.headers.get('authorization') === 'Bearer wrong'
        ? new Response('no', { status: 401 })
        : tailRoute.run(request, {})
      : (range?.run(request, {}) ?? Response.error()),
  );
  const server = createServer({ shouldUpgradeCallback: isTail }, (_request, response) =>
    response.end('page'),
  ).listen(0, '127.0.0.1');
  acceptWebSockets(server, isTail, accept);
  t.after(() => server.close().closeAllConnections());
  await once(server, 'listening');
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  await (await fetch(`http://${address}/`)).text();

  const lines = `query=${encodeURIComponent('{job="kv"} |= "socket"')}&limit=10`;
  await push([[`${Date.now() - 1000}${NS}`, 'before the socket']]);
  const socket = new WebSocket(`ws://${address}/loki/api/v1/tail?${lines}&start=${Date.now() - 60_000}${NS}`);
  const received: string[] = [];
  const hasBoth = Promise.withResolvers<void>();
  socket.addEventListener('message', ({ data }) => {
    received.push(String(data));
    if (received.length === 1) void push([[`${Date.now()}${NS}`, 'after the socket opened']]);
    else hasBoth.resolve();
  });
  await hasBoth.promise;
  socket.close();
  assert.match(received[0] ?? '', /^\{"streams":\[\{"stream":\{.*before the socket/);
  assert.match(received[1] ?? '', /^\{"streams":\[\{"stream":\{.*after the socket opened/);

  const upgrade = {
    connection: 'upgrade',
    upgrade: 'websocket',
    'sec-websocket-version': '13',
    'sec-websocket-key': 'dGhlIHNhbXBsZSBub25jZQ==',
  };
  const tail = `http://${address}/loki/api/v1/tail?${lines}`;
  const hostile = httpRequest(tail, { headers: { ...upgrade, host: 'a b:c' } }).end();
  await once(hostile, 'error'); // the connection is closed, and nothing else happens
  const refused = httpRequest(tail, { headers: { ...upgrade, authorization: 'Bearer wrong' } }).end();
  const [response] = (await once(refused, 'response')) as [IncomingMessage];
  assert.equal(response.statusCode, 401);
  response.resume();
});
