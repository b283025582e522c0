import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { z } from 'zod';

import { LOGIN_MS } from '#lib/accounts/oidc/logins.ts';
import { startProvider, visitProvider } from '#lib/accounts/testdata/provider.ts';
import { read, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { systemClock } from '#lib/runtime/clock.ts';

import { AuditSchema, SessionSchema, UsersSchema } from './schema.ts';

const QUORATE = 'http://127.0.0.1:9320';

/** Who is logged in at the provider, and their groups there. */
let person = { id: 'u1', name: 'anna', groups: ['ops'] };
let clientLogin: string | undefined;

const provider = await startProvider({
  quorate: QUORATE,
  person: () => ({ sub: person.id, preferred_username: person.name, realm_access: { roles: person.groups } }),
  intercept: ({ url, headers }) => {
    if (url === '/token') clientLogin = headers.authorization;
    return false;
  },
});
after(provider.stop);
const quorate = await startQuorate({
  config: `
auth:
  accounts: true
  oidc:
    name: Company
    issuer: http://${provider.address}
    client_id: quorate
    client_secret: not-so-secret
    scopes: [openid, profile]
    roles: { claim: realm_access.roles, administrator: [ops], viewer: [staff], editor_of: { orders: [shop], billing: [finance] } }
`,
});
after(quorate.stop);

const cookiesOf = (response: Response): string[] =>
  response.headers.getSetCookie().flatMap((cookie) => cookie.split(';', 1));
const locationOf = (response: Response): string => response.headers.get('location') ?? '';

const logInAtProvider = async (start: string): Promise<string> =>
  (await visitProvider(start)).href.slice(QUORATE.length);

const logIn = async (to = '/') => {
  const started = await send(`GET /login/oidc?to=${encodeURIComponent(to)}`);
  assert.equal(started.status, 303);
  const cookie = cookiesOf(started).join('; ');
  const callback = await logInAtProvider(locationOf(started));
  const finished = await send(`GET ${callback}`, { headers: { cookie } });
  return { callback, cookie, finished, session: cookiesOf(finished)[0] ?? '' };
};
const readerOf = async (session: string) =>
  (await read(SessionSchema, 'GET /api/session', { headers: { cookie: session } })).user;

test('the provider’s users log in with the role of their group, which they keep until it changes there', async () => {
  const { finished, session } = await logIn('/alerts?state=firing');
  assert.equal(locationOf(finished), '/alerts?state=firing');
  const anna = await readerOf(session);
  assert.deepEqual([anna?.name, anna?.role], ['anna', 'administrator']);

  person = { id: 'u2', name: 'anna', groups: ['staff'] };
  const other = await readerOf((await logIn()).session);
  assert.deepEqual([other?.name, other?.role], [`anna (${provider.address})`, 'viewer'], 'somebody else');
  person = { id: 'u6', name: 'Anna', groups: ['staff'] };
  for (const time of ['first', 'second'])
    assert.equal((await readerOf((await logIn()).session))?.name, `Anna (${provider.address} 2)`, time);

  person = { id: 'u1', name: 'anna2', groups: ['staff', 'others'] };
  const again = await readerOf((await logIn('https://elsewhere.example/')).session);
  assert.deepEqual([again?.id, again?.name, again?.role], [anna?.id, 'anna2', 'viewer']);
  person = { id: 'u1', name: 'anna', groups: ['ops'] };
  const { session: last } = await logIn();
  const { users } = await read(UsersSchema, 'GET /api/users', { headers: { cookie: last } });
  assert.equal(users.length, 3);
  const { changes } = await read(AuditSchema, 'GET /api/audit', { headers: { cookie: last } });
  assert.ok(
    changes.some(
      (each) => each.before?.startsWith('name: anna\n') && each.after?.startsWith('name: anna2\n'),
    ),
  );
});

test('groups make users editors of single clusters, and the audit log has each change of their roles', async () => {
  const rolesWith = async (groups: string[]) => {
    person = { id: 'u4', name: 'omar', groups };
    const user = await readerOf((await logIn()).session);
    return [user?.role, user?.editorOf];
  };
  assert.deepEqual(await rolesWith(['shop']), ['viewer', ['orders']]);
  assert.deepEqual(await rolesWith(['staff', 'finance']), ['viewer', ['billing']]);
  person = { id: 'u1', name: 'anna', groups: ['ops'] };
  const { changes } = await read(AuditSchema, 'GET /api/audit', {
    headers: { cookie: (await logIn()).session },
  });
  const { actor, before, after: now } = changes.find(({ subject }) => subject === 'omar') ?? {};
  assert.deepEqual(
    [actor, before, now],
    ['Company', 'role: viewer\neditorOf:\n  - orders\n', 'role: viewer\neditorOf:\n  - billing\n'],
  );
});

test('a user who has lost all roles loses their sessions too, and nobody else does', async () => {
  person = { id: 'u1', name: 'anna', groups: ['ops'] };
  const headers = { cookie: (await logIn()).session };
  person = { id: 'u5', name: 'leaver', groups: ['ops'] };
  const { session } = await logIn();
  assert.equal((await readerOf(session))?.isExternal, true);
  assert.equal(
    (await send('POST /api/passkeys/options', { headers: { cookie: session }, body: {} })).status,
    403,
  );

  person = { ...person, groups: [] };
  assert.equal(locationOf((await logIn()).finished), '/login?failed=1');
  assert.equal(await readerOf(session), null);
  const { changes } = await read(AuditSchema, 'GET /api/audit', { headers });
  assert.equal(changes.find(({ subject }) => subject === 'leaver')?.after, 'role: viewer\neditorOf: []\n');

  person = { ...person, groups: ['ops'] };
  assert.equal((await readerOf((await logIn()).session))?.role, 'administrator');
});

test('a code works once, only in the browser that asked for it, and not without a role', async () => {
  person = { id: 'u1', name: 'anna', groups: ['ops'] };
  const { callback, cookie, finished } = await logIn('https://elsewhere.example/');
  assert.equal(locationOf(finished), '/', 'never leads to another site');
  const disguised = await logIn('/.//elsewhere.example/');
  assert.equal(locationOf(disguised.finished), '/elsewhere.example/');
  const isRejected = async (line: string, headers: Readonly<Record<string, string>>): Promise<void> => {
    const response = await send(line, { headers });
    assert.match(locationOf(response), /^\/login\?failed=\w+$/);
    assert.ok(cookiesOf(response).every((each) => each.endsWith('=')));
  };
  await isRejected(`GET ${callback}`, { cookie });

  const stolen = async () => logInAtProvider(locationOf(await send('GET /login/oidc')));
  const own = { cookie: cookiesOf(await send('GET /login/oidc')).join() };
  await isRejected(`GET ${await stolen()}`, {});
  await isRejected(`GET ${await stolen()}`, own);
  await isRejected('GET /login/callback?error=access_denied', own);

  person = { id: 'u3', name: 'eve', groups: ['guests'] };
  assert.equal(locationOf((await logIn()).finished), '/login?failed=1');
});

test('the secret is sent without needless escapes, and the log says what the provider sent', async (t) => {
  const logged = t.mock.method(console, 'error', () => undefined);
  person = { id: 'u3', name: 'eve', groups: ['/ops'] };
  const { finished } = await logIn('/runbooks#NodeDown');
  assert.equal(locationOf(finished), '/login?failed=1&to=%2Frunbooks%23NodeDown');
  assert.match(String(logged.mock.calls.at(-1)?.arguments[0]), /realm_access.roles of eve: \["\/ops"\]/);
  assert.equal(clientLogin, `Basic ${btoa('quorate:not-so-secret')}`);
});

test('logins in several tabs each lead to their own page', async () => {
  person = { id: 'u1', name: 'anna', groups: ['ops'] };
  const pages = ['/runbooks#NodeDown', '/?at=2026-01-01T00:00:00Z'];
  const started = await Promise.all(pages.map((to) => send(`GET /login/oidc?to=${encodeURIComponent(to)}`)));
  const jar = new Map(started.flatMap(cookiesOf).map((pair) => [pair.split('=')[0], pair]));
  for (const [i, start] of started.entries()) {
    const callback = await logInAtProvider(locationOf(start));
    const finished = await send(`GET ${callback}`, { headers: { cookie: [...jar.values()].join('; ') } });
    assert.equal(locationOf(finished), pages[i]);
    for (const pair of cookiesOf(finished)) jar.set(pair.split('=')[0], pair);
  }
});

test('a login that took too long begins again, and opens no session', async (t) => {
  const started = await send('GET /login/oidc?to=%2Falerts');
  const callback = await logInAtProvider(locationOf(started));
  const later = systemClock.wall() + LOGIN_MS;
  t.mock.method(Date, 'now', () => later);
  const finished = await send(`GET ${callback}`, { headers: { cookie: cookiesOf(started).join() } });
  assert.deepEqual([locationOf(finished), cookiesOf(finished)], ['/login/oidc?to=%2Falerts', []]);
});

test('a logout goes on at the provider, and only its answer has the ID token', async () => {
  const headers = { cookie: (await logIn()).session };
  for (const path of ['session', 'sessions', 'audit'])
    assert.doesNotMatch(await (await send(`GET /api/${path}`, { headers })).text(), /id_token_hint/);
  const { logoutUrl } = await read(z.object({ logoutUrl: z.string() }), 'DELETE /api/session', { headers });
  assert.match(logoutUrl, new RegExp(`^${provider.issuer}/session/end\\?client_id=quorate&id_token_hint=ey`));
  assert.equal(await readerOf(headers.cookie), null);
});
