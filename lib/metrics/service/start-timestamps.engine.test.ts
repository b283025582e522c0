import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { enableFeatures } from '#lib/model/series/features.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import { runSync } from '#lib/model/task.ts';

import {
  bodyOf,
  CLASSIC,
  COUNTER,
  double,
  family,
  HISTOGRAM,
  inside,
  PROTOBUF_TYPE,
  SUMMARY,
  uint,
} from '../exposition/testdata/families.ts';
import { createTargetIngest } from '../scrape/target.ts';
import { openSampleWriter } from '../storage/writer.ts';
import type { Disk } from './journal-writer.ts';
import { createSamples } from './samples.ts';
import { scrapeTarget } from './testdata/scrape-target.ts';

const OPENMETRICS = 'application/openmetrics-text; version=1.0.0';
const ZEROS = 'created-timestamp-zero-ingestion';
const HOUR = 3600;

const counter = (value: number, created: number | null): string =>
  `# TYPE c counter\nc_total ${value}\n${created === null ? '' : `c_created ${created}\n`}# EOF\n`;

/** A store on disk with one target and one sender. All times are in seconds. */
const setUp = (t: TestContext, features: readonly string[], maxSeries = 1000) => {
  enableFeatures(features);
  const folder = mkdtempSync(path.join(tmpdir(), 'starts-'));
  const writer = openSampleWriter(folder);
  const disk: Disk = {
    journal: async (record) => writer.journal(record),
    seal: (block) => writer.seal(block),
    end: async (refs, at) => writer.end(refs, at),
  };
  let now = 0;
  const open = () => {
    const samples = createSamples(
      () => now,
      () => maxSeries,
    );
    runSync(samples.open(folder));
    const target = createTargetIngest(scrapeTarget, samples.scrapeAppender());
    return { samples, target, sender: samples.appender() };
  };
  let running = open();
  t.after(() => {
    enableFeatures([]);
    running.samples.close();
    writer.close();
    rmSync(folder, { recursive: true });
  });
  return {
    writer,
    selection: () => running.samples.selection,
    /** @param body null: the target is down */
    scrape: (at: number, body: string | Uint8Array | null) => {
      now = at * 1000;
      const contentType = typeof body === 'string' ? OPENMETRICS : PROTOBUF_TYPE;
      const [status, bytes] = [body === null ? 500 : 200, Buffer.from(body ?? '')];
      return runSync(running.target.accept({ ok: true, status, contentType, body: bytes }, now, 0));
    },
    push: (at: number, value: number, start: number): void => {
      now = at * 1000;
      const samples = [{ at: now, value, stale: false, start: start * 1000 }];
      running.sender.write([{ labels: { __name__: 'pushed' }, samples }]);
    },
    seal: async (at: number): Promise<void> => {
      now = at * 1000;
      await running.samples.commit(disk);
      await running.samples.sealWhenDue(disk, now);
    },
    restart: async (): Promise<void> => {
      await running.samples.commit(disk);
      running.samples.close();
      running = open();
    },
    /** Each series as `time:value@start …`. */
    read: (name: string): string[] => {
      const matchers: Matcher[] = [{ name: '__name__', op: '=~', value: name }];
      return [...running.samples.selection.select(matchers, 0, now, null, true)].flatMap((series) => {
        if (series === null) return [];
        const shown = Array.from(series.samples, ({ at, value, stale }) => {
          const start = series.startOf?.(at) ?? 0;
          return `${at / 1000}:${stale ? 'end' : value}${start === 0 ? '' : `@${start / 1000}`}`;
        });
        return [shown.join(' ')];
      });
    },
  };
};

test('start timestamps are ignored without a flag', (t) => {
  const { scrape, push, read } = setUp(t, []);
  scrape(10, counter(1, 5));
  push(10, 1, 5);
  assert.deepEqual(read('c_.*|pushed'), ['10:1', '10:1']);
});

test('each scraped sample has the start timestamp of its scrape', (t) => {
  const { scrape, read } = setUp(t, ['st-storage']);
  const bodies = [counter(1, 5), counter(2, 5), null, counter(2, 5), counter(3, 45.5), counter(3, null)];
  for (const [i, body] of [...bodies, counter(4, 45.5)].entries()) scrape(10 * (i + 1), body);
  assert.deepEqual(read('c_.*'), ['10:1@5 20:2@5 30:end 40:2@5 50:3@45.5 60:3 70:4@45.5']);
  assert.deepEqual(read('scrape_samples_scraped'), ['10:1 20:1 30:0 40:1 50:1 60:1 70:1']);
});

test('a line _created belongs to all samples of its metric, and to no others', (t) => {
  const { scrape, read } = setUp(t, ['st-storage']);
  scrape(
    10,
    `# TYPE c counter\nc_total{a="1"} 1\nc_total{a="2"} 2\nc_created{a="2"} 2\nc_total{a="3"} 3 9\nc_created{a="3"} 3 9
# TYPE h histogram\nh_bucket{le="+Inf"} 4\nh_count 4\nh_created 4
# TYPE s summary\ns{quantile="0.5"} 5\ns_created 5\n# TYPE g gauge\ng 6\n# EOF\n`,
  );
  const expected = ['10:1', '10:2@2', '10:4@4', '10:4@4', '10:5@5', '10:6', '9:3@3'];
  assert.deepEqual(read('[chsg](_.*)?').toSorted(), expected);
});

test('counters, summaries and histograms of protobuf have start timestamps', (t) => {
  const { scrape, read } = setUp(t, ['st-storage']);
  const start = (field: number, seconds: number) => inside(field, uint(1, seconds), uint(2, 500_000_000));
  scrape(
    10,
    bodyOf(
      family('c', COUNTER, inside(4, inside(3, double(1, 7), start(3, 1)))),
      family('s', SUMMARY, inside(4, inside(4, uint(1, 8), start(4, 2)))),
      family('h', HISTOGRAM, inside(4, inside(7, ...CLASSIC, start(15, 3)))),
    ),
  );
  assert.deepEqual(read('c|s_count|h_count'), ['10:7@1.5', '10:8@2.5', '10:4@3.5']);
});

test('start timestamps survive restarts, sealing and merging, and are deleted with their samples', async (t) => {
  const { scrape, push, seal, restart, read, writer, selection } = setUp(t, ['st-storage']);
  const expected: string[] = [];
  for (const [i, at] of [10, 2000, 4000, 6000, 3 * HOUR, 4 * HOUR].entries()) {
    const start = i < 3 ? 5 : at - 1;
    scrape(at, counter(i, start));
    push(at, i, start);
    expected.push(`${at}:${i}@${start}`);
    if (i < 5) await seal(at + 1900);
    if (i % 2 === 1) await restart();
  }
  const blocks = selection().blocks().length;
  await writer.merge();
  assert.ok(selection().blocks().length < blocks);
  assert.deepEqual(read('c_total|pushed'), [expected.join(' '), expected.join(' ')]);

  const names = runSync(selection().labelSets([], 0, 5000 * HOUR)).map((labels) => labels.__name__ ?? '');
  assert.deepEqual(names.filter((name) => /c_total|pushed/.test(name)).toSorted(), ['c_total', 'pushed']);

  const stored = (): number =>
    selection()
      .blocks()
      .reduce((sum, { samples }) => sum + samples, 0);
  const before = stored();
  writer.bury({ matchers: [{ name: '__name__', op: '=', value: 'pushed' }], from: 0, to: 10_000 }, 0);
  await writer.clean(4000 * HOUR);
  assert.equal(before - stored(), 2);
});

test('a target without room for start timestamps keeps its samples', (t) => {
  const { scrape, read } = setUp(t, ['st-storage'], 200);
  const bodyWith = (count: number): string => {
    const lines = Array.from({ length: count }, (_, i) => `c_total{i="${i}"} 1\nc_created{i="${i}"} 5\n`);
    return `# TYPE c counter\n${lines.join('')}# EOF\n`;
  };
  let count = 200;
  while (scrape(1000 - count, bodyWith(count)).error !== null) count -= 10;
  assert.equal(read('c_total').length, count);
  assert.ok(read('c_total').some((series) => !series.includes('@')));
});

test('a zero is added once at each start that is newer than the samples of a scraped series', async (t) => {
  const { scrape, restart, read } = setUp(t, [ZEROS]);
  const bodies = [counter(1, 5), counter(2, 5), null, counter(3, 35), counter(4, 39), counter(5, 70)];
  for (const [i, body] of bodies.entries()) scrape(10 * (i + 1), body);
  await restart();
  scrape(70, counter(6, 45));
  scrape(80, counter(7, 75));
  assert.deepEqual(read('c_total'), ['5:0 10:1 20:2 30:end 35:0 40:3 50:4 60:5 70:6 75:0 80:7']);
});

test('a zero is added once at each start that is newer than the samples of a written series', async (t) => {
  const { push, seal, read } = setUp(t, [ZEROS]);
  push(10, 1, 5);
  push(20, 2, 5);
  push(30, 3, 20);
  await seal(1900);
  push(1910, 4, 25);
  push(1920, 5, 1915);
  push(3 * HOUR, 6, HOUR);
  assert.deepEqual(read('pushed'), [`5:0 10:1 20:2 30:3 1910:4 1915:0 1920:5 ${3 * HOUR}:6`]);
});
