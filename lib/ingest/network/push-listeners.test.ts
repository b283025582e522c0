import assert from 'node:assert/strict';
import { createSocket } from 'node:dgram';
import { connect, constants } from 'node:http2';
import { test } from 'node:test';
import type { TestContext } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';

import { freePort } from '#bench/harness/ports.ts';
import { hostOf, portOf, toHostPort } from '#lib/model/targets/host-port.ts';
import type { HostPort } from '#lib/model/targets/host-port.ts';
import { receivedBody } from '#lib/runtime/push-body.ts';
import type { PushRequest, PushResponse } from '#lib/runtime/push-route.ts';
import { whileBudgetIsFull } from '#lib/runtime/testdata/full-budget.ts';

import { otlpReceiver } from '../otlp-push.ts';
import { createPushReceiver } from '../push-receiver.ts';
import { createPushListeners } from './push-listeners.ts';
import { LOCAL_SENDERS } from '../testdata/local-senders.ts';
import { listenSyslog } from './syslog-listener.ts';

const freeAddress = async (): Promise<HostPort> => toHostPort(`127.0.0.1:${await freePort()}`);

const STORED: PushResponse = {
  status: 200,
  headers: { 'content-type': 'application/json' },
  body: '{}',
  accepted: 1,
  lost: [],
};

/** Listens until the test ends. */
const start = async (t: TestContext, protocol: 'http' | 'grpc', response: PushResponse = STORED) => {
  const requests: PushRequest[] = [];
  const listeners = createPushListeners(async (request) => {
    requests.push(request);
    return response;
  }, LOCAL_SENDERS);
  const address = await freeAddress();
  await listeners.listen({ http: [], grpc: [], syslog: [], kafka: [], [protocol]: [address] });
  t.after(listeners.close);
  return { address, listeners, requests };
};

test('data arrives over HTTP, but not from web pages', async (t) => {
  const { address, requests, listeners } = await start(t, 'http');
  assert.deepEqual(await listeners.listeners(), [{ protocol: 'http', address, error: null, lag: null }]);
  const url = `http://${address}/v1/traces?x=1`;
  const response = await fetch(url, {
    method: 'POST',
    body: 'data',
    headers: { 'content-type': 'text/plain' },
  });
  assert.equal(response.status, 200);
  assert.equal(await response.text(), '{}');
  assert.equal(requests[0]?.path, '/v1/traces');
  assert.equal(Buffer.from(requests[0].body ?? []).toString(), 'data');
  const page = await fetch(url, {
    method: 'POST',
    body: 'data',
    headers: { origin: 'https://evil.example' },
  });
  assert.equal(page.status, 403);
  assert.equal((await fetch(url)).status, 405);
  assert.equal(requests.length, 1);

  await listeners.listen({ http: [], grpc: [], syslog: [], kafka: [] });
  await assert.rejects(fetch(url, { method: 'POST' }));
});

test('while too much arrives at the same time, senders are asked to come back', async (t) => {
  const receiver = createPushReceiver([
    {
      path: '/v1/traces',
      format: 'otlp-traces',
      receive: otlpReceiver('rejectedSpans', async (request) => ({
        accepted: receivedBody(request).length,
        lost: [],
      })),
    },
  ]);
  const listeners = createPushListeners(receiver.receive, LOCAL_SENDERS);
  t.after(listeners.close);
  const address = await freeAddress();
  await listeners.listen({ http: [address], grpc: [], syslog: [], kafka: [] });
  const send = (body: string): Promise<Response> =>
    fetch(`http://${address}/v1/traces`, {
      method: 'POST',
      body,
      headers: { 'content-type': 'application/json' },
    });
  const refused = await whileBudgetIsFull(() => send('x'));
  assert.deepEqual([refused.status, refused.headers.get('retry-after')], [429, '2']);
  assert.equal((await send('x'.repeat(10))).status, 200);
  assert.deepEqual(receiver.counts(), [{ format: 'otlp-traces', accepted: 10, lost: [['full', 1]] }]);
});

test('syslog datagrams that can’t wait for the disk are counted', async (t) => {
  const address = await freeAddress();
  const disk = Promise.withResolvers<void>();
  const refused = Promise.withResolvers<PushRequest>();
  let isBusy = false;
  const receive = async (request: PushRequest): Promise<PushResponse> => {
    if (request.body === 'full') refused.resolve(request);
    else isBusy = true;
    await disk.promise;
    return STORED;
  };
  t.after(await listenSyslog(hostOf(address), portOf(address, 0), receive, 1000));
  const socket = createSocket('udp4');
  t.after(() => socket.close());
  const send = (): void => socket.send('<13>x'.padEnd(500, 'x'), portOf(address, 0), hostOf(address));
  send();
  while (!isBusy) await turn();
  send();
  send();
  assert.equal((await refused.promise).path, 'syslog');
  disk.resolve();
});

test('addresses that other machines reach are refused, and used ones are reported', async (t) => {
  const { address, listeners } = await start(t, 'http');
  const other = createPushListeners(async () => STORED, LOCAL_SENDERS);
  await other.listen({ http: [address, toHostPort('0.0.0.0:4318')], grpc: [], syslog: [], kafka: [] });
  const [used, open] = await other.listeners();
  assert.match(used?.error ?? '', /EADDRINUSE/);
  assert.equal(open?.error, 'insecure');
  await listeners.listen({ http: [], grpc: [], syslog: [], kafka: [] });
  await other.listen({ http: [address], grpc: [], syslog: [], kafka: [] }); // tried again
  assert.deepEqual(await other.listeners(), [{ protocol: 'http', address, error: null, lag: null }]);
  await other.listen({ http: [], grpc: [], syslog: [], kafka: [] });
});

test('other machines can reach HTTP only while it asks for tokens, and syslog, which has none, never', async (t) => {
  let needsToken = true;
  const refusalOf = async (authorization: string | null) => {
    if (authorization === 'Bearer busy') throw new Error('the main thread doesn’t answer');
    return authorization === 'Bearer good' ? null : { status: 401, message: 'no' };
  };
  const listeners = createPushListeners(async () => STORED, {
    isInsecure: false,
    needsToken: () => needsToken,
    refusalOf,
  });
  t.after(listeners.close);
  const port = portOf(await freeAddress(), 0);
  const sources = {
    http: [toHostPort(`0.0.0.0:${port}`)],
    grpc: [],
    syslog: [toHostPort('0.0.0.0:5514')],
    kafka: [],
  };
  const errors = async () => {
    await listeners.listen(sources);
    return (await listeners.listeners()).map(({ error }) => error);
  };
  const push = async (authorization: string) =>
    (await fetch(`http://127.0.0.1:${port}/v1/logs`, { method: 'POST', headers: { authorization } })).status;
  assert.deepEqual(await errors(), [null, 'insecure']);
  assert.deepEqual([await push('Bearer good'), await push(''), await push('Bearer busy')], [200, 401, 503]);
  needsToken = false;
  assert.deepEqual(await errors(), ['insecure', 'insecure']);
  await assert.rejects(push(''));
});

const frame = (message: Uint8Array, isCompressed: boolean): Buffer => {
  const header = Buffer.alloc(5);
  header.writeUInt8(isCompressed ? 1 : 0);
  header.writeUInt32BE(message.length, 1);
  return Buffer.concat([header, message]);
};

/** Calls a method. @returns the headers and trailers, and the body */
const call = async (address: string, path: string, body: Buffer): Promise<Record<string, unknown>> => {
  const session = connect(`http://${address}`);
  const stream = session.request({
    [constants.HTTP2_HEADER_METHOD]: 'POST',
    [constants.HTTP2_HEADER_PATH]: path,
    'content-type': 'application/grpc',
    'grpc-encoding': 'gzip',
    te: 'trailers',
  });
  const all: Record<string, unknown> = {};
  stream.on('response', (headers) => Object.assign(all, headers));
  stream.on('trailers', (headers) => Object.assign(all, headers));
  stream.end(body);
  all.body = Buffer.concat(await stream.toArray());
  session.close();
  return all;
};

const EXPORT = '/opentelemetry.proto.collector.trace.v1.TraceService/Export';

test('data arrives over gRPC', async (t) => {
  const { address, requests } = await start(t, 'grpc', { ...STORED, body: Buffer.from([10, 0]) });
  const answer = await call(address, EXPORT, frame(gzipSync('data'), true));
  assert.equal(answer['grpc-status'], '0');
  assert.deepEqual(answer.body, frame(Buffer.from([10, 0]), false));
  assert.deepEqual(
    { ...requests[0], body: null },
    {
      path: '/v1/traces',
      headers: { 'content-type': 'application/x-protobuf', 'content-encoding': 'gzip' },
      body: null,
    },
  );
  assert.equal((await call(address, '/x.Y/Z', frame(Buffer.alloc(1), false)))['grpc-status'], '12');
  for (const body of [Buffer.alloc(0), Buffer.alloc(3), Buffer.from([0, 0, 0, 0, 9, 1])])
    assert.equal((await call(address, EXPORT, body))['grpc-status'], '3');
  assert.equal(requests.length, 1);
});

test('a gRPC client is asked to try again while there is too much data', async (t) => {
  const { address } = await start(t, 'grpc', { ...STORED, status: 429, accepted: 0, lost: [['full', 1]] });
  const answer = await call(address, EXPORT, frame(Buffer.from('data'), false));
  assert.equal(answer['grpc-status'], '14');
  assert.equal(answer['grpc-message'], encodeURIComponent('full (1)'));
});
