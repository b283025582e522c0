import assert from 'node:assert/strict';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import { openStateWriter } from './sqlite.ts';
import { asEarlierRelease, eventAt, EVENTS, fill, LAST, mibOf, timesIn } from './testdata/long-log.ts';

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
