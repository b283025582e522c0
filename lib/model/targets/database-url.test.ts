import assert from 'node:assert/strict';
import { test } from 'node:test';

import { parseTargetUrl } from './target-url.ts';

const parse = (text: string) => {
  const parsed = parseTargetUrl(text);
  return parsed.ok ? parsed : assert.fail(parsed.error);
};

test('the URL of a database names its protocol, and has its usual port', () => {
  for (const [text, expected] of Object.entries({
    'postgres://DB': 'postgresql db:5432',
    ' PostgreSQL://[::1]/shop\n': 'postgresql [::1]:5432',
    'postgresql+psycopg2://a:6432,[::1],a:6432': 'postgresql a:6432 [::1]:5432',
    'postgres:///shop?host=a,b&port=5433': 'postgresql a:5433 b:5433',
    'mysql://a': 'mysql a:3306',
    'jdbc:mariadb://a:3307/shop': 'mysql a:3307',
  })) {
    const { protocol, address, others = [] } = parse(text).url;
    assert.equal([protocol, address, ...others].join(' '), expected);
  }
});

test('its login is decoded, and is no part of the address', () => {
  for (const [text, expected] of Object.entries({
    'postgres://me%40x:s3cret%2F%25+:@a/my%20db': {
      username: 'me@x',
      password: 's3cret/%+:',
      database: 'my db',
    },
    'postgres://a?user=me&password=s3cret+=&dbname=shop': {
      username: 'me',
      password: 's3cret+=',
      database: 'shop',
    },
    'postgres://me:x@s3cret@a': { username: 'me', password: 'x@s3cret' },
    'mysql://me:s3cret@a/shop?ssl-mode=REQUIRED': { username: 'me', password: 's3cret' },
  })) {
    const { login, ...rest } = parse(text);
    assert.deepEqual(login, expected);
    assert.doesNotMatch(JSON.stringify(rest), /s3cret/);
    assert.deepEqual(parse(rest.shown ?? ''), { ...rest, login: {} });
  }
});

test('its sslmode says whether TLS is used, and verified', () => {
  for (const [text, expected] of Object.entries({
    'postgres://a': 'http optional',
    'postgres://a?sslmode=disable': 'http optional',
    'postgres://a?application_name=x&sslmode=require': 'https required',
    'postgres://a?sslmode=verify-ca': 'https verified',
    'postgres://a?sslmode=verify-full': 'https verified',
    'mysql://a': 'http preferred',
    'mysql://a?ssl-mode=DISABLED': 'http optional',
    'mysql://a?sslMode=VERIFY_IDENTITY': 'https verified',
  })) {
    const { scheme, tls } = parse(text).url;
    assert.equal(`${scheme} ${tls}`, expected, text);
  }
});

test('a malformed one is rejected without quoting what may be a password', () => {
  for (const text of [
    'postgres://me:s3cret',
    'postgres://me:12/s3cret@a',
    'postgres://me:12?s3cret@a',
    'postgres://me:12#s3cret@a',
    'postgres://me:s3cret%@a',
    'postgres://me:s3cret%00@a',
    'postgres://me:s3cret@a:99999',
    'postgres://me:s3cret@a,',
    'postgres://a?sslmode=s3cret',
    'postgres:/me:s3cret@a',
    'host=a password=s3cret',
  ]) {
    const parsed = parseTargetUrl(text);
    assert.doesNotMatch(parsed.ok ? assert.fail(text) : parsed.error, /s3cret/);
  }
});
