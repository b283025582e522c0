import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { gunzipSync } from 'node:zlib';

import { extract } from 'tar';

import { NO_POSTGRES, PASSWORD, startPostgres } from '#bench/harness/postgres.ts';
import { maskedText } from '#lib/config/masked-text.ts';
import { createBackups } from '#lib/data-folder/backup/backups.ts';
import { assertStateNotLeftBehind } from '#lib/data-folder/first-copy.ts';
import { startEngine } from '#lib/engine/boot.ts';
import { eventually, send } from '#lib/engine/testdata/quorate.ts';
import { ROOT } from '#lib/runtime/installation.ts';
import { readConfig } from '#lib/settings/config-manager.ts';

import { assertOpensWhole } from './opens-whole.ts';
import { createClient, RECORDINGS, startScene } from './scene.ts';
import type { Stored } from './scene.ts';

const QUORATE = path.join(ROOT, 'bin/quorate.ts');

for (const name of globSync('*/postgres/{data.tar,backup}.gz', { cwd: RECORDINGS }))
  test(`${name} opens whole`, { skip: NO_POSTGRES }, async (t) => {
    const file = path.join(RECORDINGS, name);
    const server = await startPostgres();
    t.after(() => server.remove());
    const { url } = await server.createDatabase();
    // A backup has the state itself.
    if (name.endsWith('.tar.gz'))
      server.load(url, gunzipSync(readFileSync(path.join(file, '../database.sql.gz'))));
    await assertOpensWhole(t, file, url);
  });

test(
  'a release’s data is whole after copies to PostgreSQL and back, a backup and a restore',
  { skip: NO_POSTGRES },
  async () => {
    await using cleanup = new AsyncDisposableStack();
    const work = cleanup.adopt(await mkdtemp(path.join(tmpdir(), 'quorate-copy-')), (made) =>
      rm(made, { recursive: true, maxRetries: 5 }),
    );
    const server = cleanup.adopt(await startPostgres(), (started) => started.remove());
    const scene = cleanup.adopt(await startScene(), (started) => started.stop());
    const { url, settings } = await server.createDatabase();
    const [folder, file, backup] = [`${work}/data`, `${work}/quorate.yml`, `${work}/backup`];
    await mkdir(folder);
    await extract({ file: `${RECORDINGS}/30c0c0b4/data.tar.gz`, cwd: folder });
    const text = `${scene.config}self: { name: monitor, canary: [] }
storage: { retention: { time: 100y }, traces: { time: 100y }, logs: { time: 100y }, postgres: { url: '${url.replace('@', '@127.0.0.1:1,')}' } }`;
    await writeFile(file, text);
    assert.ok(!maskedText(text).includes(PASSWORD));
    const run = (...args: string[]) =>
      promisify(execFile)(process.execPath, [QUORATE, ...args, '--config', file, '--data', folder]);

    await assert.rejects(assertStateNotLeftBehind(folder, settings), /copy-state/);
    await run('copy-state', '--to=postgres');
    await run('copy-state', '--to=folder');
    await assert.rejects(run('copy-state', '--to=postgres'), /isn’t empty/);
    await run('backup', backup);
    await server.query('truncate quorate.event, quorate.object', settings.database);
    const backups = createBackups(folder, assert.fail, assert.fail, settings);
    const archive = readFileSync(backup);
    await backups.upload(0, archive);
    await backups.stage(archive.length, { actor: 'local', by: 'local' });

    const config = await readConfig(file);
    assert.ok(config.ok);
    await cleanup.adopt(await startEngine(folder, file, config), (engine) => engine.stop()).started;
    const client = createClient((line, body) => send(line, { body }));
    await eventually('it is ready', () => client.text('GET /-/ready'));
    const stored = JSON.parse(readFileSync(`${RECORDINGS}/30c0c0b4/stored.json`, 'utf8')) as Stored; // by record.ts
    for (const [address, response] of Object.entries(stored.responses))
      await eventually(address, async () => {
        assert.partialDeepStrictEqual(await client.json(`GET ${address}`), response);
        return true;
      });
    assert.doesNotMatch(await client.text('GET /api/status'), new RegExp(`${PASSWORD}|"damage"`));
  },
);
