import assert from 'node:assert/strict';
import { test } from 'node:test';

import * as fc from 'fast-check';

import { isSecretSetting, withoutLiterals, withoutSecrets } from './redact.ts';

test('a statement keeps its names, and loses its literals and comments', () => {
  for (const [dialect, statement, expected] of [
    [
      'postgresql',
      `UPDATE "Cards2" SET pin = 1234, owner = 'O''Neil' WHERE id IN (1, 2)`,
      'UPDATE "Cards2" SET pin = ?, owner = ? WHERE id IN (?)',
    ],
    ['postgresql', `/* user=ann */ SELECT $1, t1.a # 4, $x$it's$x$ -- token`, 'SELECT $1, t1.a # ? …'],
    ['postgresql', `ALTER ROLE app PASSWORD E'a\\'b' VALID UNTIL 'x'`, 'ALTER ROLE app PASSWORD E…'],
    ['postgresql', `INSERT INTO t VALUES ('cut off in the midd`, 'INSERT INTO t VALUES (…'],
    ['postgresql', 'SELECT /* a /* nested */ secret */ 1', 'SELECT …'],
    [
      'mysql',
      'INSERT INTO `t 1` VALUES ("text", 0xCAFE, -1.5e3) # note',
      'INSERT INTO `t 1` VALUES (?, -?) …',
    ],
  ] as const)
    assert.equal(withoutLiterals(statement, dialect), expected);
});

test('no text in a literal comes through, wherever the statement is cut', async () => {
  const noise = fc.string({ unit: fc.constantFrom(...`'"\\$#-/*\n a1`), maxLength: 6 });
  const dialect = fc.constantFrom('postgresql' as const, 'mysql' as const);
  await fc.assert(
    fc.property(
      dialect,
      fc.array(fc.tuple(noise, noise), { maxLength: 4 }),
      fc.nat(200),
      (own, texts, length) => {
        const literals = texts.map(([before, after]) => {
          const text = `${before}SECRET${after}`;
          return `'${own === 'mysql' ? text.replaceAll(/['\\]/g, '\\$&') : text.replaceAll("'", "''")}'`;
        });
        const statement = `INSERT INTO t VALUES (${literals.join(', ')})`.slice(0, length);
        assert.doesNotMatch(withoutLiterals(statement, own), /SEC/);
      },
    ),
  );
});

test('a line of a log loses passwords, and the data of a statement in it', () => {
  for (const line of [
    'connect to postgres://app:hunter2@db:5432/shop failed',
    'retrying with password=hunter2 host=db',
    '{"api_key":"hunter2","host":"db"}',
    'Authorization: Bearer hunter2hunter2',
    `STATEMENT:  INSERT INTO users VALUES ('hunter2')`,
    `Error on query. Query: 'CREATE USER a IDENTIFIED BY 'hunter2''`,
    'DETAIL:  Key (email)=(hunter2) already exists.',
    `Duplicate entry 'hunter2' for key 'email'`,
  ])
    assert.doesNotMatch(withoutSecrets(line), /hunter2/, line);
  const plain = `Access denied for user 'copier'@'10.0.0.2' (using password: YES)`;
  assert.equal(withoutSecrets(plain), plain);
});

test('a setting is a secret by its name or its value, but a switch or an amount is none', () => {
  for (const [name, value, isSecret] of [
    ['requirepass', '123456', true],
    ['masterauth', 'x', true],
    ['primary_conninfo', 'host=a', true],
    ['archive_command', 'wal-g wal-push %p', true],
    ['wsrep_sst_auth', 'root:x', true],
    ['sasl.jaas.config', 'x', true],
    ['app.upstream', 'https://a:b@c/', true],
    ['requirepass', '', false],
    ['authentication_timeout', '60 s', false],
    ['max_connections', '100', false],
    ['synchronous_standby_names', 'ANY 1 (a, b)', false],
  ] as const)
    assert.equal(isSecretSetting(name, value), isSecret, name);
});
