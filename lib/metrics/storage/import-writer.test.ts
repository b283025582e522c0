import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import { runSync } from '#lib/model/task.ts';
import { DAY_MS } from '#lib/model/time.ts';

import { encodePage } from '../tsdb/page.ts';
import { openSampleReader } from './reader.ts';
import { sealedSamples } from './testdata/sealed-samples.ts';
import { openSampleWriter } from './writer.ts';

const NOW = 9 * DAY_MS;
const blockOf = (ref: number, at: number) => ({
  ...{ number: ref + 1, minMs: at, maxMs: at, samples: 1, refs: [ref] },
  series: [{ ref, clock: null, report: false, labels: { __name__: `m${ref}` } }],
  pages: [encodePage([{ ref, samples: [{ at, value: 1, stale: false }] }])],
});

test('imported blocks are merged, thinned, limited and recovered beside sealed ones', async (t) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'imported-'));
  let writer = openSampleWriter(folder);
  t.after(() => {
    writer.close();
    rmSync(folder, { recursive: true });
  });
  const assertWhole = (): void => {
    const reader = openSampleReader(folder);
    const found = runSync(
      sealedSamples(reader, [0, 2, 4, 6], { from: 0, to: NOW, steps: null }, () => undefined),
    );
    const { next, lastSeq } = reader.recover();
    reader.close();
    assert.deepEqual(
      Array.from(found.values(), ({ length }) => length),
      [2, 1, 1, 1],
    );
    assert.deepEqual([next.ref, lastSeq], [8, 2]);
  };
  await writer.addImported(blockOf(2, DAY_MS), null, NOW); // abandoned, and merged with the sealed block of its day
  await writer.seal({ ...blockOf(0, DAY_MS), throughSeq: 1 });
  await writer.seal({ ...blockOf(0, NOW), throughSeq: 2 });
  await writer.merge();
  writer.retain([NOW, 0, 0]);
  for (const ref of [4, 6, 6]) await writer.addImported(blockOf(ref, DAY_MS), null, NOW);
  assertWhole();
  await writer.mergeImported(DAY_MS, null, NOW);
  await assert.rejects(writer.addImported(blockOf(8, 0), 1000, NOW), /raise storage\.retention\.size/);
  writer.close();
  rmSync(path.join(folder, 'head.db'));
  writer = openSampleWriter(folder);
  assertWhole();
  writer.retain([NOW, 0, 0]);
  assertWhole();
});
