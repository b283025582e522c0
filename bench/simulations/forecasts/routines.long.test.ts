import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Random } from '#bench/harness/random.ts';

import { DAY, HOUR, MINUTE, normal, ramp } from './disks.ts';
import type { Disk } from './disks.ts';
import { BACKUP_AT, dump, nightly, ROUTINES, withRunaway } from './routines.ts';
import { alarmsOver } from './trials.ts';
import { quorate } from './watchers.ts';

const randomOf = (seed: number) => {
  const seeded = new Random(seed);
  return () => seeded.next();
};
const alarms = (disk: Disk, spanMs: number, watcher = quorate()) =>
  alarmsOver(disk, spanMs, [watcher])[0] ?? { warnings: [], pages: [] };
const daysOf = (times: number[]) => times.map((at) => Math.floor(at / DAY));
const FIFTH = 4 * DAY + BACKUP_AT;

test('a nightly backup to 89.8% pages in the first night only', () => {
  const { warnings, pages } = alarms(nightly, 7 * DAY);
  assert.deepEqual([daysOf(warnings), daysOf(pages)], [[0], [0]]);
});

test('a backup beyond 90% whose start varies raises nothing from the third night, also in summer time', () => {
  const random = randomOf(1);
  const starts = Array.from(
    { length: 8 },
    (_, day) => BACKUP_AT + 40 * MINUTE * random() - (day >= 4 ? HOUR : 0),
  );
  const disk: Disk = (at) =>
    0.46 + 0.48 * dump((at % DAY) - (starts[Math.floor(at / DAY)] ?? 0)) + 0.001 * normal(random);
  const { warnings, pages } = alarms(disk, 8 * DAY);
  assert.deepEqual([daysOf(warnings), daysOf(pages)], [[0, 1], [0]]);
});

test('a fast backup may end a little higher than before, but pages before the disk is full if it goes on', () => {
  const lastingFor =
    (extraMs: number): Disk =>
    (at) => {
      const sinceMs = (at % DAY) - BACKUP_AT;
      const lengthMs = 9 * MINUTE + (at > 3 * DAY ? extraMs : 0);
      return sinceMs < 0 || sinceMs > lengthMs ? 0.46 : 0.46 + (0.05 * sinceMs) / MINUTE;
    };
  assert.deepEqual(daysOf(alarms(lastingFor(30_000), 4 * DAY).pages), [0]);
  assert.deepEqual(daysOf(alarms(lastingFor(HOUR), 3 * DAY + BACKUP_AT + 10.25 * MINUTE).pages), [0, 3]);
});

test('a weekly full backup between nightly ones pages the first time only', () => {
  const disk: Disk = (at) =>
    0.46 + (Math.floor(at / DAY) % 7 === 2 ? 0.46 : 0.1) * dump((at % DAY) - BACKUP_AT);
  const { warnings, pages } = alarms(disk, 17 * DAY);
  assert.deepEqual([daysOf(warnings), daysOf(pages)], [[2, 9], [2]]);
});

for (const resource of ['connections', 'quota', 'memory'] as const)
  test(`${resource} can have a routine, too`, () => {
    const { warnings } = alarms(
      (at) => 0.46 + 0.49 * dump((at % DAY) - BACKUP_AT),
      4 * DAY,
      quorate(resource),
    );
    assert.deepEqual(daysOf(warnings), [0, 1]);
  });

for (const [what, fifth, pagesBelow] of [
  ['starts too high to fit', (at) => 0.6 + 0.438 * dump(at - FIFTH), 0.85],
  [
    'goes on beyond its peak',
    (at) => Math.max(nightly(at), 0.46 + (0.438 * (at - FIFTH)) / (45 * MINUTE)),
    0.96,
  ],
  ['is three times as fast', (at) => 0.46 + 0.438 * dump(at - FIFTH, 15 * MINUTE), 0.87],
  ['comes at noon', (at) => 0.46 + 0.438 * dump(at - FIFTH - 10 * HOUR), 0.85],
  ['comes a second time', (at) => nightly(at) + 0.438 * dump(at - FIFTH - HOUR), 0.85],
] satisfies [string, Disk, number][])
  test(`a backup that ${what} pages`, () => {
    const disk: Disk = (at) => (at < 3.5 * DAY ? nightly(at) : Math.min(1, fifth(at)));
    const [pagedAt] = alarms(disk, FIFTH + 11 * HOUR).pages.filter((at) => at > DAY);
    assert.ok(
      pagedAt !== undefined && pagedAt > FIFTH && disk(pagedAt) < pagesBelow,
      `${disk(pagedAt ?? 0)}`,
    );
  });

test('a backup that starts higher and still fits raises nothing, and one that isn’t removed warns', () => {
  const higher = alarms((at) => nightly(at) + (at > 3.5 * DAY ? 0.05 : 0), 5 * DAY);
  assert.deepEqual(daysOf(higher.warnings), [0]);
  const kept = alarms(
    (at) => (at > FIFTH + 45 * MINUTE ? 0.92 : 0.46 + 0.46 * dump((at % DAY) - BACKUP_AT)),
    5 * DAY,
  );
  assert.deepEqual([daysOf(kept.warnings), daysOf(kept.pages)], [[0, 1, 4], [0]]);
});

for (const minutes of [-180, -20, 5, 25, 44, 50, 180])
  test(`a runaway that starts ${minutes} minutes after a nightly backup does pages before the disk is full`, () => {
    for (const takesMs of [30 * MINUTE, 3 * HOUR, 12 * HOUR]) {
      const beginsAt = 2 * DAY + BACKUP_AT + minutes * MINUTE;
      const { disk, fullAt } = withRunaway(beginsAt, takesMs);
      const { pages } = alarms(disk, fullAt - 2 * MINUTE);
      assert.ok(
        pages.some((at) => at > beginsAt),
        `${takesMs / MINUTE} min`,
      );
    }
  });

test('data that grows beneath a nightly backup is warned about before the backup no longer fits', () => {
  const disk: Disk = (at) => Math.min(1, 0.4 + (0.015 * at) / DAY + 0.438 * dump((at % DAY) - BACKUP_AT));
  const warned = daysOf(alarms(disk, 11 * DAY).warnings).filter((day) => day > 1);
  assert.ok(Number(warned[0]) >= 7, `${warned}`);
});

test('a disk that hovers around 90% warns once, and again after it was freed', () => {
  const hovering = ROUTINES['hovering around 90%'](randomOf(1));
  const { warnings, pages } = alarms((at) => (Math.floor(at / DAY) === 5 ? 0.8 : hovering(at)), 7 * DAY);
  assert.deepEqual([daysOf(warnings), pages], [[0, 6], []]);
});

test('a copy that has ended doesn’t page afterwards', () => {
  for (const noise of [0, 0.001])
    for (const minutes of [3, 5, 8, 10, 15, 20, 30, 45, 60, 120])
      for (const to of [0.79, 0.82, 0.9]) {
        const [random, endsAt] = [randomOf(minutes), 3 * HOUR + minutes * MINUTE];
        const disk: Disk = (at) =>
          0.6 + (to - 0.6) * ramp(at - 3 * HOUR, minutes * MINUTE) + noise * normal(random);
        const { pages } = alarms(disk, endsAt + 2 * HOUR);
        const late = pages.filter((at, i) => i > 0 || at > endsAt + MINUTE);
        assert.deepEqual(late, [], `to ${to} in ${minutes} min, noise ${noise}`);
      }
});

test('growth in steps of five minutes pages once', () => {
  const disk: Disk = (at) => 0.6 + 0.02 * Math.floor(Math.max(0, at - 3 * HOUR) / (5 * MINUTE));
  assert.equal(alarms(disk, 3 * HOUR + 95 * MINUTE).pages.length, 1);
});

test('connections that peak at 88% each day never page', () => {
  for (let seed = 1; seed <= 12; seed += 1) {
    const load = ROUTINES['connections with a peak of 88%'](randomOf(seed));
    assert.deepEqual(alarms(load, 2 * DAY, quorate('connections', 1000)).pages, [], `seed ${seed}`);
  }
});

test('a large disk pages when its last hour begins, and not at 99.5%', () => {
  const { pages } = alarms((at) => Math.min(1, 0.98 + (0.02 * at) / DAY), DAY, quorate('disk', 100e12));
  assert.deepEqual(
    pages.map((at) => Math.round(at / HOUR)),
    [23],
  );
});
