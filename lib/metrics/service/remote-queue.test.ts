import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import type { SeriesPoints } from '#lib/model/series/sample.ts';
import { runSync } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import { createScheduler } from '#lib/runtime/scheduler.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { openSampleWriter } from '../storage/writer.ts';
import type { Disk } from './journal-writer.ts';
import { createRemoteQueue } from './remote-queue.ts';
import type { Position } from './remote-queue.ts';
import { createSamples } from './samples.ts';

const MINUTE = 60_000;
const START = 1_700_000_000_000;
const loaded = loadConfig(
  'remote_write: [{ url: "http://127.0.0.1:1/write", queue_config: { max_samples_per_send: 100 } }]',
  'q.yml',
);
const config = (loaded.ok ? loaded.config.remoteWrites[0] : undefined) ?? assert.fail();
const never = new AbortController().signal;
const beginning: Position = { until: START, record: 0, late: null };

/** A queue over real samples, whose destination records the time of each sample in minutes. */
const setUp = (start = beginning, oldest: Ms = 0, samples = createSamples(() => START + 60 * MINUTE)) => {
  const appender = samples.appender();
  const sent: string[] = [];
  const gaps: Ms[][] = [];
  /** What happens while the first request is sent. */
  let meanwhile = (): void => undefined;
  const queue = createRemoteQueue({
    config,
    destination: {
      counters: { samples: 0, failed: 0, retried: 0, exemplars: 0, metadata: 0, bytes: 0, requests: 0 },
      error: () => null,
      retryError: () => null,
      version: () => 1,
      send: async (series: readonly SeriesPoints[]) => {
        for (const { labels, samples: points } of series)
          for (const { at } of points) sent.push(`${labels.__name__}@${(at - START) / MINUTE}`);
        meanwhile();
        meanwhile = () => undefined;
        return true;
      },
      close: () => undefined,
    },
    samples,
    scheduler: createScheduler({ mono: () => performance.now() }),
    externalLabels: () => ({}),
    metadata: async () => [],
    oldest: () => oldest,
    onGap: (from, to) => gaps.push([from, to]),
    start,
  });
  const add = (name: string, ...minutes: readonly number[]): void => {
    const points = minutes.map((minute) => ({ at: START + minute * MINUTE, value: minute, stale: false }));
    appender.write([{ labels: { __name__: name }, samples: points }]);
  };
  const advance = async (minute: number): Promise<string[]> => {
    for (let isBehind = true; isBehind;) isBehind = await queue.advance(START + minute * MINUTE, never);
    return sent.splice(0).toSorted();
  };
  const during = (added: () => void): void => {
    meanwhile = added;
  };
  return { queue, add, advance, during, gaps };
};

/** A store on disk, which can be opened again as after a crash. */
const createStore = () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-queue-'));
  const writer = openSampleWriter(folder);
  const disk: Disk = {
    journal: async (record) => writer.journal(record),
    seal: (block) => writer.seal(block),
    end: async (refs, at) => writer.end(refs, at),
  };
  const opened: ReturnType<typeof createSamples>[] = [];
  return {
    disk,
    open: () => {
      const samples = createSamples(() => START);
      runSync(samples.open(folder));
      opened.push(samples);
      return samples;
    },
    close: (): void => {
      for (const samples of opened) samples.close();
      writer.close();
      rmSync(folder, { recursive: true });
    },
  };
};

test('sends each sample once, and those that come late with the next ones', async () => {
  const { add, advance, queue } = setUp();
  add('a', 1, 2, 3);
  add('b', 2, 8);
  assert.deepEqual(await advance(3), ['a@1', 'a@2', 'a@3', 'b@2']);
  assert.deepEqual(await advance(3), []);
  add('late', 1, 2);
  add('a', 9);
  assert.deepEqual(await advance(10), ['a@9', 'b@8', 'late@1', 'late@2']);
  assert.deepEqual(queue.position(), { until: START + 10 * MINUTE, record: 0, late: null });
});

test('samples that arrive while their span is being sent are sent once', async () => {
  const { add, advance, during } = setUp();
  add('first', 0.05);
  for (let i = 0; i < 2000; i += 1) add(`m${i}`, 0.05);
  add('last', 0.05);
  during(() => {
    for (const name of ['first', 'last', 'new']) add(name, 0.1);
  });
  const sent = [...(await advance(0.1)), ...(await advance(0.2))];
  assert.deepEqual(sent.filter((each) => !each.startsWith('m')).toSorted(), [
    'first@0.05',
    'first@0.1',
    'last@0.05',
    'last@0.1',
    'new@0.1',
  ]);
});

test('no late sample is forgotten, however many there are', async () => {
  const { add, advance, queue } = setUp();
  await advance(5);
  for (let i = 0; i < 12_000; i += 1) add(`late${i}`, 4);
  add('old', 0.5);
  assert.equal(new Set(await advance(5)).size, 12_001);
  assert.equal(queue.dropped(), 0);
});

test('after a crash, late samples are found in the journal', async () => {
  const { open, disk, close } = createStore();
  const samples = open();
  const before = setUp(beginning, 0, samples);
  before.add('a', 1, 3);
  await samples.commit(disk);
  assert.deepEqual(await before.advance(4), ['a@1', 'a@3']);
  const position = before.queue.position();
  before.add('late', 2);
  await samples.commit(disk);

  const after = setUp(position, 0, open());
  after.add('a', 5);
  assert.deepEqual(await after.advance(6), ['a@5', 'late@2']);
  close();
});

test('after a long outage and a restart, late samples are found in blocks', async () => {
  const { open, disk, close } = createStore();
  const samples = open();
  const before = setUp(beginning, 0, samples);
  before.add('a', 1);
  assert.deepEqual(await before.advance(4), ['a@1']);
  before.add('late', 2);
  before.queue.follow();
  const position = before.queue.position();
  await samples.sealWhenDue(disk, START + 40 * MINUTE);
  assert.deepEqual(await before.advance(4), ['late@2']);

  const after = setUp(position, 0, open());
  assert.deepEqual(await after.advance(6), ['late@2']);
  close();
});

test('reports a gap if samples were deleted before they could be sent', async () => {
  const { add, advance, gaps } = setUp(beginning, START + 5 * MINUTE);
  add('a', 6);
  assert.deepEqual(await advance(7), ['a@6']);
  assert.deepEqual(gaps, [[START, START + 5 * MINUTE]]);
});
