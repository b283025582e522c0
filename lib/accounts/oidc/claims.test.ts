import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createAccessReader } from '#lib/config/access.ts';

import { authConfig, authKeys } from '../config/keys.ts';
import { isComplete, NoRoleError, userOf, withUserInfo } from './claims.ts';

const settingsOf = (keys: object) =>
  authConfig(
    authKeys.parse({ oidc: { issuer: 'https://id.example', client_id: 'q', ...keys } }),
    createAccessReader(null, (_at, message) => assert.fail(message)),
  ).oidc ?? assert.fail();
const logIn = (keys: object, claims: object, userInfoFailure: string | null = null) =>
  userOf(settingsOf(keys), {
    issuer: 'https://id.example',
    claims: { sub: '1', ...claims },
    userInfoFailure,
  });

const GROUPS = { roles: { administrator: ['sre'] } };
const GOOGLE = {
  roles: { claim: ['hd', 'email'], viewer: ['example.com'], administrator: ['ada@example.com'] },
};

test('several claims give roles together, but an address only if it is verified', () => {
  const ada = { email: 'ada@example.com', email_verified: true, hd: 'example.com' };
  assert.equal(logIn(GOOGLE, ada).user.role, 'administrator');
  assert.equal(logIn(GOOGLE, { ...ada, email: 'ben@example.com' }).user.role, 'viewer');
  for (const verified of [false, 'false', undefined, null, '']) {
    const { user, warning } = logIn(GOOGLE, { ...ada, email_verified: verified });
    assert.equal(user.role, 'viewer');
    assert.match(warning ?? '', /hasn’t verified the email/);
  }
  assert.throws(
    () => logIn(GOOGLE, { email: 'eve@gmail.example', email_verified: 'true' }),
    /no claim "hd".*none of the email/,
  );
});

test('a provider at which anybody can sign up lets nobody in by default', () => {
  for (const issuer of ['https://accounts.google.com', 'https://gitlab.com/']) {
    assert.throws(() => settingsOf({ issuer }), /anybody can get an account.*Set roles/);
    assert.equal(settingsOf({ issuer, ...GOOGLE }).defaultRole, null);
    assert.equal(settingsOf({ issuer, default_role: 'viewer' }).defaultRole, 'viewer');
  }
  assert.equal(settingsOf({ issuer: 'https://gitlab.example' }).defaultRole, 'viewer');
});

test('an operator can trust addresses that aren’t verified', () => {
  const ada = { email: 'ada@example.com' };
  assert.throws(() => logIn(GOOGLE, ada), /set auth.oidc.trust_unverified_email/);
  assert.equal(logIn({ ...GOOGLE, trust_unverified_email: true }, ada).user.role, 'administrator');
  assert.throws(() => settingsOf({ ...GROUPS, trust_unverified_email: true }), /needs email in roles.claim/);
});

test('UserInfo is asked whether an address is verified, and its own address needs its own flag', () => {
  const token = { sub: '1', preferred_username: 'ada', hd: 'example.com', email: 'ada@example.com' };
  const roleWith = (own: object, more: Record<string, unknown>) =>
    logIn(GOOGLE, withUserInfo({ ...token, ...own }, more)).user.role;
  assert.equal(isComplete(settingsOf(GOOGLE), token), false);
  assert.equal(roleWith({}, { email: token.email, email_verified: true }), 'administrator');
  assert.equal(roleWith({ email_verified: true }, { email: token.email }), 'administrator');
  assert.equal(
    roleWith({ email: 'ben@example.com', email_verified: true }, { email: token.email }),
    'viewer',
  );
});

test('groups that the provider left out, or that couldn’t be read, are unknown and not absent', () => {
  for (const [claims, failure, reason] of [
    [{ _claim_names: { groups: 'src1' } }, null, /above 200 groups/],
    [{ hasgroups: true }, null, /above 200 groups/],
    [{}, 'the UserInfo request failed', /no claim "groups", and the UserInfo request failed/],
  ] as const) {
    assert.throws(
      () => logIn(GROUPS, claims, failure),
      (error: Error) => !(error instanceof NoRoleError) && reason.test(error.message),
    );
    assert.match(logIn({ ...GROUPS, default_role: 'viewer' }, claims, failure).warning ?? '', reason);
  }
  assert.throws(() => logIn(GROUPS, {}), NoRoleError);
  assert.throws(() => logIn(GROUPS, { groups: [] }, 'the UserInfo request failed'), NoRoleError);
});

test('a token is complete with a name and the claims that roles need', () => {
  assert.ok(isComplete(settingsOf({}), { preferred_username: 'ada' }));
  assert.ok(isComplete(settingsOf(GROUPS), { preferred_username: 'ada', groups: [] }));
  assert.ok(!isComplete(settingsOf(GROUPS), { preferred_username: 'ada' }));
  assert.ok(!isComplete(settingsOf(GROUPS), { groups: [] }));
});

test('a name is only a guess if UserInfo might have had a better one', () => {
  assert.equal(logIn({}, { email: 'ada@example.com' }, 'failed').user.isNameKnown, false);
  assert.equal(logIn({}, { email: 'ada@example.com' }).user.isNameKnown, true);
  assert.equal(logIn({}, { preferred_username: 'ada' }, 'failed').user.isNameKnown, true);
});
