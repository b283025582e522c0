import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { DAMAGES, zeroPage } from '../testdata/damage.ts';
import { withDatabase } from './reading.ts';
import { repair, replacementOf } from './repair.ts';

const CHECKS = { note: 'json_valid(text)' };
const ROWS = 200;

/** An open database whose rows are all in its log. Some of them are longer than a page. */
const setUp = (t: TestContext) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'repair-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const logged = t.mock.method(console, 'error', () => undefined);
  const file = path.join(folder, 'a.db');
  const db = new DatabaseSync(file);
  db.exec(`PRAGMA journal_mode=wal; PRAGMA synchronous=off;
    CREATE TABLE note (id INTEGER PRIMARY KEY AUTOINCREMENT, name TEXT UNIQUE, text TEXT); PRAGMA wal_checkpoint(truncate)`);
  for (let i = 0; i < ROWS; i += 1)
    db.prepare('INSERT INTO note VALUES (?, ?, ?)').run(
      7 * i,
      `n${i}`,
      JSON.stringify('x'.repeat(i % 70 === 5 ? 9000 : 300)),
    );
  const copy = (name: string, suffixes = ['']): string => {
    for (const suffix of suffixes) cpSync(file + suffix, path.join(folder, name) + suffix);
    return path.join(folder, name);
  };
  return { db, file, copy, said: () => logged.mock.calls.map((call) => call.arguments[0]).join('\n') };
};
const rowsIn = (file: string) =>
  withDatabase(new DatabaseSync(file), (db) => db.prepare('SELECT * FROM note').all().length);

test('a zeroed page costs exactly the rows in it, and the damaged file is kept', (t) => {
  const { db, file, copy } = setUp(t);
  const pages = db.prepare(`SELECT * FROM dbstat WHERE pageno > 1 AND pagetype != 'internal'`).all();
  db.close();
  assert.equal(repair(file, CHECKS), false);
  assert.ok(pages.length > 20);
  for (const { name, pageno, pagetype, ncell } of pages) {
    const damaged = copy(`${pageno}.db`);
    zeroPage(damaged, Number(pageno) - 1);
    const bytes = readFileSync(damaged);
    assert.equal(repair(damaged, CHECKS), true);
    const lost = name === 'note' ? (pagetype === 'leaf' ? Number(ncell) : 1) : 0;
    assert.equal(rowsIn(damaged), ROWS - lost, `${pagetype} page ${pageno} of ${name}`);
    assert.ok(readFileSync(`${damaged}.damaged`).equals(bytes));
    assert.equal(repair(damaged, CHECKS), false);
  }
});

test('a file cut in half keeps its first rows, and one without a header is set aside whole', (t) => {
  const { db, file, copy, said } = setUp(t);
  db.close();
  const headless = copy('headless.db');
  zeroPage(headless, 0);
  DAMAGES.cut?.(file);
  for (const each of [file, headless]) repair(each, CHECKS);
  assert.ok(rowsIn(file) > ROWS / 4 && rowsIn(file) < ROWS);
  assert.deepEqual([existsSync(headless), existsSync(`${headless}.damaged`)], [false, true]);
  assert.match(said(), /a\.db: .* except some rows of: note.*\n.*headless\.db: .*Nothing could be salvaged/);
});

test('a repair that was interrupted between its two renames is finished', (t) => {
  const { db, file } = setUp(t);
  db.close();
  renameSync(file, replacementOf(file));
  repair(file, CHECKS);
  assert.equal(rowsIn(file), ROWS);
});

test('a write-ahead log that was damaged after a crash is named, and an intact one isn’t', (t) => {
  const { db, copy, said } = setUp(t);
  t.after(() => db.close());
  const crashed = (name: string) => copy(`${name}.db`, ['', '-wal', '-shm']);
  const intact = crashed('intact');
  repair(intact, CHECKS);
  assert.deepEqual([rowsIn(intact), said()], [ROWS, '']);
  for (const [name, damage] of Object.entries(DAMAGES)) {
    const file = crashed(name);
    damage(`${file}-wal`);
    repair(file, CHECKS);
    assert.match(said(), new RegExp(`${name}.db-wal: The last changes`));
  }
});
