import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import fs, {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { after, test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';

import { create, WriteEntry } from 'tar';

import { LogStore } from '#lib/logs/service/store.ts';
import { openSampleWriter } from '#lib/metrics/storage/writer.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { takeSnapshot } from '#lib/storage/snapshot.ts';
import { openStateWriter } from '#lib/storage/state/sqlite.ts';

import { finishRestore, SCRATCH } from './replace.ts';
import { backupOf } from './send.ts';
import { stageRestore } from './stage.ts';

const root = mkdtempSync(path.join(tmpdir(), 'quorate-restore-'));
after(() => rmSync(root, { recursive: true, force: true }));

const dataFolder = async (files: Readonly<Record<string, string>>): Promise<string> => {
  const folder = mkdtempSync(path.join(root, 'data-'));
  await (await openStateWriter(folder)).close();
  openSampleWriter(folder).close();
  mkdirSync(path.join(folder, 'logs'));
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text);
  return folder;
};
const execute = (file: string, sql: string): void => {
  using db = new DatabaseSync(file);
  db.exec(sql);
};
const backup = async (folder: string): Promise<Buffer> =>
  Buffer.from(await new Response(await backupOf(folder, await takeSnapshot(folder, false))).arrayBuffer());
const stage = async (folder: string, archive: Uint8Array): Promise<void> => {
  await writeFile(path.join(root, 'backup.tar'), archive);
  await stageRestore(folder, path.join(root, 'backup.tar'));
};
const sha256 = (content: Uint8Array): string => createHash('sha256').update(content).digest('hex');
/** The checksum of each file, besides those of replaced data. */
const contentOf = (folder: string): Record<string, string> =>
  Object.fromEntries(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => !entry.isDirectory())
      .map((entry) => path.join(entry.parentPath, entry.name))
      .map((file) => [path.relative(folder, file), sha256(readFileSync(file))] as const)
      .filter(([name]) => !name.startsWith('replaced-')),
  );
const tar = async (...entries: WriteEntry[]): Promise<Uint8Array> =>
  new Uint8Array(await new Response(create({}, entries)).arrayBuffer());
const first = (format = '1\n'): WriteEntry => new WriteEntry({ path: 'QUORATE_BACKUP' }, format);
const withEntry = (entry: ConstructorParameters<typeof WriteEntry>[0]) =>
  tar(first(), new WriteEntry(entry, ''));
/** With correct checksums. */
const withFiles = (files: Readonly<Record<string, Uint8Array>>): Promise<Uint8Array> =>
  tar(
    first(),
    ...Object.entries(files).map(([name, content]) => new WriteEntry({ path: name }, content)),
    new WriteEntry(
      { path: 'SHA256SUMS' },
      Object.entries(files)
        .map(([name, content]) => `${sha256(content)}  ${name}\n`)
        .join(''),
    ),
  );
const withChange = async (name: string, sql: string): Promise<Uint8Array> => {
  const folder = await dataFolder({});
  execute(path.join(folder, name), sql);
  return withFiles(
    Object.fromEntries(['state.db', 'head.db'].map((each) => [each, readFileSync(path.join(folder, each))])),
  );
};

const source = await dataFolder({ 'dashboards.json': '"new dashboards"', 'logs/2.segment': 'new' });
const samples = openSampleWriter(source);
await samples.seal({ throughSeq: 1, minMs: 0, maxMs: 1, samples: 0, pages: [], refs: [] });
const good = await backup(source);
samples.close();

test('a file that is no intact backup is refused with its reason, and changes nothing', async () => {
  const folder = await dataFolder({ 'accounts.json': 'old' });
  const before = contentOf(folder);
  const changed = Buffer.from(good);
  changed.write('N', changed.indexOf('new dashboards'));
  const block = `INSERT INTO block (id, file, level, tier, min_ms, max_ms, samples, bytes, state)
    VALUES (1, '../../state.db', 0, 0, 0, 1, 1, 1, 1)`;
  const cases: readonly (readonly [Uint8Array, RegExp])[] = [
    [Buffer.alloc(0), /wasn’t made by "quorate backup"/],
    [Buffer.from('some text\n'.repeat(200)), /wasn’t made by/],
    [await tar(new WriteEntry({ path: 'state.db' }, 'x')), /wasn’t made by/],
    [await tar(first('2\n')), /newer version/],
    [good.subarray(0, 513), /incomplete/],
    [good.subarray(0, good.length / 2), /incomplete/],
    [good.subarray(0, good.lastIndexOf('SHA256SUMS')), /incomplete/],
    [changed, /checksums don’t match/],
    [await withEntry({ path: '../../accounts.json' }), /doesn’t belong/],
    [await withEntry({ path: 'logs/../../../accounts.json' }), /doesn’t belong/],
    [await withEntry({ path: path.join(folder, 'accounts.json') }), /doesn’t belong/],
    [await withEntry({ path: 'quorate.yml' }), /doesn’t belong/],
    [
      await withEntry({ path: 'accounts.json', type: 'SymbolicLink', linkpath: '/etc/passwd' }),
      /doesn’t belong/,
    ],
    [
      await withEntry({ path: 'accounts.json', type: 'Link', linkpath: '../../accounts.json' }),
      /doesn’t belong/,
    ],
    [await withFiles({}), /has no state\.db/],
    [await withFiles({ 'state.db': good, 'head.db': good }), /not a database/],
    [await withChange('state.db', 'UPDATE schema_version SET version = 1000'), /newer Quorate/],
    [await withChange('head.db', block), /samples that it doesn’t contain/],
  ];
  for (const [archive, message] of cases) {
    await assert.rejects(stage(folder, archive), { code: 'bad-request', message });
    assert.deepEqual(readdirSync(path.join(folder, SCRATCH)), []);
    assert.equal(finishRestore(folder), null);
    assert.deepEqual(contentOf(folder), before);
  }
});

test('a restore that is interrupted at any step is finished by the next start', async (t) => {
  const old = { 'accounts.json': 'old', 'logs/1.segment': 'old', 'state.db-wal': 'old' };
  const staged = await dataFolder(old);
  const before = contentOf(staged);
  await stage(staged, good);
  const restored = contentOf(path.join(staged, 'restore.staged'));
  assert.deepEqual(Object.keys(restored).toSorted(), [
    'blk-0.db',
    'dashboards.json',
    'folder.json',
    'head.db',
    'logs/2.segment',
    'restore.recent',
    'state.db',
  ]);
  const { renameSync } = fs;
  let left = Infinity;
  t.mock.method(fs, 'renameSync', (from: string, to: string) => {
    if ((left -= 1) < 0) throw new Error('killed');
    renameSync(from, to);
  });
  syncBuiltinESMExports();
  t.after(() => {
    t.mock.restoreAll();
    syncBuiltinESMExports();
  });
  // Five old entries, six new ones, and the folders of both.
  for (let steps = 0; steps < 13; steps += 1) {
    const folder = path.join(root, `killed-${steps}`);
    cpSync(staged, folder, { recursive: true });
    left = steps;
    assert.throws(() => finishRestore(folder), /killed/);
    left = Infinity;
    const aside = finishRestore(folder) ?? assert.fail();
    assert.deepEqual([contentOf(folder), contentOf(aside)], [restored, before], `after ${steps} steps`);
  }
});

test(
  'a database that is written all the time is copied as it was at one moment',
  { timeout: 20_000 },
  async (t) => {
    const folder = await dataFolder({});
    using db = new DatabaseSync(path.join(folder, 'state.db'));
    db.exec('PRAGMA synchronous=off; CREATE TABLE pad (x); INSERT INTO pad VALUES (zeroblob(8000000))');
    const done = new AbortController();
    const copying = takeSnapshot(folder, false).finally(() => done.abort());
    let writes = 0;
    for (; !done.signal.aborted && !t.signal.aborted; writes += 1) {
      db.exec('INSERT INTO pad VALUES (1)');
      await nextTurn();
    }
    using copy = new DatabaseSync(path.join(folder, 'snapshots', await copying, 'state.db'));
    assert.equal(copy.prepare('PRAGMA integrity_check').get()?.integrity_check, 'ok');
    assert.ok(Number(copy.prepare('SELECT count(*) AS n FROM pad').get()?.n) < writes);
  },
);

test('copies have every acknowledged log line once, while journals become segments', async () => {
  const folder = await dataFolder({});
  const open = async (data: string, headBytes: number): Promise<LogStore> => {
    const limits = () => ({ retentionMs: 3_600_000, maxBytes: 1e9 });
    const store = new LogStore({ folder: path.join(data, 'logs'), clock: systemClock, limits, headBytes });
    await store.open();
    return store;
  };
  const store = await open(folder, 1);
  const done = new AbortController();
  let acknowledged = 0;
  const writing = (async () => {
    while (!done.signal.aborted) {
      const entries = [{ us: Date.now() * 1000, ns: 0, line: 'x', metadata: {} }];
      await store.append([{ labels: { job: 'x' }, entries }]);
      acknowledged += 1;
      await store.flushed();
    }
  })();
  try {
    for (let i = 0; i < 5; i += 1) {
      const least = acknowledged;
      const name = await takeSnapshot(folder, false);
      const most = acknowledged + 1;
      const copy = await open(path.join(folder, 'snapshots', name), 1e9);
      await copy.close();
      // Each line fills a segment.
      const lines = copy.segments.length + copy.heads.reduce((sum, head) => sum + head.count, 0);
      assert.ok(lines >= least && lines <= most, `${lines} lines, not ${least} to ${most}`);
    }
  } finally {
    done.abort();
    await writing;
    await store.close();
  }
});

test('a backup that nobody reads any more leaves nothing behind', async () => {
  const folder = await dataFolder({});
  await assert.rejects(backupOf(folder, await takeSnapshot(folder, false), AbortSignal.abort()));
  const reader = (await backupOf(folder, await takeSnapshot(folder, false))).getReader();
  await reader.read();
  await reader.cancel();
  assert.deepEqual(readdirSync(path.join(folder, SCRATCH)), []);
});
