import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { after, test } from 'node:test';

import { respondToApi } from '#lib/engine/api/listener.ts';
import { startQuorate } from '#lib/engine/testdata/quorate.ts';
import { LOCAL } from '#lib/model/rights/principal.ts';
import { engineOrNull, setEngine } from '#lib/engine/handle.ts';
import { superviseHttpServer } from '#lib/http/server.ts';

import { withCookie } from './accounts.ts';
import { NewTokenSchema, NewUserSchema, SessionSchema, SessionsSchema } from './schema.ts';

const PASSWORD = 'correct horse battery';

const quorate = await startQuorate({ config: 'auth: { accounts: true }\n' });
const server = createServer((incoming, outgoing) => void respondToApi(incoming, outgoing));
superviseHttpServer(server);
await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
after(async () => {
  server.closeAllConnections();
  server.close();
  await quorate.stop();
});
const { port } = server.address() as AddressInfo; // it listens on a port
const origin = `http://127.0.0.1:${port}`;

type Headers = Readonly<Record<string, string>>;
const send = (line: string, headers: Headers = {}, body?: object): Promise<Response> => {
  const [method = '', path = ''] = line.split(' ', 2);
  return fetch(origin + path, {
    method,
    headers: { 'content-type': 'application/json', ...headers },
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  });
};
const sessionIn = (response: Response): Headers => {
  assert.equal(response.status, 200);
  return { cookie: response.headers.getSetCookie()[0]?.split(';')[0] ?? '' };
};
const logIn = (name: string, password = PASSWORD, headers: Headers = {}): Promise<Response> =>
  send('POST /api/session', headers, { name, password });

const { users } = engineOrNull()?.accounts ?? assert.fail('no engine');
const first = { secret: users.firstInvitation(), name: 'Anna', password: PASSWORD };
const anna = sessionIn(await send('POST /api/invitations/accept', {}, first));

/** Invites somebody, who then logs in. */
const join = async (name: string, role: string): Promise<Headers> => {
  const created = await send('POST /api/users', { ...anna, origin }, { name, role });
  const { link } = NewUserSchema.parse(await created.json());
  assert.ok(link.startsWith(`${origin}/login#`), link);
  const secret = link.split('#')[1];
  return sessionIn(
    await send('POST /api/invitations/accept', {}, { secret, name: null, password: PASSWORD }),
  );
};

test('the cookie can’t be read by scripts or sent by other sites, and is only sent over HTTPS if it was set there', async () => {
  const [plain = ''] = (await logIn('Anna')).headers.getSetCookie();
  assert.match(plain, /^quorate_9320=[\w-]{43}; Path=\/; Max-Age=2592000; HttpOnly; SameSite=Lax$/);
  const viaHttps = new Request('http://quorate.example/', { headers: { origin: 'https://quorate.example' } });
  assert.match(withCookie(viaHttps, 'x').headers.get('set-cookie') ?? '', /; Secure$/);
});

test('logging out, a new password and an administrator end sessions, with their live streams', async () => {
  const ben = await join('Ben', 'viewer');
  const nameOf = async (headers: Headers) =>
    SessionSchema.parse(await (await send('GET /api/session', headers)).json()).user?.name ?? null;
  const other = sessionIn(await logIn('ben'));
  assert.deepEqual([await nameOf(ben), await nameOf(other)], ['Ben', 'Ben']);

  const stream = await send('GET /api/stream', other);
  assert.equal(stream.status, 200);
  const ended = (async () => {
    try {
      for await (const _chunk of stream.body ?? []);
    } catch {
      // the connection was closed
    }
  })();
  const change = { current: PASSWORD, password: `${PASSWORD} 2` };
  assert.equal((await send('PUT /api/session/password', ben, { ...change, current: 'x' })).status, 401);
  assert.equal((await send('PUT /api/session/password', ben, change)).status, 204);
  await ended;
  assert.deepEqual([await nameOf(ben), await nameOf(other)], ['Ben', null]);

  const own = SessionsSchema.parse(await (await send('GET /api/sessions', ben)).json()).sessions;
  assert.deepEqual(
    own.map(({ user, isCurrent }) => [user, isCurrent]),
    [['Ben', true]],
  );
  const all = SessionsSchema.parse(await (await send('GET /api/sessions', anna)).json()).sessions;
  const hers = all.find(({ user }) => user === 'Anna')?.id ?? '';
  assert.equal((await send(`DELETE /api/sessions/${hers}`, ben)).status, 404, 'somebody else’s');
  assert.equal((await send(`DELETE /api/sessions/${own[0]?.id}`, anna)).status, 204);
  assert.equal(await nameOf(ben), null);
});

test('a revoked token ends its streams', async () => {
  const draft = { name: 'wall', scope: 'read', days: 1 };
  const created = await send('POST /api/tokens', anna, draft);
  const { id, token } = NewTokenSchema.parse(await created.json());
  const stream = await send('GET /api/stream', { authorization: `Bearer ${token}` });
  const reader = stream.body?.getReader();
  await reader?.read();
  assert.equal((await send(`DELETE /api/tokens/${id}`, anna)).status, 204);
  await assert.rejects(async () => {
    while ((await reader?.read())?.done === false);
    throw new Error('ended');
  });
  assert.equal((await send('GET /api/nodes', { authorization: `Bearer ${token}` })).status, 401);
});

test('other sites’ pages can neither log in nor use the session, even if their name leads here', async () => {
  const foreign = { origin: 'https://evil.example' };
  assert.equal((await logIn('Anna', PASSWORD, foreign)).status, 403);
  assert.equal((await send('GET /api/nodes', { ...anna, ...foreign })).status, 403);
});

test('passwords can’t be guessed: 429 after thirty attempts from one address', async () => {
  const statuses: number[] = [];
  for (let i = 0; i < 33; i += 1) statuses.push((await logIn(`name${i}`, 'x')).status);
  assert.deepEqual(statuses.slice(-3), [429, 429, 429]);
  assert.equal(statuses[0], 401);
});

test('without accounts, the settings know whether others can reach Quorate', async (t) => {
  const engine = engineOrNull() ?? assert.fail('no engine');
  t.after(() => setEngine(engine));
  const isExposed = async (listen: string, externalUrl: string | null) => {
    const settings = () => ({ ...engine.accounts.settings(), isRequired: false });
    const config = () => ({ ...engine.config(), listen, externalUrl });
    setEngine({ ...engine, config, accounts: { ...engine.accounts, settings, authenticate: () => LOCAL } });
    return SessionSchema.parse(await (await send('GET /api/session')).json()).isExposed;
  };
  assert.equal(await isExposed('127.0.0.1:9320', null), false);
  assert.equal(await isExposed('0.0.0.0:9320', null), true);
  assert.equal(await isExposed('127.0.0.1:9320', 'https://quorate.example'), true);
});
