import assert from 'node:assert/strict';
import { readdirSync, statfsSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';

import { mountSmallDisk } from '../../../bench/harness/small-disk.ts';
import { openStateWriter } from './sqlite.ts';
import { asEarlierRelease, EVENTS, fill, LAST, MIB, timesIn } from './testdata/long-log.ts';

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
