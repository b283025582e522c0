import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { test } from 'node:test';

import { createTargetIngest } from '#lib/metrics/scrape/target.ts';
import { compileMatchers } from '#lib/metrics/tsdb/matcher.ts';
import { CUSTOM_SCHEMA } from '#lib/model/series/histogram.ts';
import type { Histogram } from '#lib/model/series/histogram.ts';
import type { Sample } from '#lib/model/series/sample.ts';
import { runSync } from '#lib/model/task.ts';

import { openSampleReader } from '../storage/reader.ts';
import { sealedSamples } from '../storage/testdata/sealed-samples.ts';
import { openSampleWriter } from '../storage/writer.ts';
import type { Disk } from './journal-writer.ts';
import { createSamples } from './samples.ts';
import { changes, scrapeTarget as target } from './testdata/scrape-target.ts';

const MINUTE = 60_000;

const setUp = () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'samples-'));
  const writer = openSampleWriter(folder);
  const disk: Disk = {
    journal: async (record) => writer.journal(record),
    seal: (block) => writer.seal(block),
    end: async (refs, at) => writer.end(refs, at),
  };
  return { folder, writer, disk };
};
const add = (samples: ReturnType<typeof createSamples>, at: number, value: number): void =>
  samples.appender().append({ at, values: [{ labels: { __name__: 'phi', node: 'a' }, value }], stale: [] });
const values = (samples: ReturnType<typeof createSamples>, from: number, to: number): string =>
  runSync(samples.select('phi', () => true, from, to))
    .flatMap((series) => series.samples.map((sample) => `${sample.at}:${sample.value}`))
    .join(' ');

test('keeps committed samples across a restart, with and without a seal in between', async () => {
  const { folder, writer, disk } = setUp();
  const first = createSamples(() => 0);
  runSync(first.open(folder));
  add(first, 1000, 1);
  await first.commit(disk);
  await first.sealWhenDue(disk, 40 * MINUTE);
  add(first, 40 * MINUTE, 2);
  await first.commit(disk);
  add(first, 41 * MINUTE, 3); // never committed
  const want = `1000:1 ${40 * MINUTE}:2`;
  assert.equal(values(first, 0, 41 * MINUTE), `${want} ${41 * MINUTE}:3`);
  assert.ok(readdirSync(folder).some((name) => name.startsWith('blk-')));

  const second = createSamples(() => 0);
  assert.equal(runSync(second.open(folder)), 0);
  assert.equal(values(second, 0, 41 * MINUTE), want);
  add(second, 42 * MINUTE, 4);
  await second.commit(disk);
  const third = createSamples(() => 0);
  runSync(third.open(folder));
  assert.equal(values(third, 0, 50 * MINUTE), `${want} ${42 * MINUTE}:4`);
  for (const each of [first, second, third]) each.close();
  writer.close();
  rmSync(folder, { recursive: true });
});

test('keeps native histograms and exemplars across a restart, in blocks and in the journal', async () => {
  const { folder, writer, disk } = setUp();
  const histogramAt = (count: number, bounds: readonly number[] | null): Histogram => ({
    schema: bounds === null ? 3 : CUSTOM_SCHEMA,
    count,
    sum: count / 3,
    zeroThreshold: 0,
    zeroCount: 0,
    positive: { indexes: [0, 2], counts: [1, count - 1] },
    negative: bounds === null ? { indexes: [-7], counts: [0.5] } : { indexes: [], counts: [] },
    bounds,
    isGauge: bounds === null,
  });
  const first = createSamples(() => 0);
  runSync(first.open(folder));
  const given = [1, 2, 3, 39, 40, 41].map((minute): Sample => {
    const histogram = minute === 3 ? undefined : histogramAt(minute + 1, minute > 39 ? [1, 5.5] : null);
    return { at: minute * MINUTE, value: histogram ? Number.NaN : 7, stale: false, histogram };
  });
  for (const { at, value, histogram } of given) {
    const values = [{ labels: { __name__: 'phi' }, value, histogram }];
    first.appender().append({ at, values, stale: [] });
    if (at === 39 * MINUTE) await first.sealWhenDue(disk, 40 * MINUTE);
  }
  const exemplar = { labels: { trace_id: 'a' }, value: 0.5, at: 4000 };
  first.exemplars.add({ __name__: 'phi' }, [exemplar], 0);
  await first.commit(disk);
  assert.ok(readdirSync(folder).some((name) => name.startsWith('blk-')));
  const second = createSamples(() => 0);
  runSync(second.open(folder));
  for (const samples of [first, second]) {
    const [series] = runSync(samples.select('phi', () => true, 0, 50 * MINUTE));
    assert.deepEqual(
      series?.samples.map((sample) => ({ ...sample, histogram: sample.histogram })),
      given,
    );
    const matchers = [[{ name: '__name__', op: '=', value: 'phi' }]] as const;
    assert.deepEqual(samples.exemplars.select(matchers, 0, MINUTE)[0]?.exemplars, [
      { ...exemplar, hasOwnTime: true },
    ]);
    samples.close();
  }
  writer.close();
  rmSync(folder, { recursive: true });
});

test('keeps samples in order while the disk rejects writes, and writes them later', async () => {
  const { folder, writer, disk } = setUp();
  const samples = createSamples(() => 7);
  runSync(samples.open(folder));
  const full: Disk = { ...disk, journal: () => Promise.reject(new Error('database or disk is full')) };
  add(samples, 1, 1);
  await assert.rejects(samples.commit(full), /full/);
  add(samples, 2, 2);
  await assert.rejects(samples.commit(full), /full/);
  assert.equal(samples.waitingSince, 7);
  await samples.commit(disk);
  assert.equal(samples.waitingSince, null);
  const reopened = createSamples(() => 0);
  runSync(reopened.open(folder));
  assert.equal(values(reopened, 0, 10), '1:1 2:2');
  samples.close();
  reopened.close();
  writer.close();
  rmSync(folder, { recursive: true });
});

test('reports the age of the oldest unwritten sample, even during a slow commit', async () => {
  const { folder, writer, disk } = setUp();
  let now = 10;
  const samples = createSamples(() => now);
  runSync(samples.open(folder));
  const slow = Promise.withResolvers<void>();
  assert.equal(samples.waitingSince, null);
  add(samples, 1, 1);
  now = 20;
  const requested = Promise.withResolvers<void>();
  const journal = (): Promise<void> => {
    requested.resolve();
    return slow.promise;
  };
  const committed = samples.commit({ ...disk, journal });
  await requested.promise;
  add(samples, 2, 2);
  now = 180_000;
  assert.equal(samples.waitingSince, 10);
  slow.resolve();
  await committed;
  assert.equal(samples.waitingSince, 20);
  await samples.commit(disk);
  assert.equal(samples.waitingSince, null);
  samples.close();
  writer.close();
  rmSync(folder, { recursive: true });
});

/** Stores and then fails, like a call whose response arrives after the deadline. */
const late = async (stored: Promise<void>): Promise<never> => {
  await stored;
  throw new Error('it was not answered in time');
};

test('stores the same samples if commits and seals succeed but respond too late', async () => {
  const { folder, writer, disk } = setUp();
  const lateDisk: Disk = {
    journal: (record) => late(disk.journal(record)),
    seal: (block) => late(disk.seal(block)),
    end: (refs, at) => late(disk.end(refs, at)),
  };
  const samples = createSamples(() => 0);
  runSync(samples.open(folder));
  const appender = samples.scrapeAppender();
  const ref = appender.series({ __name__: 'phi' });
  for (let minute = 1; minute <= 240; minute += 1) {
    const now = minute % 7 < 3 ? lateDisk : disk;
    appender.commit(minute, changes([ref], [minute]));
    await samples.commit(now).catch(() => undefined);
    await samples.sealWhenDue(now, minute * MINUTE).catch(() => undefined);
  }
  await samples.commit(disk);
  const all = Array.from({ length: 240 }, (_, i) => `${i + 1}:${i + 1}`).join(' ');
  assert.equal(values(samples, 0, 1000), all);
  const reopened = createSamples(() => 0);
  assert.equal(runSync(reopened.open(folder)), 0);
  assert.equal(values(reopened, 0, 1000), all);
  for (const each of [samples, reopened]) each.close();
  writer.close();
  rmSync(folder, { recursive: true });
});

test('writes a rejected block later, and a crash in between neither loses nor shifts samples', async () => {
  const { folder, writer, disk } = setUp();
  const full: Disk = { ...disk, seal: () => Promise.reject(new Error('database or disk is full')) };
  const samples = createSamples(() => 0);
  runSync(samples.open(folder));
  const appender = samples.scrapeAppender();
  const ref = appender.series({ __name__: 'phi' });
  const want: string[] = [];
  const scrape = async (minute: number): Promise<void> => {
    appender.commit(minute, changes([ref], [minute]));
    want.push(`${minute}:${minute}`);
    await samples.commit(disk);
  };
  await scrape(1);
  await assert.rejects(samples.sealWhenDue(full, 40 * MINUTE), /full/);
  for (let minute = 41; minute < 45; minute += 1) await scrape(minute);
  const crashed = createSamples(() => 0);
  runSync(crashed.open(folder));
  assert.equal(values(crashed, 0, 100), want.join(' '));
  crashed.close();
  await samples.sealWhenDue(disk, 80 * MINUTE); // both segments
  await scrape(81);
  const reopened = createSamples(() => 0);
  runSync(reopened.open(folder));
  assert.equal(values(reopened, 0, 100), want.join(' '));
  for (const each of [samples, reopened]) each.close();
  writer.close();
  rmSync(folder, { recursive: true });
});

test('a damaged journal record costs the rest of its segment, but nothing recorded later', async () => {
  const { folder, writer, disk } = setUp();
  const write = async (...ats: number[]): Promise<void> => {
    const samples = createSamples(() => 0);
    runSync(samples.open(folder));
    const appender = samples.scrapeAppender();
    const ref = appender.series({ __name__: 'phi' });
    for (const at of ats) {
      appender.commit(at, changes([ref], [at]));
      await samples.commit(disk);
    }
    samples.close();
  };
  await write(1, 2, 3);
  const head = new DatabaseSync(path.join(folder, 'head.db'));
  head.exec('UPDATE wal SET data = substr(data, 1, length(data) - 1) WHERE seq = 2');
  head.close();
  await write(4, 5);
  const reopened = createSamples(() => 0);
  assert.equal(runSync(reopened.open(folder)), 1);
  assert.equal(values(reopened, 0, 10), '1:1 4:4 5:5');
  reopened.close();
  writer.close();
  rmSync(folder, { recursive: true });
});

test('removes ended series from memory, still finds them, and deletes them with their last block', async () => {
  const { folder, writer, disk } = setUp();
  let now = 0;
  const samples = createSamples(() => now);
  runSync(samples.open(folder));
  const rows = (): number => {
    const head = new DatabaseSync(path.join(folder, 'head.db'), { readOnly: true });
    const count = Number(
      head.prepare('SELECT (SELECT count(*) FROM active) + (SELECT count(*) FROM ended) AS n').get()?.n,
    );
    head.close();
    return count;
  };
  const found = (from: number, to: number): number =>
    runSync(samples.select('pod', () => true, from * MINUTE, to * MINUTE)).length;
  for (let pod = 0; pod < 50; pod += 1) {
    const at = pod * 40 * MINUTE;
    now = at + 39 * MINUTE;
    samples.appender().append({
      at,
      values: [{ labels: { __name__: 'pod', id: String(pod) }, value: pod }],
      stale: [],
    });
    await samples.sealWhenDue(disk, now);
    assert.ok(samples.seriesCount <= 3, `${samples.seriesCount} series are in memory`);
  }
  assert.equal(found(0, 50 * 40), 50);
  assert.equal(found(10 * 40, 12 * 40), 3);
  assert.equal(rows(), 50);
  writer.retain([86_400_000]);
  assert.equal(found(0, 50 * 40), 14);
  assert.equal(rows(), 16); // two ended less than an hour before the cutoff
  samples.close();
  writer.close();
  rmSync(folder, { recursive: true });
});

test('removes tens of thousands of ended series from memory within minutes', async () => {
  const { folder, writer, disk } = setUp();
  const samples = createSamples(() => 0);
  runSync(samples.open(folder));
  const appender = samples.scrapeAppender();
  await samples.sealWhenDue(disk, 0);
  let before: number[] = [];
  for (let scrape = 0; scrape < 6; scrape += 1) {
    const refs = Array.from({ length: 15_000 }, (_, i) =>
      appender.series({ __name__: 'm', id: `${scrape}-${i}` }),
    );
    appender.commit(scrape, changes(refs, refs, before));
    before = refs;
  }
  await samples.sealWhenDue(disk, 4 * MINUTE);
  assert.equal(samples.seriesCount, 90_000);
  await samples.sealWhenDue(disk, 6 * MINUTE);
  assert.equal(samples.seriesCount, 15_000);
  samples.close();
  writer.close();
  rmSync(folder, { recursive: true });
});

/** Scrapes a body. @returns why it was rejected, or null */
const scrape = (ingest: ReturnType<typeof createTargetIngest>, lines: readonly string[], at: number) =>
  runSync(
    ingest.accept(
      { ok: true, status: 200, contentType: 'text/plain', body: Buffer.from(`${lines.join('\n')}\n`) },
      at,
      0,
    ),
  ).error;

test('rejects a target with ever-changing series without affecting others, and lets it recover', async () => {
  const { folder, writer, disk } = setUp();
  let now = 0;
  const samples = createSamples(
    () => now,
    () => 4000,
  );
  runSync(samples.open(folder));
  const scraped = (name: string) => {
    const ingest = createTargetIngest({ ...target, labels: { instance: name } }, samples.scrapeAppender());
    return (from: number, count: number): string | null =>
      scrape(
        ingest,
        Array.from({ length: count }, (_, i) => `m{id="${from + i}"} 1`),
        (now += 1),
      );
  };
  const good = scraped('good');
  const bad = scraped('bad');
  assert.deepEqual([good(0, 100), bad(0, 600)], [null, null]);
  assert.match(bad(1000, 600) ?? '', /it would have more than 1000 series/);
  assert.deepEqual([good(100, 100), bad(0, 600)], [null, null]); // its existing series are still accepted
  const others = Array.from({ length: 9 }, (_, i) => scraped(`other-${i}`));
  for (const other of others) assert.equal(other(0, 350), null);
  assert.equal(good(0, 200), null);
  // Memory is full: only targets below their equal share may grow.
  assert.match(bad(600, 1) ?? '', /it would have more than 363 series/);
  assert.equal(good(200, 100), null);
  bad(0, 1);
  now += 40 * MINUTE;
  await samples.sealWhenDue(disk, now);
  assert.equal(bad(2000, 600), null);
  samples.close();
  writer.close();
  rmSync(folder, { recursive: true });
});

test('counts samples with timestamps towards the limit of their target until they leave the memory', async () => {
  const { folder, writer, disk } = setUp();
  let now = 0;
  const samples = createSamples(
    () => now,
    () => 4000,
  );
  runSync(samples.open(folder));
  const ingest = createTargetIngest(target, samples.scrapeAppender());
  const errors: (string | null)[] = [];
  for (let round = 0; round < 12; round += 1) {
    const lines = Array.from({ length: 300 }, (_, i) => `m{id="${round}-${i}"} 1 ${now}`);
    errors.push(scrape(ingest, lines, now));
    assert.ok(samples.seriesCount <= 1000, `${samples.seriesCount} series are in memory`);
    now += 31 * MINUTE;
    await samples.sealWhenDue(disk, now);
  }
  assert.equal(errors[0], null);
  assert.match(errors[1] ?? '', /it would have more than 1000 series/);
  assert.ok(errors.lastIndexOf(null) > 1, 'it is accepted again once there is room');
  samples.close();
  writer.close();
  rmSync(folder, { recursive: true });
});

test('a target that adds timestamps to its series later gets no second share of the memory', () => {
  const { folder, writer } = setUp();
  const samples = createSamples(
    () => 0,
    () => 4000,
  );
  runSync(samples.open(folder));
  const ingest = createTargetIngest(target, samples.scrapeAppender());
  const linesWith = (stamp: string): string[] =>
    Array.from({ length: 900 }, (_, i) => `m{id="${i}"} 1${stamp}`);
  assert.equal(scrape(ingest, linesWith(''), 1000), null);
  assert.match(scrape(ingest, linesWith(' 2000'), 2000) ?? '', /it would have more than 1000 series/);
  assert.ok(samples.seriesCount <= 1000);
  samples.close();
  writer.close();
  rmSync(folder, { recursive: true });
});

test('a rule without room for its series adds nothing, and other writers keep their share', () => {
  const samples = createSamples(
    () => 0,
    () => 4000,
  );
  const batch = (name: string, count: number) => ({
    at: 1,
    values: Array.from({ length: count }, (_, i) => ({ labels: { __name__: name, i: String(i) }, value: 1 })),
    stale: [],
  });
  const rules = samples.appender();
  rules.append(batch('rule', 3000));
  assert.throws(() => rules.append(batch('more', 1001)), /it would have more than 4000 series/);
  assert.equal(samples.seriesCount, 3000);
  rules.append(batch('rule', 3000)); // its existing series are still accepted
  rules.append(batch('more', 1000));
  const nodes = samples.appender();
  nodes.append(batch('node', 1000));
  assert.throws(() => nodes.append(batch('more-nodes', 1)), /it would have more than 1000 series/);
});

test('counts the series of rules and of a target separately, whichever starts first', () => {
  const { folder, writer } = setUp();
  const samples = createSamples(
    () => 0,
    () => 4000,
  );
  const rules = samples.appender();
  runSync(samples.open(folder));
  const ingest = createTargetIngest(target, samples.scrapeAppender());
  const ids = Array.from({ length: 900 }, (_, i) => String(i));
  rules.append({ at: 1, values: ids.map((id) => ({ labels: { __name__: 'r', id }, value: 1 })), stale: [] });
  const lines = ids.map((id) => `m{id="${id}"} 1`);
  assert.equal(scrape(ingest, lines, 1), null);
  samples.close();
  writer.close();
  rmSync(folder, { recursive: true });
});

test('drops samples with timestamps of another day, which would keep all blocks on disk', async () => {
  const { folder, writer, disk } = setUp();
  const DAY = 86_400_000;
  let now = 100 * DAY;
  const samples = createSamples(() => now);
  runSync(samples.open(folder));
  const ingest = createTargetIngest(target, samples.scrapeAppender());
  for (let day = 100; day < 105; day += 1) {
    now = day * DAY;
    const lines = ['plain 1', 'past 1 1000', `future 1 ${1000 * DAY}`, `stamped 1 ${now - MINUTE}`];
    assert.equal(scrape(ingest, lines, now), null);
    now += 40 * MINUTE;
    await samples.sealWhenDue(disk, now);
  }
  const seriesOf = (name: string) => runSync(samples.select(name, () => true, 0, 2000 * DAY));
  assert.deepEqual(
    ['plain', 'past', 'future', 'stamped'].map((name) => seriesOf(name)[0]?.samples.length ?? 0),
    [5, 0, 0, 5],
  );
  writer.retain([103 * DAY]);
  const files = readdirSync(folder).filter((name) => /^blk-\d+\.db$/.test(name));
  assert.deepEqual(
    files.toSorted().map((name) => Math.floor(Number(name.slice(4, -3)) / DAY)),
    [102, 103],
  );
  samples.close();
  writer.close();
  rmSync(folder, { recursive: true });
});

test('removes unregistered block files and old blocks, and skips damaged pages with a warning', async () => {
  const { folder, writer, disk } = setUp();
  const samples = createSamples(() => 0);
  runSync(samples.open(folder));
  add(samples, 1000, 1);
  await samples.sealWhenDue(disk, 40 * MINUTE);
  add(samples, 86_400_000 + 1, 2);
  await samples.sealWhenDue(disk, 86_400_000 + 40 * MINUTE);
  samples.close();
  writer.close();
  const orphan = new DatabaseSync(path.join(folder, 'blk-999.db'));
  orphan.exec('CREATE TABLE page (a)');
  orphan.close();
  const back = openSampleWriter(folder);
  assert.deepEqual(
    readdirSync(folder).filter((name) => name.startsWith('blk-') && name.endsWith('.db')),
    ['blk-0.db', 'blk-86400000.db'],
  );
  const block = new DatabaseSync(path.join(folder, 'blk-86400000.db'));
  block.exec('UPDATE page SET data = substr(data, 1, length(data) - 1)');
  block.close();
  const reader = openSampleReader(folder);
  const warnings: string[] = [];
  const found = runSync(
    sealedSamples(reader, new Set([0, 1]), { from: 0, to: 2 * 86_400_000, steps: null }, (warning) =>
      warnings.push(warning),
    ),
  );
  assert.deepEqual(found.get(0)?.points.values, [1]);
  assert.match(warnings[0] ?? '', /damaged/);
  reader.close();
  back.retain([86_400_000]);
  assert.deepEqual(
    readdirSync(folder).filter((name) => name.startsWith('blk-') && name.endsWith('.db')),
    ['blk-86400000.db'],
  );
  back.close();
  rmSync(folder, { recursive: true });
});

/** A store whose clock was a day ahead until a block was due. */
const afterSetBack = async () => {
  const { folder, writer, disk } = setUp();
  const clock = { now: 1440 * MINUTE };
  const samples = createSamples(() => clock.now);
  runSync(samples.open(folder));
  add(samples, clock.now, 1);
  clock.now += 31 * MINUTE;
  await samples.sealWhenDue(disk, clock.now);
  clock.now = 0;
  return {
    samples,
    files: () => readdirSync(folder).filter((name) => name.startsWith('blk-') && name.endsWith('.db')).length,
    /** Adds a sample to another series, and lets time pass. */
    goOn: async (minutes: number): Promise<void> => {
      const labels = { __name__: 'other' };
      samples.appender().append({ at: clock.now, values: [{ labels, value: 1 }], stale: [] });
      clock.now += minutes * MINUTE;
      await samples.sealWhenDue(disk, clock.now);
    },
    close: () => {
      samples.close();
      writer.close();
      rmSync(folder, { recursive: true });
    },
  };
};

test('writes a block every half hour, even if the clock was ahead', async () => {
  const { files, goOn, close } = await afterSetBack();
  await goOn(0);
  await goOn(29);
  assert.equal(files(), 1);
  await goOn(2);
  assert.equal(files(), 2);
  close();
});

test('forgets a series after an hour without samples, even if the clock was ahead', async () => {
  const { samples, goOn, close } = await afterSetBack();
  for (let i = 0; i < 3; i += 1) await goOn(31);
  assert.equal(samples.seriesCount, 2);
  for (let i = 0; i < 2; i += 1) await goOn(31);
  assert.equal(samples.seriesCount, 1);
  close();
});

test('keeps a series that gets samples, however many blocks are written', async () => {
  const { folder, writer, disk } = setUp();
  let now = 0;
  const samples = createSamples(() => now);
  runSync(samples.open(folder));
  for (; now < 600 * MINUTE; now += 10 * MINUTE) {
    add(samples, now, 1);
    await samples.sealWhenDue(disk, now);
  }
  const reader = openSampleReader(folder);
  assert.deepEqual([...reader.ended(0, compileMatchers([]))].flat(), []);
  assert.equal(samples.seriesCount, 1);
  reader.close();
  samples.close();
  writer.close();
  rmSync(folder, { recursive: true });
});

test('commits that are requested during a write share the next one', async () => {
  const { folder, writer, disk } = setUp();
  const samples = createSamples(() => 0);
  runSync(samples.open(folder));
  const slow = Promise.withResolvers<void>();
  let writes = 0;
  const counting: Disk = {
    ...disk,
    journal: async (record) => {
      writes += 1;
      await slow.promise;
      await disk.journal(record);
    },
  };
  const commits = [1, 2, 3, 4].map(async (minute) => {
    add(samples, minute, minute);
    const committed = samples.commit(counting);
    await committed;
    return minute;
  });
  await new Promise((resolve) => setImmediate(resolve));
  add(samples, 5, 5);
  const others = [samples.commit(counting), samples.commit(counting)];
  slow.resolve();
  await Promise.all([...commits, ...others]);
  assert.equal(writes, 2);
  const after = createSamples(() => 0);
  runSync(after.open(folder));
  assert.equal(values(after, 0, 10), '1:1 2:2 3:3 4:4 5:5');
  for (const each of [samples, after]) each.close();
  writer.close();
  rmSync(folder, { recursive: true });
});

test('targets that fit the limit of series still do after a restart, and no more do', async () => {
  const { folder, writer, disk } = setUp();
  const lines = Array.from({ length: 900 }, (_, i) => `m{id="${i}"} 1`);
  for (const at of [1000, 2000]) {
    const samples = createSamples(
      () => at,
      () => 4000,
    );
    runSync(samples.open(folder));
    const targets = Array.from({ length: 8 }, (_, i) =>
      createTargetIngest({ ...target, labels: { instance: `${i}` } }, samples.scrapeAppender()),
    );
    const accepted = (some: typeof targets): boolean[] =>
      some.map((each) => scrape(each, lines, at) === null);
    assert.deepEqual(accepted(targets.slice(0, 4)), [true, true, true, true], `at ${at}`);
    await samples.commit(disk);
    await samples.sealWhenDue(disk, at);
    assert.deepEqual(accepted(targets.slice(4, 6)), [true, false], `at ${at}`);
    samples.close();
  }
  writer.close();
  rmSync(folder, { recursive: true });
});
