import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { systemClock } from '#lib/runtime/clock.ts';
import { FORMAT } from '#lib/storage/contents.ts';
import { withDatabase } from '#lib/storage/sqlite/reading.ts';
import { migrate, STATE_SCHEMA, stateSchemaOf } from '#lib/storage/state/schema.ts';

import { openDataFolder } from './data-folder.ts';
import { openDatabases } from './databases.ts';

const newFolder = (t: TestContext): string => {
  const folder = mkdtempSync(path.join(tmpdir(), 'format-'));
  t.after(() => rmSync(folder, { recursive: true }));
  return folder;
};
const run = (sql: string) => (file: string) => withDatabase(new DatabaseSync(file), (db) => db.exec(sql));

test('a folder of a later release is refused before a byte is written', async (t) => {
  for (const [name, edit] of Object.entries({
    'folder.json': (file: string) =>
      writeFileSync(file, JSON.stringify({ format: FORMAT + 1, files: 'other' })),
    'head.db': run(`UPDATE meta SET value = value + 1 WHERE key = 'schema'`),
    'state.db': run('UPDATE schema_version SET version = version + 1'),
  })) {
    const folder = newFolder(t);
    await (await openDatabases(folder, false)).close();
    edit(path.join(folder, name));
    const content = () =>
      readdirSync(folder).map((each) => [each, readFileSync(path.join(folder, each), 'hex')]);
    const before = content();
    assert.throws(() => openDataFolder(folder, systemClock), /written by a newer Quorate/, name);
    assert.deepEqual(content(), before, name);
  }
});

test('every schema is recognized without its number', async () => {
  for (let schema = 1; schema <= STATE_SCHEMA; schema += 1) {
    const db = new DatabaseSync(':memory:');
    await migrate(db, schema);
    db.exec('DELETE FROM schema_version');
    assert.equal(stateSchemaOf(db), schema);
  }
});

test('a migration says what it does, keeps the earlier file, and survives kill -9', async (t) => {
  const folder = newFolder(t);
  const file = path.join(folder, 'state.db');
  const old = new DatabaseSync(file);
  await migrate(old, 3);
  old.exec(`INSERT INTO channel_version VALUES ('a', 1, 'created', '{}', 0, NULL)`);
  old.close();
  const startUntil = (statement: string) => {
    const code = `
      const { prototype } = (await import('node:sqlite')).DatabaseSync;
      const { prepare } = prototype;
      prototype.prepare = function (sql) {
        if (sql.includes(${JSON.stringify(statement)})) process.kill(process.pid, 'SIGKILL');
        return prepare.call(this, sql);
      };
      const { openDatabases } = await import(${JSON.stringify(import.meta.resolve('./databases.ts'))});
      await (await openDatabases(${JSON.stringify(folder)}, false)).close();`;
    return spawnSync(process.execPath, ['--input-type=module', '--eval', code], { encoding: 'utf8' });
  };
  for (const statement of ['VACUUM', 'create index event_firing', 'commit'])
    assert.equal(startUntil(statement).signal, 'SIGKILL', statement);
  const { stdout, stderr } = startUntil('no such statement');
  assert.match(
    stdout,
    /migrating .*state\.db from schema 3 to \d+; the earlier file is kept as .*state\.db\.schema-3/,
  );
  assert.doesNotMatch(stderr, /quorate:/);
  const read = (name: string, table: string) =>
    withDatabase(new DatabaseSync(name), (db) => [
      stateSchemaOf(db),
      db.prepare(`SELECT id FROM ${table}`).get()?.id,
    ]);
  assert.deepEqual(read(file, 'receiver_version'), [STATE_SCHEMA, 'a']);
  assert.deepEqual(read(`${file}.schema-3`, 'channel_version'), [3, 'a']);
});
