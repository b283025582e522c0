import assert from 'node:assert/strict';
import { test } from 'node:test';

import { asWords } from './member-state.ts';

test('a member’s text becomes one line of at most 300 characters', () => {
  assert.equal(asWords(' a\r\n\t<b>{c}</b> '), 'a <b>{c}</b>');
  for (let length = 290; length < 310; length += 1) {
    const words = asWords(`${'x'.repeat(length)}${'😀'.repeat(20)}`);
    assert.ok(words.length === 300 && words.isWellFormed() && words.endsWith('…'));
  }
});

test('passwords and the data of statements are left out', () => {
  for (const text of [
    'connect to mongodb://app:s3@cret@db:27017 failed',
    'host=db password=cret user=app',
    "host=db password='a \\' cret' user=app",
    "Query: 'CREATE USER app IDENTIFIED BY 'cret''",
    "ALTER USER app IDENTIFIED WITH 'caching_sha2_password' AS 'cret'",
    "Error 'Duplicate entry 'cret' for key 'PRIMARY'' on query. Default database: ''. Query: 'INSERT INTO t VALUES ('cret')'",
  ])
    assert.doesNotMatch(asWords(text), /cret/);
  assert.equal(asWords('Access denied (using password: YES)'), 'Access denied (using password: YES)');
});
