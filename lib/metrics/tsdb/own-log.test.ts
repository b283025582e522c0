import assert from 'node:assert/strict';
import { test } from 'node:test';

import { decodeChanges, encodeChanges } from './journal.ts';
import { OwnLog } from './own-log.ts';
import { SampleBuffer } from './sample-buffer.ts';
import { Segment } from './segment.ts';

/** More than two chunks. */
const COUNT = 40_000;
const SERIES = 7;

const addSamples = (add: OwnLog['push']): void => {
  for (let i = 0; i < COUNT; i += 1) add(i % SERIES, 1000 + i, i / 3, i % 5 === 0);
};

test('the samples of a series are found across chunks', () => {
  const log = new OwnLog();
  addSamples(log.push.bind(log));
  const entries: number[] = [];
  const samples = new SampleBuffer();
  log.copy(entries, log.find(3, 1010, 1000 + COUNT - 10, false, entries), null, samples);
  const numbers = Array.from({ length: COUNT }, (_, i) => i).filter(
    (i) => i % SERIES === 3 && i >= 10 && i <= COUNT - 10,
  );
  assert.deepEqual(
    [...samples.take()].map(({ at, value, stale }) => [at, stale || value]),
    numbers.map((i) => [1000 + i, i % 5 === 0 || i / 3]),
  );
  assert.equal(log.find(3, 0, 20_000, true, entries), 1);
  assert.equal(log.at(entries[0] ?? 0), 1000 + (numbers.findLast((i) => i <= 19_000) ?? 0));
});

test('the newest sample of a series stays when older ones follow it', () => {
  const log = new OwnLog();
  for (const at of [10, 30, 20]) log.push(1, at, 0, false);
  assert.deepEqual([log.at(log.newest(1)), log.isOrdered(1)], [30, false]);
  log.push(1, 40, 0, false);
  assert.equal(log.at(log.newest(1)), 40);
});

test('records that end within chunks are replayed, whether they fit into the shared memory or not', () => {
  for (const spare of [new ArrayBuffer(16), new ArrayBuffer(1 << 20)]) {
    const [written, replayed] = [new Segment(), new Segment()];
    addSamples(written.point.bind(written));
    for (let changes = written.take(9999); changes !== null; changes = written.take(9999))
      replayed.points(decodeChanges(encodeChanges(changes), spare).own);
    assert.deepEqual(replayed.own.slice(0, COUNT), written.own.slice(0, COUNT));
    assert.deepEqual([replayed.firstAt, replayed.lastAt], [1000, 999 + COUNT]);
    assert.equal(replayed.own.value(COUNT - 1), (COUNT - 1) / 3);
  }
});
