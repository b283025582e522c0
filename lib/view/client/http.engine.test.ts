import assert from 'node:assert/strict';
import { createServer, type RequestListener } from 'node:http';
import { test, type TestContext } from 'node:test';

import { address } from '../api.ts';
import { ApiError, getJson, request } from './http.ts';

/** Starts a server that paths are relative to, as in a browser, and returns its URL. */
const serve = async (t: TestContext, listener: RequestListener): Promise<string> => {
  const server = createServer(listener);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  t.after(() => {
    server.closeAllConnections();
    server.close();
  });
  const at = server.address();
  const url = `http://127.0.0.1:${typeof at === 'object' && at !== null ? at.port : 0}`;
  const { fetch } = globalThis;
  t.mock.method(globalThis, 'fetch', (path: string, options?: RequestInit) =>
    fetch(new URL(path, url), options),
  );
  return url;
};

const failure = async (call: Promise<unknown>): Promise<ApiError> => {
  try {
    await call;
  } catch (cause) {
    if (cause instanceof ApiError) return cause;
    throw cause;
  }
  return assert.fail('no error');
};

test('an error has the message of the server, and its place in what the user wrote', async (t) => {
  const problem = { code: 'invalid', message: 'unknown function', field: 'expr', line: 2, column: 5 };
  await serve(t, (_request, response) => {
    response.writeHead(422, { 'content-type': 'application/json' }).end(JSON.stringify(problem));
  });
  for (const call of [getJson(address('/api/status')), request('delete /api/demo/faults')]) {
    const error = await failure(call);
    assert.deepEqual([error.status, error.message, error.problem], [422, 'unknown function', problem]);
  }
});

test('an error page that is not ours, as from a proxy, is reported by its address and status', async (t) => {
  for (const page of ['<h1>Bad gateway</h1>', '', '{"error":"no problem of ours"}']) {
    const url = await serve(t, (_request, response) => void response.writeHead(502).end(page));
    const error = await failure(getJson(address('/api/nodes')));
    assert.deepEqual([error.status, error.problem, error.message], [502, null, `${url}/api/nodes: 502`]);
  }
});

test('sends a change with its body, its version and the parameters of its path', async (t) => {
  const seen: unknown[] = [];
  await serve(t, async (incoming, response) => {
    let body = '';
    for await (const part of incoming) body += String(part);
    const { method, url, headers } = incoming;
    seen.push([method, url, headers['content-type'], headers['if-match'], body]);
    response.writeHead(204).end();
  });
  await request('put /api/incidents/{incident}/owner', { incident: '7 a', body: { owner: '节点' } });
  await request('delete /api/receivers/{receiver}', { receiver: 'ops', version: 3 });
  assert.deepEqual(seen, [
    ['PUT', '/api/incidents/7%20a/owner', 'application/json', undefined, '{"owner":"节点"}'],
    ['DELETE', '/api/receivers/ops', undefined, '"3"', ''],
  ]);
});
