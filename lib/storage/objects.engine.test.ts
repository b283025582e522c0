import assert from 'node:assert/strict';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

import { z } from 'zod';

import { Objects, openObjects } from './objects.ts';
import { SqliteObjects } from './state/sqlite-objects.ts';
import { DAMAGES } from './testdata/damage.ts';

const root = mkdtempSync(path.join(tmpdir(), 'objects-'));
after(() => rmSync(root, { recursive: true }));

/** The first letter of a word is its ID. */
const WORDS = { name: 'word', schema: z.string(), idOf: (word: string): string => word.charAt(0) };

const newFolder = () => {
  const folder = mkdtempSync(path.join(root, 'data-'));
  const disk = { isFull: false };
  const start = async () => {
    const objects = await openObjects(folder, () => assert.ok(!disk.isFull, 'no room'));
    const words = objects.collection(WORDS);
    objects.importFile('words.json', z.string().array(), (all) => words.put(...all));
    await objects.maintain();
    return { objects, words, put: objects.transaction((...all: string[]) => words.put(...all)) };
  };
  const stored = async (): Promise<readonly string[]> => (await start()).words.all();
  return { folder, disk, start, stored, file: path.join(folder, 'objects.db') };
};

test('a refused change never appears, and one that can’t wait is stored when the disk is back', async () => {
  const { disk, start, stored } = newFolder();
  const { objects, words, put } = await start();
  disk.isFull = true;
  objects.changeNow(() => words.put('login'));
  await assert.rejects(put('refused'), { code: 'unavailable' });
  assert.deepEqual(words.all(), ['login']);
  disk.isFull = false;
  await objects.flush();
  assert.deepEqual(await stored(), ['login']);
});

test('a use during a removal doesn’t bring the object back', async () => {
  const { folder, start, stored } = newFolder();
  await (await start()).put('token');
  const store = new SqliteObjects(folder);
  const objects: Objects = new Objects(folder, await store.load(), (edits) => {
    if (words.get('t') !== undefined) objects.changeNow(() => words.put('token, used'));
    return store.commit(edits);
  });
  const words = objects.collection(WORDS);
  await objects.change(() => words.remove('t'));
  await objects.flush();
  assert.deepEqual([words.all(), await stored()], [[], []]);
});

test('a former file is used on a full disk, kept, and imported once even if it wasn’t deleted', async () => {
  const { folder, disk, start, stored } = newFolder();
  const former = path.join(folder, 'words.json');
  writeFileSync(former, '["kept","revoked"]');
  disk.isFull = true;
  assert.deepEqual([await stored(), readdirSync(folder)], [['kept', 'revoked'], ['words.json']]);
  disk.isFull = false;
  const { objects, words } = await start();
  await objects.change(() => words.remove('r'));
  assert.deepEqual(readdirSync(folder), ['objects.db']);
  writeFileSync(former, '["kept","revoked"]');
  assert.deepEqual([await stored(), readdirSync(folder)], [['kept'], ['objects.db']]);
});

test('the copies that earlier releases kept of an imported file are deleted, unless its objects are lost', async () => {
  const { folder, stored } = newFolder();
  const copies = ['words.json.imported', 'words.json.imported-2'];
  for (const copy of copies) writeFileSync(path.join(folder, copy), '["secret"]');
  assert.deepEqual([await stored(), readdirSync(folder)], [[], copies]);
  writeFileSync(path.join(folder, 'words.json'), '["secret"]');
  assert.deepEqual([await stored(), readdirSync(folder)], [['secret'], ['objects.db']]);
});

test('a changed or invalid row costs only itself, and is reported', async (t) => {
  const logged = t.mock.method(console, 'error', () => undefined);
  const { folder, file, start, stored } = newFolder();
  await (await start()).put('first', 'viewer', 'last');
  const store = new SqliteObjects(folder);
  await store.load();
  await store.commit([{ kind: 'word', id: 'n', value: '7' }]);
  const damaged = readFileSync(file, 'latin1').replace('viewer', 'editor');
  writeFileSync(file, damaged, 'latin1');
  assert.deepEqual(await stored(), ['first', 'last']);
  assert.equal(readFileSync(`${file}.damaged`, 'latin1'), damaged);
  assert.match(logged.mock.calls.map((call) => call.arguments).join(), /rows of: word.*aren’t used: n/);
});

test('a file that is lost while it is in use is written again', async () => {
  for (const [name, damage] of Object.entries(DAMAGES)) {
    const { file, start, stored } = newFolder();
    const { put } = await start();
    await put('before');
    damage(file);
    await put('after');
    assert.deepEqual(await stored(), ['before', 'after'], name);
  }
});

test('a file that couldn’t be read is never overwritten', async () => {
  const { file, start, stored } = newFolder();
  await (await start()).put('kept');
  renameSync(file, `${file}.away`);
  mkdirSync(file);
  const { put } = await start();
  rmSync(file, { recursive: true });
  renameSync(`${file}.away`, file);
  await assert.rejects(put('new'), { code: 'unavailable' });
  assert.deepEqual(await stored(), ['kept']);
});

test('a removed secret leaves the disk', async () => {
  const { folder, file, start } = newFolder();
  const { objects, words, put } = await start();
  await put('hunter2', 'other');
  await objects.change(() => words.remove('h'));
  assert.deepEqual([readFileSync(file).includes('hunter2'), readdirSync(folder)], [false, ['objects.db']]);
});
