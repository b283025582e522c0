import assert from 'node:assert/strict';
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import { Head } from '../head.ts';
import { encodeRecord } from '../record.ts';
import { eraseStreams } from './erase.ts';
import { writeSegment } from './segment.ts';

test('a segment without its erased streams is the one that never had them', async (t) => {
  const folder = await mkdtemp(path.join(tmpdir(), 'lines-'));
  t.after(() => rm(folder, { recursive: true }));
  const fileOf = (number: number): string => path.join(folder, `${number}.segment`);
  const entries = [1, 2, 3].map((i) => ({
    us: i * 1000,
    ns: i,
    line: `订单 ${i} took ${i}ms`,
    metadata: { severity_text: 'WARN' },
  }));
  for (const [number, apps] of [['a', 'erased', 'b'], ['a', 'b'], ['erased']].entries()) {
    const head = new Head();
    head.add(encodeRecord(apps.map((app) => ({ labels: { app }, entries }))));
    await writeSegment(fileOf(number), head);
  }
  await eraseStreams(folder, ({ app }) => app === 'erased');
  assert.deepEqual(await readdir(folder), ['0.segment', '1.segment']);
  assert.deepEqual(await readFile(fileOf(0)), await readFile(fileOf(1)));
});
