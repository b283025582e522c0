import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loginText } from './login.ts';

const AUTH = { user: 'AUTH {username} {password}\r\n', password: 'AUTH {password}\r\n' };
const basic = (text: string) => ({
  authorization: `Basic ${Buffer.from(text).toString('base64')}`,
  tls: null,
});

test('logs in with a user, or with a password alone', () => {
  assert.equal(loginText(AUTH, basic('quorate:s3cret')), 'AUTH "quorate" "s3cret"\r\n');
  assert.equal(loginText(AUTH, basic(':s3:cret')), 'AUTH "s3:cret"\r\n');
  assert.equal(loginText(AUTH, { authorization: 'Bearer s3cret', tls: null }), 'AUTH "s3cret"\r\n');
  assert.equal(loginText(AUTH, { authorization: null, tls: null }), '');
  assert.equal(loginText(undefined, basic('a:b')), '');
});

test('no password ends the quotes or adds a command', () => {
  assert.equal(
    loginText(AUTH, basic(':a"b\\c\r\nSHUTDOWN é $&')),
    `AUTH "a\\x22b\\x5cc\\x0d\\x0aSHUTDOWN\\x20\\xc3\\xa9\\x20$&"\r\n`,
  );
});
