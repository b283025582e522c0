import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { runSync } from '#lib/model/task.ts';
import { removeDatabase } from '#lib/storage/sqlite/repair.ts';

import { encodePage } from '../tsdb/page.ts';
import { openSampleReader } from './reader.ts';
import { blockFilesIn } from './registering.ts';
import { sealedSamples } from './testdata/sealed-samples.ts';
import { openSampleWriter } from './writer.ts';

const HOUR = 3_600_000;
const HOURS = [0, 1, 2, 3, 24, 25, 26];

/** A folder before and after its blocks were merged into a day and two hours. */
const setUp = async (t: TestContext) => {
  const [parts = '', merged = ''] = [1, 2].map(() => mkdtempSync(path.join(tmpdir(), 'opening-')));
  t.after(() => [parts, merged].forEach((folder) => rmSync(folder, { recursive: true })));
  const logged = t.mock.method(console, 'error', () => undefined);
  const writer = openSampleWriter(parts);
  writer.journal({
    seq: 1,
    series: [{ ref: 5, clock: null, report: false, labels: { __name__: 'a' } }],
    data: Uint8Array.of(1),
  });
  for (const [i, value] of HOURS.entries()) {
    const at = value * HOUR;
    const pages = [encodePage([{ ref: 5, samples: [{ at, value, stale: false }] }])];
    await writer.seal({ throughSeq: i + 1, minMs: at, maxMs: at, samples: 1, pages, refs: [5] });
  }
  writer.close();
  cpSync(parts, merged, { recursive: true });
  const merging = openSampleWriter(merged);
  await merging.merge();
  merging.close();
  return { parts, merged, said: () => logged.mock.calls.map((call) => call.arguments[0]).join('\n') };
};

const afterStart = async (folder: string) => {
  const writer = openSampleWriter(folder);
  await writer.merge();
  const reader = openSampleReader(folder);
  const values = runSync(
    sealedSamples(reader, [5], { from: 0, to: 99 * HOUR, steps: null }, assert.fail),
  ).get(5)?.points.values;
  const { series, next, lastSeq } = reader.recover();
  reader.close();
  writer.close();
  return {
    values,
    names: [...series].flat().map(({ labels }) => labels.__name__),
    nextRef: next.ref,
    lastSeq,
    files: blockFilesIn(folder),
  };
};

test('without head.db, all blocks are read again with their labels', async (t) => {
  const { merged } = await setUp(t);
  const whole = await afterStart(merged);
  assert.deepEqual([whole.values, whole.names], [HOURS, ['a']]);
  removeDatabase(path.join(merged, 'head.db'));
  assert.deepEqual(await afterStart(merged), whole);
});

test('without any index, blocks are kept and no new series gets their samples; the earlier head.db brings the labels back', async (t) => {
  const { merged, said } = await setUp(t);
  const whole = await afterStart(merged);
  const [head, away] = [path.join(merged, 'head.db'), path.join(merged, 'away')];
  renameSync(head, away);
  removeDatabase(path.join(merged, 'index.db'));
  assert.deepEqual(await afterStart(merged), { ...whole, names: [] });
  assert.match(said(), /head\.db: It has lost the labels/);
  renameSync(away, head);
  assert.deepEqual(await afterStart(merged), whole);
});

test('a block file that is missing is named, and read again when it is back', async (t) => {
  const { merged, said } = await setUp(t);
  const whole = await afterStart(merged);
  const [block, away] = [path.join(merged, `blk-${24 * HOUR}-6.db`), path.join(merged, 'away')];
  renameSync(block, away);
  assert.deepEqual((await afterStart(merged)).values, [0, 1, 2, 3, 26]);
  assert.ok(said().includes(`${block}: It is missing`));
  renameSync(away, block);
  assert.deepEqual(await afterStart(merged), whole);
});

for (const [from, to] of [
  ['parts', 'merged'],
  ['merged', 'parts'],
] as const)
  test(`a crash that leaves the ${from} of a merge unlisted doubles nothing and is no damage`, async (t) => {
    const folders = await setUp(t);
    const whole = await afterStart(folders.merged);
    for (const name of blockFilesIn(folders[from]))
      cpSync(path.join(folders[from], name), path.join(folders[to], name));
    assert.deepEqual([await afterStart(folders[to]), folders.said()], [whole, '']);
  });
