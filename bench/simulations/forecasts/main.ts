import { parseArgs } from 'node:util';

import { Random } from '#bench/harness/random.ts';

import { between, DAY, fillingDisk, HABIT_NAMES, healthyDisk, HOUR, MINUTE } from './disks.ts';
import { BACKUP_AT, BACKUP_MS, ROUTINES, withRunaway } from './routines.ts';
import { alarmsOver, errorAtTenth } from './trials.ts';
import { mixin, quorate } from './watchers.ts';

/**
 * Compares the forecasts of limits with the `predict_linear` rules of the node exporter's mixin, on simulated disks.
 * `npm run prove -- forecasts [--disks 10] [--seed 1]`
 */
const { values } = parseArgs({
  options: { disks: { type: 'string', default: '10' }, seed: { type: 'string', default: '1' } },
});
const seeded = new Random(Number(values.seed));
const random = (): number => seeded.next();
const times = <T>(count: number, make: () => T): T[] => Array.from({ length: count }, make);
const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);
const median = (numbers: readonly number[]): number =>
  numbers.toSorted((a, b) => a - b)[numbers.length >> 1] ?? 0;
const disks = Number(values.disks);

console.log(`False alarms of ${disks} healthy disks in a month, as Quorate / mixin`);
const healthy = HABIT_NAMES.map((habit) => {
  const runs = times(disks, () => alarmsOver(healthyDisk(habit, random), 30 * DAY, [quorate(), mixin()]));
  const both = (count: (seen: (typeof runs)[number][number]) => number): number[] =>
    [0, 1].map((i) => sum(runs.flatMap((run) => run.slice(i, i + 1).map(count))));
  return {
    habit,
    alarms: both(({ warnings }) => warnings.length),
    pages: both(({ pages }) => pages.length),
    'disks with any': both(({ warnings }) => Math.min(1, warnings.length)),
    'after the first two days': both(({ warnings }) => warnings.filter((at) => at > 2 * DAY).length),
  };
});
console.table(
  healthy.map((row) =>
    Object.fromEntries(Object.entries(row).map(([key, value]) => [key, [value].flat().join(' / ')])),
  ),
);

console.log(`${5 * disks} disks that fill, for each noise`);
const filling = [0.001, 0.005, 0.01].map((noise) => {
  const errors = times(5 * disks, () => errorAtTenth(fillingDisk(random, noise), quorate()));
  const leads = times(5 * disks, () => {
    const { disk, beginsAt, fullAt } = fillingDisk(random, noise);
    return alarmsOver(disk, fullAt, [quorate(), mixin()]).map(
      ({ warnings }) => (fullAt - (warnings.find((at) => at > beginsAt) ?? fullAt)) / HOUR,
    );
  });
  const both = (of: (hours: number[]) => number | string): string =>
    [0, 1].map((i) => of(leads.map((lead) => lead[i] ?? 0))).join(' / ');
  return {
    noise,
    'within 25% at a tenth': errors.filter((error) => error <= 0.25).length,
    'no forecast yet': errors.filter((error) => error === Infinity).length,
    'median lead, h': both((hours) => median(hours).toFixed(1)),
    missed: both((hours) => hours.filter((each) => each <= 0).length),
    earlier: leads.filter(([ours = 0, theirs = 0]) => ours > theirs).length,
    later: leads.filter(([ours = 0, theirs = 0]) => ours < theirs).length,
  };
});
console.table(filling);

console.log(`Alarms of ${disks} limits with a routine in three weeks, as Quorate / mixin`);
console.table(
  Object.entries(ROUTINES).map(([routine, make]) => {
    const resource = routine.startsWith('connections') ? 'connections' : 'disk';
    const runs = times(disks, () => alarmsOver(make(random), 21 * DAY, [quorate(resource), mixin()]));
    const both = (kind: 'warnings' | 'pages', from = 0): string =>
      [0, 1]
        .map((i) => runs.flatMap((run) => run[i]?.[kind] ?? []).filter((at) => at >= from).length)
        .join(' / ');
    return {
      routine,
      alarms: both('warnings'),
      pages: both('pages'),
      'alarms in week 3': both('warnings', 14 * DAY),
    };
  }),
);

console.log(`${2 * disks} runaway writers for each start, on a disk with a nightly backup to 89.8%`);
const STARTS = { before: [-6 * HOUR, 0], during: [0, BACKUP_MS], after: [BACKUP_MS, 6 * HOUR] } as const;
console.table(
  Object.entries(STARTS).map(([start, [earliest, latest]]) => {
    const leads = times(2 * disks, () => {
      const beginsAt = 4 * DAY + BACKUP_AT + between(random, earliest, latest);
      const { disk, fullAt } = withRunaway(beginsAt, 20 * MINUTE * 72 ** random());
      const pages = alarmsOver(disk, fullAt, [quorate()])[0]?.pages ?? [];
      return (fullAt - (pages.find((at) => at > beginsAt) ?? fullAt)) / MINUTE;
    });
    return {
      start,
      missed: leads.filter((lead) => lead <= 0).length,
      'least lead, min': Math.min(...leads).toFixed(1),
      'median lead, min': median(leads).toFixed(1),
    };
  }),
);
