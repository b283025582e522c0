import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { test, type TestContext } from 'node:test';

import { NO_BUCKETS } from '#lib/model/series/histogram.ts';
import type { Histogram } from '#lib/model/series/histogram.ts';
import { runSync } from '#lib/model/task.ts';

import { compileMatchers } from '../tsdb/matcher.ts';
import { encodePage } from '../tsdb/page.ts';
import { RefSet } from '../tsdb/ref-set.ts';
import type { StoredSeries } from '../tsdb/series-index.ts';
import { openSampleReader } from './reader.ts';
import { sealedSamples } from './testdata/sealed-samples.ts';
import { openSampleWriter, type SealedBlock } from './writer.ts';

const DAY = 86_400_000;

const setUp = (t: TestContext) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'writer-'));
  let writer = openSampleWriter(folder);
  const reader = openSampleReader(folder);
  t.after(() => {
    reader.close();
    writer.close();
    rmSync(folder, { recursive: true });
  });
  return {
    folder,
    reader,
    writer: () => writer,
    restart: () => {
      writer.close();
      writer = openSampleWriter(folder);
    },
    /** The values of a series in all blocks. */
    values: (ref: number): number[] => {
      const warnings: string[] = [];
      const found = runSync(
        sealedSamples(reader, [ref], { from: 0, to: 100 * DAY, steps: null }, (text) => warnings.push(text)),
      );
      assert.deepEqual(warnings, []);
      return [...(found.get(ref)?.points.values ?? [])];
    },
    blocks: (): string[] => readdirSync(folder).filter((name) => /^blk-\d+\.db$/.test(name)),
  };
};

const series = (ref: number, name: string): StoredSeries => ({
  ref,
  clock: null,
  report: false,
  labels: { __name__: name },
});
const record = (seq: number, ...rows: readonly StoredSeries[]) => ({
  seq,
  series: rows,
  data: Uint8Array.of(seq),
});
const block = (throughSeq: number, at: number, ref: number, ...values: readonly number[]): SealedBlock => ({
  throughSeq,
  minMs: at,
  maxMs: at + values.length - 1,
  samples: values.length,
  pages: [encodePage([{ ref, samples: values.map((value, i) => ({ at: at + i, value, stale: false })) }])],
  refs: [ref],
});

test('a record or block that is sent again, or twice at once, is stored once', async (t) => {
  const { writer, reader, values } = setUp(t);
  for (const seq of [1, 1, 2, 2, 1]) writer().journal(record(seq, series(0, 'a')));
  assert.deepEqual(
    reader.recover().records.map(({ seq }) => seq),
    [1, 2],
  );
  const sealed = block(2, DAY, 0, 5, 6);
  await Promise.all([writer().seal(sealed), writer().seal(sealed)]);
  await writer().seal(sealed);
  assert.deepEqual(values(0), [5, 6]);
  assert.deepEqual(reader.recover().records, [], 'the block replaced its records');
  assert.equal(reader.recover().lastSeq, 2, 'the next record gets a new number');
});

test('a block that could not be written leaves nothing behind, and its records stay', async (t) => {
  const { writer, reader, values, folder } = setUp(t);
  writer().journal(record(1, series(0, 'a')));
  const good = block(1, DAY, 0, 5);
  const [page] = good.pages;
  assert.ok(page !== undefined);
  const unreadable = {
    ...page,
    get data(): Uint8Array {
      throw new Error('out of memory');
    },
  };
  await assert.rejects(writer().seal({ ...good, pages: [page, unreadable] }), /out of memory/);
  assert.deepEqual([values(0), reader.recover().records.length], [[], 1]);
  await writer().seal(good);
  assert.deepEqual([values(0), reader.recover().records.length], [[5], 0]);
  const file = new DatabaseSync(path.join(folder, `blk-${DAY}.db`), { readOnly: true });
  assert.equal(file.prepare('SELECT count(*) AS n FROM page').get()?.n, 1);
  file.close();
});

test('a record that can’t be stored leaves neither its series nor its samples', (t) => {
  const { writer, reader } = setUp(t);
  const broken = { ...record(1, series(0, 'a')), data: null as unknown as Uint8Array }; // as from a faulty thread
  assert.throws(() => writer().journal(broken));
  assert.deepEqual([...reader.recover().series].flat(), []);
  writer().journal(record(1, series(0, 'b')));
  assert.deepEqual(
    [...reader.recover().series].flat().map(({ labels }) => labels.__name__),
    ['b'],
  );
});

test('a block with many pages is stored as a whole, while records go on', async (t) => {
  const { writer, reader, folder } = setUp(t);
  const refs = Array.from({ length: 150 }, (_, ref) => ref);
  const pages = refs.map((ref) => encodePage([{ ref, samples: [{ at: DAY, value: ref, stale: false }] }]));
  writer().journal(record(1));
  const sealing = writer().seal({ throughSeq: 1, minMs: DAY, maxMs: DAY, samples: 150, pages, refs });
  writer().journal(record(2));
  await sealing;
  const warnings: string[] = [];
  const found = runSync(
    sealedSamples(reader, refs, { from: 0, to: 2 * DAY, steps: null }, (text) => warnings.push(text)),
  );
  assert.deepEqual(
    [...found.values()].flatMap(({ points }) => points.values),
    refs,
  );
  assert.deepEqual(warnings, []);
  assert.deepEqual(
    reader.recover().records.map(({ seq }) => seq),
    [2],
    folder,
  );
});

test('reading more samples than a query may hold ends with Prometheus’s error', async (t) => {
  const { writer, reader } = setUp(t);
  writer().journal(record(1, series(0, 'a')));
  await writer().seal(block(1, DAY, 0, 1, 2, 3));
  const span = { from: 0, to: 2 * DAY, steps: null };
  const read = (most: number) => runSync(sealedSamples(reader, [0], span, assert.fail, most));
  assert.deepEqual(read(3).get(0)?.points.values, [1, 2, 3]);
  assert.throws(() => read(2), {
    name: 'PromqlEvalError',
    message: 'query processing would load too many samples into memory in query execution',
  });
});

test('finds ended series by name and time, however many ended at once', (t) => {
  const { writer, reader } = setUp(t);
  const refs = Array.from({ length: 1000 }, (_, ref) => ref);
  writer().journal(record(1, ...refs.map((ref) => series(ref, ref % 2 === 0 ? 'even' : 'odd'))));
  writer().end(refs.slice(0, 450), 10);
  writer().end(refs.slice(450, 900), 20);
  const ended = (from: number, name?: string): number[] => {
    const matchers = name === undefined ? [] : [{ name: '__name__', op: '=', value: name } as const];
    return [...reader.ended(from, compileMatchers(matchers))]
      .flat()
      .map((info) => info.ref)
      .sort((a, b) => a - b);
  };
  assert.deepEqual(ended(0), refs.slice(0, 900));
  assert.deepEqual(ended(10), refs.slice(0, 900));
  assert.deepEqual(ended(11), refs.slice(450, 900));
  assert.deepEqual(
    ended(11, 'odd'),
    refs.slice(450, 900).filter((ref) => ref % 2 === 1),
  );
  assert.deepEqual([ended(21), ended(0, 'none')], [[], []]);
});

test('pages that a crash left in a file before they were registered are replaced', async (t) => {
  const { writer, restart, values, folder } = setUp(t);
  writer().journal(record(1, series(0, 'a'), series(1, 'b')));
  await writer().seal(block(1, DAY, 0, 5));
  writer().journal(record(2));
  await writer().seal(block(2, DAY + 1000, 1, 7));
  const head = new DatabaseSync(path.join(folder, 'head.db'));
  head.exec('DELETE FROM block WHERE id = 2'); // as if the process had ended between the two commits
  head.exec('INSERT INTO wal (seq) VALUES (2)');
  head.close();
  restart();
  assert.deepEqual([values(0), values(1)], [[5], []]);
  await writer().seal(block(2, DAY + 1000, 1, 8));
  assert.deepEqual([values(0), values(1)], [[5], [8]]);
});

test('removes deleted samples from blocks, and remembers only what is still in memory', async (t) => {
  const { writer, reader, values } = setUp(t);
  writer().journal(record(1, series(0, 'a'), series(1, 'b')));
  await writer().seal(block(1, DAY, 0, 1, 2, 3));
  await writer().seal(block(2, DAY, 1, 4, 5));
  const tombOf = (value: string, from: number, to: number) => ({
    matchers: [{ name: '__name__', op: '=' as const, value }],
    from,
    to,
  });
  const [part, all] = [tombOf('a', DAY + 1, DAY + 1), tombOf('b', 0, 9 * DAY)];
  writer().bury(part, DAY);
  writer().bury(all, DAY);
  assert.deepEqual(
    [values(0), values(1)],
    [
      [1, 2, 3],
      [4, 5],
    ],
  );
  const cleaning = writer().clean(5 * DAY);
  await Promise.all([cleaning, writer().seal(block(3, DAY + 100, 0, 7))]);
  assert.deepEqual([values(0), values(1)], [[1, 3, 7], []]);
  assert.deepEqual(
    reader.tombs().map(({ to }) => to),
    [9 * DAY],
  );
  const held = new RefSet();
  runSync(reader.mark(0, 10 * DAY, held));
  assert.deepEqual([held.has(0), held.has(1)], [true, false]);
});

test('histograms stay what they are when other samples of their page are deleted', async (t) => {
  const { writer, reader } = setUp(t);
  writer().journal(record(1, series(0, 'deleted'), series(1, 'latency')));
  const latency: Histogram = {
    schema: 0,
    count: 3,
    sum: 4.5,
    zeroThreshold: 0,
    zeroCount: 1,
    positive: { indexes: [1], counts: [2] },
    negative: NO_BUCKETS,
    bounds: null,
    isGauge: false,
  };
  const pages = [
    encodePage([
      { ref: 0, samples: [{ at: DAY, value: 1, stale: false }] },
      { ref: 1, samples: [{ at: DAY, value: Number.NaN, stale: false, histogram: latency }] },
    ]),
  ];
  await writer().seal({ throughSeq: 1, minMs: DAY, maxMs: DAY, samples: 2, pages, refs: [0, 1] });
  writer().bury({ matchers: [{ name: '__name__', op: '=', value: 'deleted' }], from: 0, to: 2 * DAY }, DAY);
  await writer().clean(5 * DAY);
  const found = runSync(sealedSamples(reader, [0, 1], { from: 0, to: 2 * DAY, steps: null }, assert.fail));
  assert.deepEqual([found.get(0)?.length ?? 0, found.get(1)?.points.at(0)?.histogram], [0, latency]);
});

test('deletes the oldest files while all take more space than allowed, but never the newest', async (t) => {
  const { writer, blocks } = setUp(t);
  writer().journal(record(1, series(0, 'a')));
  for (const day of [1, 2, 3]) await writer().seal(block(day, day * DAY, 0, day));
  writer().retain([0], 10_000_000);
  assert.equal(blocks().length, 3);
  writer().retain([0], 1);
  assert.deepEqual(blocks(), [`blk-${3 * DAY}.db`]);
});

test('deletes old files with the series that only they contained, but never a file that is being written', async (t) => {
  const { writer, reader, blocks, folder } = setUp(t);
  writer().journal(record(1, series(0, 'old'), series(1, 'both'), series(2, 'new')));
  await writer().seal(block(1, DAY, 0, 1));
  await writer().seal(block(2, DAY + 5000, 1, 1));
  await writer().seal(block(3, 5 * DAY, 1, 2));
  writer().end([0], DAY);
  writer().end([1], 5 * DAY);
  const ended = (): (string | undefined)[] =>
    [...reader.ended(0, compileMatchers([]))].flat().map((info) => info.labels.__name__);
  assert.deepEqual(ended(), ['old', 'both']);
  const writing = writer().seal(block(4, DAY + 9000, 2, 3));
  writer().retain([3 * DAY]);
  await writing;
  assert.deepEqual(blocks().length, 2, 'the file of the first day was in use');
  writer().retain([3 * DAY]);
  assert.deepEqual(blocks(), [`blk-${5 * DAY}.db`]);
  assert.ok(!existsSync(path.join(folder, `blk-${DAY}.db-wal`)));
  assert.deepEqual(ended(), ['both']);
  assert.deepEqual(
    [...reader.recover().series].flat().map(({ labels }) => labels.__name__),
    ['new'],
    'a series that has not ended stays, even without samples',
  );
});
