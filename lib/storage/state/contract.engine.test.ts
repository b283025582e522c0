import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

import { contract, contractOfChanges, contractOfObjects, everything, message } from './testdata/contract.ts';
import { SqliteAudit } from './sqlite-audit.ts';
import { SqliteObjects } from './sqlite-objects.ts';
import { openStateWriter } from './sqlite.ts';
import { openStateReader } from '../testdata/state-reader.ts';

const folders: string[] = [];
after(() => Promise.all(folders.map((folder) => rm(folder, { recursive: true, force: true }))));
const freshFolder = async (): Promise<string> => {
  const folder = await mkdtemp(path.join(tmpdir(), 'quorate-state-'));
  folders.push(folder);
  return folder;
};

contractOfObjects('SQLite', async () => {
  const folder = await freshFolder();
  return { objects: new SqliteObjects(folder), audit: new SqliteAudit(folder) };
});

contract('SQLite', async () => {
  const folder = await freshFolder();
  return { writer: await openStateWriter(folder), reader: openStateReader(folder) };
});

contractOfChanges('SQLite', async () => {
  const folder = await freshFolder();
  return { writer: await openStateWriter(folder), reader: openStateReader(folder) };
});

void test('migrates a data folder of the first schema and keeps its data', async () => {
  const folder = await freshFolder();
  copyFileSync(path.join(import.meta.dirname, 'testdata/schema-1.db'), path.join(folder, 'state.db'));
  const writer = await openStateWriter(folder);
  const reader = openStateReader(folder);
  assert.equal((await reader.readEvents(everything, 10, null)).events[0]?.key, 'boot-1');
  await writer.commit({ outbox: [message('k', 1)], rules: [] });
  assert.equal((await reader.outbox('waiting', 10)).length, 1);
  await Promise.all([writer.close(), reader.close()]);
});

void test('keeps all acknowledged events after a kill -9', async () => {
  const folder = await freshFolder();
  const child = spawn(
    process.execPath,
    [
      '--input-type=module-typescript',
      '-e',
      `import { openStateWriter } from './sqlite.ts';
       const writer = await openStateWriter(${JSON.stringify(folder)});
       for (let seq = 0; ; seq += 1) {
         const [stored] = await writer.appendEvents([{ key: 'b-' + seq, at: seq, kind: 'node.up', severity: 'info', monitor: 'm', actor: null, cluster: null, node: 'n', title: { code: 'x', params: {} }, detail: {} }]);
         process.stdout.write(stored.id + '\\n');
       }`,
    ],
    { cwd: import.meta.dirname, stdio: ['ignore', 'pipe', 'inherit'] },
  );
  let output = '';
  for await (const chunk of child.stdout) {
    output += String(chunk);
    if (output.split('\n').length > 40) break;
  }
  child.kill('SIGKILL');
  if (child.exitCode === null && child.signalCode === null) await once(child, 'exit');
  const acknowledged = output.split('\n').slice(0, -1).length;
  assert.ok(acknowledged >= 40);
  const writer = await openStateWriter(folder);
  const reader = openStateReader(folder);
  const { events } = await reader.readEvents(everything, 100_000, null);
  assert.ok(events.length >= acknowledged, `${events.length} of ${acknowledged}`);
  await Promise.all([writer.close(), reader.close()]);
});
