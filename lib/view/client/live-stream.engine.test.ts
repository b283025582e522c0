import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { ServerResponse } from 'node:http';
import { after, test } from 'node:test';

import { EventSource, setGlobalOrigin } from 'undici';

import type { StreamDelta, StreamSnapshot } from '#lib/status/schema.ts';
import { createFrames, parseScope } from '#lib/status/frames.ts';
import { engine } from '#lib/engine/testdata/engine.ts';

import { latest, subscriptions } from './live-store.ts';

/** The live data of a tab without shared workers, from a server that loses and refuses connections. */

const { snapshot } = await createFrames(engine, parseScope('overview'), 'en')(true);
assert.ok(snapshot !== null);

let isFull = false;
const asked: string[] = [];
const open = new Set<ServerResponse>();
const server = createServer((request, response) => {
  asked.push(request.url ?? '');
  if (isFull) {
    response.writeHead(503).end();
    return;
  }
  open.add(response);
  response.once('close', () => open.delete(response));
  response.writeHead(200, { 'content-type': 'text/event-stream' });
  response.write('retry: 1\n\n');
});
server.listen(0, '127.0.0.1');
await new Promise((resolve) => server.once('listening', resolve));
after(() => {
  server.closeAllConnections();
  server.close();
});
setGlobalOrigin(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
Object.assign(globalThis, { EventSource }); // as in a browser

const send = (event: string, data: StreamSnapshot | StreamDelta | readonly object[]): void => {
  for (const response of open) response.write(`event: ${event}\ndata: ${JSON.stringify(data)}\n\n`);
};
/** Resolves with the first state that fulfils the condition. */
const state = async (what: string, isReached: () => boolean): Promise<void> => {
  const end = performance.now() + 30_000;
  while (!isReached()) {
    assert.ok(performance.now() < end, `not seen: ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 2));
  }
};

test('a page follows the stream, says when it is lost, and goes on when it is back', async () => {
  let changes = 0;
  const leave = subscriptions.zh(() => (changes += 1));
  await state('a stream', () => open.size === 1);
  assert.deepEqual(asked, ['/api/stream?scope=overview,brief&lang=zh']);
  const another = subscriptions.zh(() => undefined);
  send('snapshot', snapshot);
  await state('the snapshot', () => latest().connected);
  assert.deepEqual([latest().at, latest().nodes.size, latest().beginnings], [snapshot.at, 1, 1]);
  send('delta', { at: '2026-01-31T12:00:01.000Z', n: [['x', 3, 9.5, 0]] });
  await state('the node is down', () => latest().nodes.get('x')?.state === 'down');
  assert.ok(changes >= 2, 'the page is notified');

  for (const response of open) response.destroy();
  await state('it is lost', () => !latest().connected);
  assert.equal(latest().nodes.size, 1, 'the last data stays visible');
  await state('it is open again', () => open.size === 1);
  send('snapshot', snapshot);
  await state('it is back', () => latest().connected);
  assert.deepEqual([latest().beginnings, latest().nodes.get('x')?.state], [2, 'up']);

  another();
  assert.equal(open.size, 1, 'somebody still listens');
  leave();
  await state('it is closed', () => open.size === 0);
});

test('a page that the server refuses says so, and tries again after the time that the server asks for', async (t) => {
  isFull = true;
  const waits: number[] = [];
  const { setTimeout: later } = globalThis;
  t.mock.method(globalThis, 'setTimeout', (call: () => void, ms: number) => {
    if (ms < 10_000) return later(call, ms);
    waits.push(ms);
    isFull = false;
    return later(call, 0);
  });
  const leave = subscriptions.en(() => undefined);
  await state('it is refused', () => latest().rejected);
  assert.equal(latest().connected, false);
  await state('it is accepted', () => open.size === 1);
  send('snapshot', snapshot);
  await state('it is connected', () => latest().connected);
  assert.deepEqual([latest().rejected, waits], [false, [10_000]]);
  leave();
  await state('it is closed', () => open.size === 0);
});
