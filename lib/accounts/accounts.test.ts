import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { openObjects } from '#lib/storage/objects.ts';
import { openAccounts } from './accounts.ts';
import type { AccountSettings } from './accounts.ts';

const PASSWORD = 'correct horse battery';
const CLIENT = { browser: 'test', address: '192.0.2.1' };
const DAY_MS = 86_400_000;

/** Accounts in a new folder, with a clock that the test sets. */
const open = async (t: TestContext) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-accounts-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const clock = { now: Date.parse('2026-01-31T12:00:00Z') };
  const settings: { -readonly [Key in keyof AccountSettings]: AccountSettings[Key] } = {
    isRequired: true,
    isAnonymousReader: false,
    tokens: [],
  };
  const start = async () =>
    openAccounts(
      await openObjects(folder),
      () => clock.now,
      () => settings,
    );
  return { folder, clock, settings, start, accounts: await start() };
};

const codeOf = async (work: () => unknown): Promise<unknown> => {
  try {
    await work();
  } catch (cause) {
    return cause instanceof Error && 'code' in cause ? cause.code : cause;
  }
  return null;
};

const administrator = async ({ accounts }: Awaited<ReturnType<typeof open>>) =>
  accounts.users.accept(accounts.users.firstInvitation() ?? '', 'Anna', PASSWORD);

test('the first link makes an administrator once, also after a restart', async (t) => {
  const opened = await open(t);
  const { accounts } = opened;
  const secret = accounts.users.firstInvitation() ?? '';
  assert.equal(accounts.users.firstInvitation(), secret);
  assert.equal(await codeOf(() => accounts.users.accept('other', 'Eve', PASSWORD)), 'invalid-token');
  const both = await Promise.all([
    codeOf(() => accounts.users.accept(secret, 'Anna', PASSWORD)),
    codeOf(() => accounts.users.accept(secret, 'Eve', PASSWORD)),
  ]);
  assert.deepEqual(both.sort(), ['invalid-token', null], 'only one of two at the same time');
  assert.equal(accounts.users.firstInvitation(), null);
  const restarted = await opened.start();
  assert.equal(restarted.users.firstInvitation(), null);
  assert.deepEqual(
    restarted.users.list().map(({ role }) => role),
    ['administrator'],
  );
});

test('a session ends by logging out, with its account, with its password and after 30 days', async (t) => {
  const opened = await open(t);
  const { accounts, clock } = opened;
  const anna = await administrator(opened);
  const { id } = await accounts.users.create('Ben', 'viewer');
  await accounts.users.accept(await accounts.users.invite(id), 'ignored', PASSWORD);
  const nameOf = (session: string) => accounts.authenticate({ session, authorization: null })?.name;
  const logIn = () => accounts.sessions.logIn(' ben ', PASSWORD, CLIENT);

  const first = await logIn();
  assert.equal(nameOf(first), 'Ben');
  const [{ id: session } = { id: '' }] = accounts.sessions.list();
  const ended = accounts.ended(session);
  await accounts.sessions.revoke(session);
  assert.deepEqual([nameOf(first), ended.aborted], ['anonymous', true]);

  const second = await logIn();
  const link = await accounts.users.invite(id);
  await accounts.users.setPassword(id, `${PASSWORD} 2`, null);
  assert.equal(await codeOf(() => accounts.users.accept(link, '', PASSWORD)), 'invalid-token');
  assert.equal(nameOf(second), 'anonymous');
  assert.equal(await codeOf(logIn), 'wrong-password');

  const third = await accounts.sessions.logIn('Ben', `${PASSWORD} 2`, CLIENT);
  await accounts.users.remove(id);
  assert.equal(nameOf(third), 'anonymous');

  const last = accounts.sessions.open(anna, CLIENT);
  clock.now += 29 * DAY_MS;
  assert.equal(nameOf(last), 'Anna');
  clock.now += 2 * DAY_MS;
  assert.equal(nameOf(last), 'anonymous');
});

test('roles take effect at once, and the last administrator stays', async (t) => {
  const opened = await open(t);
  const { accounts } = opened;
  const anna = await administrator(opened);
  const permissions = (session: string) =>
    accounts.authenticate({ session, authorization: null })?.permissions.join(' ');
  const { id } = await accounts.users.create('Ben', 'administrator');
  assert.equal(
    await codeOf(() => accounts.users.setRole(anna.id, 'viewer')),
    'conflict',
    'Ben has no password yet',
  );
  assert.equal(await codeOf(() => accounts.users.remove(anna.id)), 'conflict');
  const ben = await accounts.users.accept(await accounts.users.invite(id), '', PASSWORD);
  const session = accounts.sessions.open(ben, CLIENT);
  assert.equal(permissions(session), 'read ingest write administer');
  await accounts.users.setRole(id, 'editor');
  assert.equal(permissions(session), 'read ingest write');
  assert.equal(await codeOf(() => accounts.users.create('BEN', 'viewer')), 'conflict');
});

test('after ten wrong passwords from an address, it must wait, whatever name it tries', async (t) => {
  const opened = await open(t);
  const { accounts, clock } = opened;
  await administrator(opened);
  const attempt = (name: string, password: string, address = CLIENT.address) =>
    codeOf(() => accounts.sessions.logIn(name, password, { ...CLIENT, address }));
  const codes = await Promise.all(
    Array.from({ length: 12 }, (_, i) => attempt(i % 2 ? 'Anna' : 'anna ', 'x')),
  );
  assert.equal(codes.filter((code) => code === 'wrong-password').length, 10);
  assert.equal(codes.filter((code) => code === 'too-many-attempts').length, 2);
  assert.equal(await attempt('Anna', PASSWORD), 'too-many-attempts');
  assert.equal(await attempt('Ben', 'x'), 'wrong-password', 'colleagues at the same address can try');
  assert.equal(await attempt('Anna', PASSWORD, '192.0.2.2'), null, 'others can log in');
  for (let i = 1; i <= 10; i += 1) await attempt('Anna', 'x', `2001:db8::${i}`);
  assert.equal(await attempt('Anna', PASSWORD, '2001:db8::ff'), 'too-many-attempts', 'the same network');
  clock.now += 16 * 60_000;
  assert.equal(await attempt('Anna', PASSWORD), null);
});

test('an API token works as bearer token and as basic-auth password until it expires or is revoked', async (t) => {
  const { accounts, clock } = await open(t);
  const create = (name: string, scope: 'read' | 'ingest') =>
    accounts.tokens.create({ name, scope, expiresAt: clock.now + DAY_MS, cluster: null, createdBy: 'Anna' });
  const { token, secret } = await create('grafana', 'read');
  const permissions = (authorization: string) =>
    accounts.authenticate({ session: null, authorization })?.permissions.join(' ');
  for (const authorization of [`Bearer ${secret}`, `bearer ${secret}`, `Basic ${btoa(`any:${secret}`)}`])
    assert.equal(permissions(authorization), 'read');
  for (const authorization of [
    '',
    'Bearer',
    `Bearer ${secret}x`,
    'Basic !',
    `Basic ${btoa(`${secret}:`)}`,
    'Digest a',
  ])
    assert.equal(permissions(authorization), undefined, authorization);
  assert.equal(permissions(`Bearer ${(await create('agent', 'ingest')).secret}`), 'ingest');
  assert.equal(await codeOf(() => create('grafana', 'read')), 'conflict');
  const ended = accounts.ended(token.id);
  await accounts.tokens.revoke(token.id);
  assert.deepEqual([permissions(`Bearer ${secret}`), ended.aborted], [undefined, true]);
  const late = (await create('late', 'read')).secret;
  clock.now += DAY_MS;
  assert.equal(permissions(`Bearer ${late}`), undefined);
});

test('tokens of the configuration work, too, and end with it', async (t) => {
  const { accounts, settings } = await open(t);
  const permissions = () =>
    accounts.authenticate({ session: null, authorization: 'Bearer given' })?.permissions.join(' ');
  assert.equal(permissions(), undefined);
  const hash = createHash('sha256').update('given').digest('hex');
  settings.tokens = [{ name: 'prometheus', scope: 'ingest', cluster: null, editorOf: [], hash }];
  assert.equal(permissions(), 'ingest');
  settings.tokens = [];
  assert.equal(permissions(), undefined);
});

test('no secret is stored, and a damaged file leads back to the first link', async (t) => {
  const opened = await open(t);
  const { accounts, folder } = opened;
  const anna = await administrator(opened);
  const { secret } = await accounts.tokens.create({
    name: 'a',
    scope: 'read',
    expiresAt: null,
    cluster: null,
    createdBy: 'Anna',
  });
  const secrets = [
    PASSWORD,
    secret,
    accounts.sessions.open(anna, CLIENT),
    await accounts.users.invite(anna.id),
  ];
  const text = readFileSync(path.join(folder, 'objects.db'), 'utf8');
  for (const each of secrets) assert.ok(!text.includes(each));
  assert.match(text, /\$argon2id\$v=19\$m=19456,t=2,p=1\$/);
});

test('without its user’s row, a session or link lets nobody in, and the other accounts stay', async (t) => {
  const opened = await open(t);
  const { users, sessions } = opened.accounts;
  const anna = await administrator(opened);
  const [session, link] = [sessions.open(anna, CLIENT), await users.invite(anna.id)];
  const ben = await users.create('Ben', 'viewer');
  using db = new DatabaseSync(path.join(opened.folder, 'objects.db'));
  db.exec("DELETE FROM user WHERE value ->> 'role' = 'administrator'");
  const restarted = await opened.start();
  assert.deepEqual(restarted.authenticate({ session, authorization: null })?.permissions, []);
  assert.equal(await codeOf(() => restarted.users.invitation(link)), 'invalid-token');
  assert.deepEqual(restarted.users.list(), [ben]);
  assert.notEqual(restarted.users.firstInvitation(), null);
});

test('without accounts everybody may do everything; with them, reading can be open to all', async (t) => {
  const { accounts, settings } = await open(t);
  const permissions = () =>
    accounts.authenticate({ session: 'x', authorization: null })?.permissions.join(' ');
  assert.equal(permissions(), '');
  settings.isAnonymousReader = true;
  assert.equal(permissions(), 'read');
  settings.isRequired = false;
  assert.equal(permissions(), 'read ingest write administer');
});

test('a token for one cluster limits its program also where no login is needed', async (t) => {
  const { accounts, settings } = await open(t);
  settings.isRequired = false;
  settings.tokens = [null, 'orders'].map((cluster) => {
    const hash = createHash('sha256').update(`for-${cluster}`).digest('hex');
    return { name: `for-${cluster}`, scope: 'read', cluster, editorOf: [], hash };
  });
  const clusterOf = (token: string) =>
    accounts.authenticate({ session: null, authorization: `Bearer ${token}` })?.cluster;
  assert.deepEqual(['for-orders', 'for-null', 'unknown'].map(clusterOf), ['orders', null, null]);
});
