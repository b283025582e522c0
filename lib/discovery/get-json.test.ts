import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { eventually } from '#bench/harness/wait.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { getJson } from './get-json.ts';

/** A server that answers when the test says so. */
const start = async (t: TestContext) => {
  const working: ServerResponse[] = [];
  const server = createServer((_request, response) => working.push(response)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.after(() => server.close().closeAllConnections());
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const options = { access: OPEN_ACCESS, connector: createConnector(), signal: new AbortController().signal };
  const get = (path: string, headers = {}) => {
    const timeout = new AbortController();
    const result = getJson(new URL(path, origin), headers, { ...options, timeout: timeout.signal });
    return { result: result.catch((error: Error) => error.message), timeOut: () => timeout.abort() };
  };
  const arrived = (count: number) => eventually(`${count} requests`, () => working.length >= count);
  return { working, get, arrived, gate: options.connector.gate };
};

test('all jobs together have eight requests at a server, counting those that have timed out', async (t) => {
  const { working, get, arrived } = await start(t);
  for (let round = 0; round < 3; round += 1) {
    const asked = Array.from({ length: 26 }, (_, job) => get(`/${round}/${job}`));
    await arrived(8);
    for (const { timeOut } of asked) timeOut();
    for (const { result } of asked) assert.match(String(await result), /^no answer from http:.* in time$/);
  }
  assert.deepEqual(
    working.map(({ closed }) => closed),
    Array(8).fill(false),
  );
  const next = get('/next');
  working[0]?.end('[]');
  await arrived(9);
  working[8]?.end('["next"]');
  assert.deepEqual([await next.result, working[8]?.req.url], [['next'], '/next']);
});

test('a request that is overdue isn’t sent again, and its late answer counts', async (t) => {
  const { working, get, arrived } = await start(t);
  const first = get('/targets');
  await arrived(1);
  first.timeOut();
  const second = get('/targets');
  working[0]?.end('[1]');
  assert.deepEqual([await second.result, working.length], [[1], 1]);
});

test('a token that was refused isn’t sent for each service, but again after a reload', async (t) => {
  const { working, get, arrived, gate } = await start(t);
  t.mock.method(performance, 'now', () => 0);
  const token = { 'x-consul-token': 'old' };
  const first = get('/a', token);
  await arrived(1);
  working[0]?.writeHead(401).end();
  assert.match(String(await first.result), /answered 401$/);
  assert.match(String(await get('/b', token).result), /answered 401$/);
  gate.endWaits();
  const again = get('/b', token);
  await arrived(2);
  working[1]?.end('[]');
  assert.deepEqual([await again.result, working.length], [[], 2]);
});
