import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import { openObjects } from '#lib/storage/objects.ts';
import { openAccounts } from './accounts.ts';
import { createAuthenticator, FLAGS } from './testdata/authenticator.ts';

const ORIGIN = 'https://quorate.example';

test('a passkey logs in its user, at its own origin, once for each challenge', async (t) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-passkeys-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const { users, passkeys } = openAccounts(await openObjects(folder), Date.now, () => ({
    isRequired: true,
    isAnonymousReader: false,
    tokens: [],
  }));
  const { id } = await users.create('Anna', 'viewer');
  const authenticator = createAuthenticator(ORIGIN);
  const { challenge } = await passkeys.startRegistration(users.get(id), ORIGIN);
  const created = authenticator.create(challenge);
  await passkeys.register(users.get(id), ORIGIN, 'test', created);
  await assert.rejects(passkeys.register(users.get(id), ORIGIN, 'test', created), /isn’t valid/);
  assert.equal(users.get(id).passkeys.length, 1);

  const logIn = async (origin = ORIGIN, from = authenticator, flags?: number): Promise<string> =>
    (await passkeys.logIn(origin, from.get((await passkeys.startLogin(origin)).challenge, flags))).name;
  assert.equal(await logIn(), 'Anna');
  const used = authenticator.get((await passkeys.startLogin(ORIGIN)).challenge);
  await passkeys.logIn(ORIGIN, used);
  await assert.rejects(passkeys.logIn(ORIGIN, used), /isn’t valid/, 'the same response again');
  await assert.rejects(
    passkeys.logIn(ORIGIN, authenticator.get(challenge)),
    /isn’t valid/,
    'its own challenge',
  );
  await assert.rejects(logIn('https://elsewhere.example'), /isn’t valid/);
  await assert.rejects(logIn(ORIGIN, createAuthenticator(ORIGIN)), /isn’t valid/, 'unknown');
  await assert.rejects(logIn(ORIGIN, authenticator, FLAGS.userPresent), /isn’t valid/, 'without a PIN');

  await passkeys.remove(users.get(id), users.get(id).passkeys[0]?.id ?? '');
  await assert.rejects(logIn(), /isn’t valid/);
});
