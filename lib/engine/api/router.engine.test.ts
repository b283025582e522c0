import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Readable } from 'node:stream';
import { after, before, test } from 'node:test';
import type { TestContext } from 'node:test';

import type { z } from 'zod';

import type { Route } from '#lib/http/route.ts';
import { superviseHttpServer } from '#lib/http/server.ts';

import { setEngine } from '../handle.ts';
import type { Engine } from '../handle.ts';
import { engine } from '../testdata/engine.ts';
import { NEEDED } from '../testdata/requests.ts';
import { handle, isApiPath } from './router.ts';
import { routes } from './routes.ts';

/** A plain HTTP server for the routes: some accept only connections from this machine. */
const server = createServer((incoming, outgoing) => {
  const { method = 'GET', url, headers } = incoming;
  const hasBody = method !== 'GET' && method !== 'HEAD';
  const request = new Request(`http://${headers.host}${url}`, {
    method,
    headers: new Headers(headers as Record<string, string>),
    ...(hasBody ? { body: Readable.toWeb(incoming) as ReadableStream, duplex: 'half' } : {}),
  });
  void handle(request).then(async (response) => {
    outgoing.writeHead(response.status, Object.fromEntries(response.headers));
    outgoing.end(Buffer.from(await response.arrayBuffer()));
  });
});
let origin = '';

before(async () => {
  process.env.QUORATE_ADMIN_API = '1';
  superviseHttpServer(server);
  setEngine(engine);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
after(() => server.close());

interface Sent {
  readonly query?: string;
  readonly body?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Sends a valid request to a route, except for what is given. */
const send = ({ method, path, body, form, access }: Route, sent: Sent = {}): Promise<Response> => {
  const needed = NEEDED[`${method} ${path}`] ?? NEEDED[path] ?? {};
  const query = sent.query ?? needed.query ?? '';
  const address = path
    .replace('{panel}', 'overview')
    .replace('{rule}/overrides', 'ready-NodeDown/overrides')
    .replace('{trace}', 'a')
    .replace('{namespace}', 'ui')
    .replace('{signal}', '0')
    .replaceAll(/\{\w+\}/g, 'x');
  const type = form === true ? 'application/x-www-form-urlencoded' : 'application/json';
  const text = sent.body ?? (form === true ? query : JSON.stringify(needed.body ?? {}));
  return fetch(`${origin}${address}${form === true ? '' : `?${query}`}`, {
    method: method.toUpperCase(),
    redirect: 'manual',
    headers: {
      'content-type': type,
      'if-match': '"1"',
      ...(access === 'site' || access === 'observer' ? { authorization: access } : {}),
      ...needed.headers,
      ...sent.headers,
    },
    ...(body !== undefined || form === true || needed.body !== undefined ? { body: text } : {}),
  });
};

const nameOf = ({ method, path }: Route): string => `${method} ${path}`;
const each = async (
  chosen: (route: Route) => boolean,
  check: (route: Route) => Promise<void>,
): Promise<void> => {
  const found = routes.filter(chosen);
  assert.notEqual(found.length, 0);
  await Promise.all(found.map(check));
};

test('every route responds as documented', () =>
  each(
    ({ answer, path }) => answer !== 'text/event-stream' && !['/api/v1/write', '/api/v1/read'].includes(path), // their bodies are binary
    async (route) => {
      const response = await send(route);
      const text = await response.text();
      const { answer, status = answer === null ? 204 : 200 } = route;
      assert.equal(response.status, status, `${nameOf(route)}: ${text}`);
      if (answer === null) return;
      if (typeof answer === 'string') assert.ok(response.headers.get('content-type')?.startsWith(answer));
      else assert.equal(answer.safeParse(JSON.parse(text)).error, undefined, nameOf(route));
    },
  ));

/** Whether a schema rejects a text. Some of Prometheus's parameters throw their own error. */
const rejects = (schema: z.ZodType, text: string): boolean => {
  try {
    return !schema.safeParse(text).success;
  } catch {
    return true;
  }
};

test('a parameter that its schema rejects gets a 400 that names it', () =>
  each(
    ({ query = {} }) => Object.keys(query).length > 0,
    async (route) => {
      for (const [name, schema] of Object.entries(route.query ?? {})) {
        if (name.endsWith('[]') || schema.type === 'array' || !rejects(schema, 'constructor')) continue;
        const needed = NEEDED[route.path]?.query ?? '';
        const response = await send(route, { query: `${name}=constructor&${needed}` });
        const text = await response.text();
        assert.equal(response.status, 400, `${nameOf(route)} ${name}: ${text}`);
        assert.ok(text.replace('lookback delta', 'lookback_delta').includes(name), text);
      }
    },
  ));

test('a body must be JSON of the right type, and a change must name its version', async () => {
  await each(
    ({ body, path }) => body !== undefined && !path.startsWith('/api/v2/'), // errors of Alertmanager are texts
    async (route) => {
      const problem = async (sent: Sent): Promise<string> =>
        ((await (await send(route, sent)).json()) as { code: string }).code;
      assert.equal(await problem({ body: '{' }), 'bad-request', nameOf(route));
      assert.equal(await problem({ body: '"x"' }), 'bad-request', nameOf(route));
      if (route.access !== 'push')
        assert.equal(await problem({ headers: { 'content-type': 'text/plain' } }), 'not-json', nameOf(route));
    },
  );
  await each(
    ({ versioned }) => versioned === true,
    async (route) =>
      assert.equal((await send(route, { headers: { 'if-match': '' } })).status, 400, nameOf(route)),
  );
});

test('a field that would be dropped gets a 400 that names it, unless others decide what a body has', async () => {
  const tolerant: string[] = [];
  await each(
    ({ body }) => body !== undefined,
    async (route) => {
      const valid = (NEEDED[nameOf(route)] ?? NEEDED[route.path])?.body ?? {};
      const add = (object: unknown): object => Object.assign({ typo: 1 }, object);
      const response = await send(route, {
        body: JSON.stringify(Array.isArray(valid) ? valid.map(add) : add(valid)),
      });
      if (response.ok) tolerant.push(route.path);
      else assert.match(await response.text(), /typo: there is no such field/, nameOf(route));
    },
  );
  assert.deepEqual(tolerant.sort(), [
    '/api/dashboards/grafana',
    '/api/heartbeats',
    '/api/heartbeats/{node}',
    '/api/observer-reports',
    '/api/passkeys',
    '/api/session/passkey',
    '/api/site-reports',
    '/api/v2/alerts',
    '/api/v2/silences',
  ]);
});

test('routes for this machine reject other machines', () =>
  each(
    ({ access }) => access === 'loopback',
    async (route) => {
      for (const headers of [
        { 'x-forwarded-for': '192.0.2.1' },
        { 'x-forwarded-for': '127.0.0.1, 192.0.2.1' },
        { origin: 'https://quorate.example' },
      ])
        assert.equal((await send(route, { headers })).status, 403, nameOf(route));
    },
  ));

/** Replaces a part of the made-up engine until the test ends. */
const replaceIn = (t: TestContext, parts: Partial<Engine>): void => {
  setEngine({ ...engine, ...parts });
  t.after(() => setEngine(engine));
};
const problemAt = async (method: string, path: string): Promise<[number, string]> => {
  const response = await fetch(origin + path, {
    method,
    headers: { 'content-type': 'application/json' },
    ...(method === 'POST' ? { body: '{}' } : {}),
  });
  const { message } = (await response.json()) as { message: string }; // the documented shape of a problem
  return [response.status, message];
};

test('the sample cluster can’t be started beside configured targets, and the error says how to do that', async (t) => {
  const config = { ...engine.config(), configured: true };
  replaceIn(t, { config: () => config, demo: { ...engine.demo, describe: () => null } });
  const [status, message] = await problemAt('POST', '/api/demo');
  assert.equal(status, 409);
  assert.match(message, /start Quorate with --demo$/);
  assert.equal((await problemAt('GET', '/api/demo'))[0], 404);
});

test('while stored data can’t be read, a valid snippet says so, and an invalid one is still rejected', async (t) => {
  const list = () => Promise.reject(Object.assign(new Error('no response'), { code: 'deadline' }));
  replaceIn(t, { alerts: { ...engine.alerts, list } });
  const path = '/embed/alerts/data?lang=en';
  assert.deepEqual(await problemAt('GET', `${path}&token=token`), [
    503,
    'Quorate cannot read its data right now.',
  ]);
  assert.equal((await problemAt('GET', `${path}&token=other`))[0], 403);
});

test('unknown paths get 404, other methods 405, and HEAD follows GET', async () => {
  const ask = async (method: string, path: string): Promise<unknown[]> => {
    const response = await fetch(origin + path, { method });
    return [response.status, response.headers.get('allow')];
  };
  for (const path of ['/api/nothing', '/api/nodes/x/y', '/api/nothing/', '/api'])
    assert.deepEqual(await ask('GET', path), [404, null], path);
  assert.deepEqual(await ask('PATCH', '/api/rules'), [405, 'GET, HEAD, OPTIONS, POST']);
  assert.deepEqual(await ask('GET', '/api/rules/yaml'), [405, 'OPTIONS, POST'], 'no rule is called yaml');
  assert.deepEqual(await ask('OPTIONS', '/api/heartbeats'), [204, 'OPTIONS, POST']);
  assert.deepEqual(await ask('HEAD', '/api/stream'), [200, null]);
  assert.deepEqual(await ask('HEAD', '/api/nodes/nobody'), [404, null]);
});

test('parameters in a path are decoded once', async () => {
  const response = await fetch(`${origin}/api/nodes/a%2Fb%2525`);
  assert.match(await response.text(), /no node is called \\"a\/b%25\\"/);
});

test('pages are left to Next', () => {
  for (const path of ['/', '/alerts', '/embed/overview', '/_next/static/x.js', '/apis', '/%zz'])
    assert.equal(isApiPath(path), false, path);
  for (const path of ['/metrics', '/-/ready', '/embed/overview/data', '/api/', '/api/unknown'])
    assert.equal(isApiPath(path), true, path);
});
