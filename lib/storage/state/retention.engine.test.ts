import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { mkdtempDisposableSync, readdirSync, statfsSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { test } from 'node:test';

import { emptyProjection, projectionToJson } from '#lib/events/projection.ts';
import type { NewEvent } from '#lib/model/event.ts';

import { mountSmallDisk } from '../../../bench/harness/small-disk.ts';
import { withDatabase } from '../sqlite/reading.ts';
import { openStateReader } from '../testdata/state-reader.ts';
import { openStateWriter } from './sqlite.ts';

const MIB = 2 ** 20;
const EVENTS = 10_000;

const eventAt = (at: number): NewEvent => ({
  ...{ key: randomUUID(), at, kind: 'node.up', severity: 'info', monitor: 'm', actor: null, cluster: null },
  ...{ node: `n${at}`, title: { code: 'x', params: {} }, detail: { text: 'x'.repeat(1000) } },
});

const fill = async (folder: string): Promise<void> => {
  const writer = await openStateWriter(folder);
  for (let at = 500; at <= EVENTS; at += 500) {
    const stored = await writer.appendEvents(Array.from({ length: 500 }, (_, i) => eventAt(at - 499 + i)));
    await writer.putCheckpoint({
      eventId: stored.at(-1)?.id ?? '',
      at,
      projection: projectionToJson(emptyProjection),
    });
  }
  await writer.close();
};

const asEarlierRelease = (folder: string, statements = ''): void =>
  withDatabase(new DatabaseSync(path.join(folder, 'state.db')), (db) =>
    db.exec(`PRAGMA auto_vacuum=none; VACUUM; ${statements}`),
  );

const mibOf = (folder: string): number => statSync(path.join(folder, 'state.db')).size / MIB;

const timesIn = async (folder: string): Promise<number[]> => {
  const reader = openStateReader(folder);
  const events = await reader.eventsAfter('0', EVENTS);
  await reader.close();
  return events.map(({ at }) => at);
};
const LAST = Array.from({ length: 500 }, (_, i) => EVENTS - 499 + i);

for (const isEarlier of [false, true])
  test(`retention shrinks the file${isEarlier ? ' of an earlier release' : ''}`, async () => {
    using folder = mkdtempDisposableSync(path.join(tmpdir(), 'retention-'));
    await fill(folder.path);
    if (isEarlier) asEarlierRelease(folder.path);
    const writer = await openStateWriter(folder.path);
    assert.ok(mibOf(folder.path) > 10);
    await writer.retain(EVENTS - 500);
    assert.ok(mibOf(folder.path) < 2, `${mibOf(folder.path)} MiB`);
    assert.deepEqual(await timesIn(folder.path), LAST);
    await writer.close();
  });

test('a start frees the space that an earlier release has left unused', async () => {
  using folder = mkdtempDisposableSync(path.join(tmpdir(), 'retention-'));
  await fill(folder.path);
  asEarlierRelease(folder.path, `DELETE FROM event WHERE at <= ${EVENTS - 500}`);
  await (await openStateWriter(folder.path)).close();
  assert.ok(mibOf(folder.path) < 2);
  assert.deepEqual(await timesIn(folder.path), LAST);
});

test('other changes are stored while retention deletes', async () => {
  using folder = mkdtempDisposableSync(path.join(tmpdir(), 'retention-'));
  await fill(folder.path);
  const writer = await openStateWriter(folder.path);
  const deleting = writer.retain(EVENTS - 500);
  await new Promise(setImmediate);
  await writer.appendEvents([eventAt(EVENTS + 1)]);
  assert.ok((await timesIn(folder.path)).length > EVENTS / 2);
  await deleting;
  assert.deepEqual(await timesIn(folder.path), [...LAST, EVENTS + 1]);
  await writer.close();
});

for (const isEarlier of [false, true])
  test(`retention frees a disk with 2 MiB left${isEarlier ? ', in the file of an earlier release' : ''}`, async (t) => {
    const disk = mountSmallDisk();
    if (disk === null) return t.skip('no file system can be mounted');
    t.after(() => disk.remove());
    const freeMib = (): number => (statfsSync(disk.folder).bavail * statfsSync(disk.folder).bsize) / MIB;
    await fill(disk.folder);
    if (isEarlier) asEarlierRelease(disk.folder);
    const writer = await openStateWriter(disk.folder);
    writeFileSync(path.join(disk.folder, 'other'), Buffer.alloc((freeMib() - 2) * MIB));
    await writer.retain(EVENTS - 500);
    assert.ok(freeMib() > 10, `${freeMib()} MiB beside ${readdirSync(disk.folder).join()}`);
    assert.deepEqual(await timesIn(disk.folder), LAST);
    await writer.close();
  });
