import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { openObjects } from '#lib/storage/objects.ts';

import { createPasskeys } from './passkeys.ts';
import { createSessions } from './sessions.ts';
import { Store } from './store.ts';
import { createAuthenticator } from './testdata/authenticator.ts';
import { createUsers } from './users.ts';

const ORIGIN = 'https://quorate.example';
const PASSWORD = 'a long enough password';
const CLIENT = { browser: 'test', address: '127.0.0.1' };
const identity = { issuer: 'https://id.example', subject: 'u1' };
const REFUSED = /only through the OpenID provider/;

/** An account of the provider with a password, a passkey and an open link, as version 0.3.0 could store it. */
const start = async (t: TestContext) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-local-login-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const now = () => 0;
  const store = new Store(await openObjects(folder), now);
  const [users, passkeys] = [createUsers(store, now), createPasskeys(store, now)];
  const user = await users.create('ops', 'editor');
  await users.setPassword(user.id, PASSWORD, null);
  const authenticator = createAuthenticator(ORIGIN);
  const { challenge } = await passkeys.startRegistration(user, ORIGIN);
  await passkeys.register(user, ORIGIN, 'test', authenticator.create(challenge));
  const link = await users.invite(user.id);
  await store.transaction(() => store.change({ users: [{ ...users.get(user.id), identity }] }))();
  return {
    users,
    passkeys,
    sessions: createSessions(store, now),
    user: users.get(user.id),
    authenticator,
    link,
  };
};

test('an account of the provider can’t log in with a passkey, or add one', async (t) => {
  const { passkeys, user, authenticator } = await start(t);
  const { challenge } = await passkeys.startLogin(ORIGIN);
  await assert.rejects(passkeys.logIn(ORIGIN, authenticator.get(challenge)), REFUSED);
  await assert.rejects(passkeys.startRegistration(user, ORIGIN), REFUSED);
});

test('an account of the provider can’t log in with a password', async (t) => {
  const { sessions } = await start(t);
  await assert.rejects(sessions.logIn('ops', PASSWORD, CLIENT), REFUSED);
  await assert.rejects(sessions.logIn('ops', 'a guess', CLIENT), /is wrong/, 'a stranger learns nothing');
});

test('an account of the provider can’t log in with a link, or get one', async (t) => {
  const { users, user, link } = await start(t);
  await assert.rejects(users.accept(link, 'ops', PASSWORD), REFUSED);
  await assert.rejects(users.invite(user.id), REFUSED);
});

test('recovery makes an account of the provider a local administrator', async (t) => {
  const { users, sessions, user } = await start(t);
  await users.accept((await users.recover('ops')).secret, 'ops', PASSWORD);
  await sessions.logIn('ops', PASSWORD, CLIENT);
  assert.equal(users.revokeExternal(identity), null);
  assert.equal(users.get(user.id).role, 'administrator');
});

test('the first link stays invalid when the provider’s only administrator loses the role', async (t) => {
  const { users } = await start(t);
  const first = users.firstInvitation() ?? assert.fail();
  await users.external({
    identity,
    name: 'ops',
    role: 'administrator',
    editorOf: [],
    isRoleGiven: true,
    isNameKnown: true,
  });
  users.revokeExternal(identity);
  assert.throws(() => users.invitation(first), /no longer valid/);
});
