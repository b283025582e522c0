import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { after, test } from 'node:test';

import { firing } from '#lib/alerting/receivers/testdata/vendor.ts';

import type { Delivery } from './delivery.ts';
import { createNotificationSender } from './notification-sender.ts';

const sender = createNotificationSender();
after(() => sender.close());

const serve = async (answer: (request: IncomingMessage, response: ServerResponse) => void) => {
  const server = createServer(answer);
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  return {
    url: `http://127.0.0.1:${typeof address === 'object' && address !== null ? address.port : 0}/hook`,
    stop: () => {
      server.close();
      server.closeAllConnections();
    },
  };
};
const send = (url: string, more: Partial<Delivery> = {}, signal = new AbortController().signal) => {
  const delivery = { kind: 'webhook', settings: { url }, message: firing, key: 'k-1', authorization: null };
  return sender.send({ ...delivery, timeoutMs: 5000, ...more }, signal);
};

test('posts JSON with the idempotency key and the authorization header', async (t) => {
  let seen: unknown[] = [];
  const server = await serve((request, response) => {
    const { method, headers } = request;
    let body = '';
    request.on('data', (chunk: Buffer) => (body += chunk.toString()));
    request.on('end', () => {
      seen = [method, headers['content-type'], headers['idempotency-key'], headers.authorization, body];
      response.writeHead(202).end('x'.repeat(100));
    });
  });
  t.after(server.stop);
  assert.deepEqual(await send(server.url, { authorization: 'Bearer t' }), {
    status: 202,
    error: null,
    retryAfterMs: null,
  });
  assert.deepEqual(seen, ['POST', 'application/json', 'k-1', 'Bearer t', JSON.stringify(firing)]);
  const named = server.url.replace('http://', 'http://ops:p%40ss@');
  assert.deepEqual(await send(named), { status: 202, error: null, retryAfterMs: null });
  const basic = (text: string): string => `Basic ${Buffer.from(text).toString('base64')}`;
  assert.equal(seen[3], basic('ops:p@ss'), 'an address may name its user');
  await send(named, { authorization: 'Bearer t' });
  assert.equal(seen[3], 'Bearer t');
  assert.equal((await send(server.url.replace('http://', 'http://ops:100%%20sure@'))).error, null);
  assert.equal(seen[3], basic('ops:100% sure'), 'a percent sign alone is one');
});

test('reports error statuses, redirects, timeouts, large responses, aborts and refused connections', async () => {
  let hits = 0;
  const server = await serve((request, response) => {
    hits += 1;
    if (request.url === '/hook') response.writeHead(500).end('  no\n  room ');
    else if (request.url === '/moved') response.writeHead(302, { location: 'http://0.0.0.0:1/token' }).end();
    else if (request.url === '/busy') response.writeHead(429, { 'retry-after': '30' }).end();
    else if (request.url === '/flood') response.writeHead(400).end('x'.repeat(1_000_000));
  });
  const at = (path: string): string => new URL(path, server.url).href;
  assert.deepEqual(await send(server.url), {
    status: 500,
    error: 'answered 500 (text, 12 bytes)',
    retryAfterMs: null,
  });
  assert.equal((await send(at('/busy'))).retryAfterMs, 30_000);
  assert.match((await send(at('/moved'))).error ?? '', /302, a redirect to http:\/\/0\.0\.0\.0:1; give/);
  assert.equal((await send(at('/silent'), { timeoutMs: 50 })).error, 'no answer within 0.05 s');
  const flood = await send(at('/flood'));
  assert.ok(flood.error !== null && flood.error.length < 300);
  const stopping = new AbortController();
  const stopped = send(at('/silent'), {}, stopping.signal);
  stopping.abort();
  assert.notEqual((await stopped).error, null);
  assert.ok(hits >= 4);
  server.stop();
  assert.match((await send(server.url)).error ?? '', /ECONNREFUSED/);
});
