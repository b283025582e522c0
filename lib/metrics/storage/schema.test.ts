import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { test } from 'node:test';

import { runSync } from '#lib/model/task.ts';

import { createSamples } from '../service/samples.ts';
import { openSampleWriter } from './writer.ts';

const MINUTE = 60_000;

test('the samples and series of a data folder with the first schema are still there', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'schema-1-'));
  for (const [file, sql] of [
    ['head.db', 'schema-1-head.sql'],
    ['blk-0.db', 'schema-1-block.sql'],
  ] as const) {
    const db = new DatabaseSync(path.join(folder, file));
    db.exec(readFileSync(path.join(import.meta.dirname, 'testdata', sql), 'utf8'));
    db.close();
  }
  for (const start of ['first', 'second']) {
    const writer = openSampleWriter(folder);
    const samples = createSamples(() => 0);
    assert.equal(runSync(samples.open(folder)), 0, start);
    const read = (name: string): string =>
      runSync(samples.select(name, () => true, 0, 200 * MINUTE))
        .map(({ labels, samples: found }) => {
          const values = found.map(
            ({ at, value, stale, histogram }) =>
              `${at / MINUTE}:${stale ? 'end' : Object.is(value, -0) ? '-0' : (histogram?.count ?? value)}`,
          );
          return [...(labels.job === undefined ? [] : [labels.job]), ...values].join(' ');
        })
        .join(', ');
    assert.equal(read('a'), '1:1 2:2 100:3 132:4.25 133:5');
    assert.equal(read('b'), '1:0.5 2:end 132:7 133:7');
    assert.equal(read('gone'), 'é" 1:7');
    assert.equal(read('h'), 'é" 1:4 2:5 100:9 132:10');
    assert.equal(read('own'), 'é" 132:-0');
    const labels = { __name__: 'new' };
    samples.appender().append({ at: 140 * MINUTE, values: [{ labels, value: 1 }], stale: [] });
    await samples.commit({
      journal: async (record) => writer.journal(record),
      seal: (block) => writer.seal(block),
      end: async (refs, at) => writer.end(refs, at),
    });
    assert.equal(read('new'), '140:1');
    samples.close();
    writer.close();
  }
  rmSync(folder, { recursive: true });
});
