import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createHead } from '../tsdb/head.ts';
import { createSealing } from './sealing.ts';
import { changes } from './testdata/scrape-target.ts';

const MAX_SERIES = 4000;
const disk = { journal: async () => undefined, seal: async () => undefined, end: async () => undefined };

const setUp = () => {
  const time = { now: 1000 };
  const head = createHead({ now: () => time.now, maxSeries: () => MAX_SERIES });
  const sealing = createSealing(
    head,
    async () => undefined,
    () => time.now,
  );
  sealing.begin();
  let made = 0;
  const labelsOf = (count: number) =>
    Array.from({ length: count }, () => ({ __name__: 'm', id: String((made += 1)) }));
  const startTarget = (count: number) => {
    const [target, all] = [head.scrapeAppender(), labelsOf(count)];
    for (const labels of all) target.admit(labels, false);
    const refs = all.map((labels) => target.series(labels));
    target.commit(time.now, changes(refs, refs));
    return target;
  };
  const wait = (ms: number) => sealing.sealWhenDue(disk, (time.now += ms));
  return { head, time, labelsOf, startTarget, wait };
};

test('the series of removed targets leave room for a large new one, and leave memory with an early block', async () => {
  const { head, time, startTarget, wait } = setUp();
  for (let i = 0; i < 20; i += 1) startTarget(50);
  for (let i = 0; i < 30; i += 1) startTarget(100).end((time.now += 1));
  startTarget(900);
  await wait(5000);
  assert.equal(head.seriesCount, 4900);
  await wait(5000);
  assert.equal(head.seriesCount, 1900);
});

test('series that a rule or the monitor has ended leave with that block, unless they came back', async () => {
  const { head, time, labelsOf, wait } = setUp();
  const [appender, all] = [head.appender(), labelsOf(2500)];
  const write = (some: typeof all) =>
    appender.append({ at: time.now, values: some.map((labels) => ({ labels, value: 1 })), stale: [] });
  write(all);
  appender.append({ at: (time.now += 1), values: [], stale: all });
  time.now += 1;
  write(all.slice(0, 100));
  await wait(10_000);
  assert.equal(head.seriesCount, 100);
});

test('a few removed targets cause no early block', async () => {
  const { head, time, startTarget, wait } = setUp();
  startTarget(900).end(time.now + 1);
  await wait(60_000);
  assert.equal(head.seriesCount, 900);
});
