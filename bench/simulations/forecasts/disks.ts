import type { Ms } from '#lib/model/time.ts';

/** Simulated disks. Each returns its used share at a time since the start. */
export type Disk = (at: Ms) => number;
export type Random = () => number;

export const MINUTE: Ms = 60_000;
export const HOUR: Ms = 60 * MINUTE;
export const DAY: Ms = 24 * HOUR;

export const between = (random: Random, low: number, high: number): number => low + random() * (high - low);
export const normal = (random: Random): number =>
  Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random());
export const ramp = (at: Ms, lengthMs: Ms): number => Math.min(1, Math.max(0, at / lengthMs));

/** A shape from 0 to 1 that repeats, each time up to a tenth higher or lower. */
const repeated = (random: Random, periodMs: Ms, shape: (at: Ms) => number): Disk => {
  const heights: number[] = [];
  const phase = random() * periodMs;
  return (at) =>
    (heights[Math.floor((at + phase) / periodMs)] ??= between(random, 0.9, 1.1)) *
    shape((at + phase) % periodMs);
};

/** What healthy systems do to a disk. Each gives a shape from 0 to about 1, and the most that it takes of the disk. */
const HABITS = {
  compaction: (random) => {
    const periodMs = between(random, 5 * MINUTE, 6 * HOUR);
    return [repeated(random, periodMs, (at) => at / periodMs), 0.25];
  },
  'log rotation': (random) => {
    const periodMs = random() < 0.75 ? DAY : 7 * DAY;
    return [repeated(random, periodMs, (at) => at / periodMs), 0.3];
  },
  'nightly backup': (random) => {
    const [writtenMs, keptMs] = [between(random, 10 * MINUTE, 3 * HOUR), between(random, 0, 3 * HOUR)];
    return [repeated(random, DAY, (at) => (at > writtenMs + keptMs ? 0 : ramp(at, writtenMs))), 0.3];
  },
  'cache that evicts': (random) => {
    const warmMs = between(random, 10 * MINUTE, DAY);
    return [(at) => 1 - Math.exp(-at / warmMs), 0.3];
  },
  restart: (random) => {
    const [restartAt, warmMs] = [between(random, DAY, 25 * DAY), between(random, 2 * MINUTE, 4 * HOUR)];
    return [(at) => (at < restartAt ? 1 : ramp(at - restartAt, warmMs)), 0.3];
  },
  'large import': (random) => {
    const [beginsAt, lastsMs] = [between(random, DAY, 25 * DAY), between(random, 10 * MINUTE, 3 * HOUR)];
    return [(at) => ramp(at - beginsAt, lastsMs), 0.3];
  },
} satisfies Record<string, (random: Random) => [shape: Disk, most: number]>;
export type Habit = keyof typeof HABITS;
export const HABIT_NAMES = Object.keys(HABITS).filter((name): name is Habit => name in HABITS);

/** A disk with one habit, whose peaks are between 50 and 85%. It gains another 2% in a month. */
export const healthyDisk = (habit: Habit, random: Random): Disk => {
  const [shape, most] = HABITS[habit](random);
  const [peak, height, noise] = [
    between(random, 0.5, 0.8),
    between(random, 0.05, most),
    between(random, 0, 0.002),
  ];
  return (at) => peak - height + height * shape(at) + (0.02 * at) / (30 * DAY) + noise * normal(random);
};

export interface Filling {
  readonly disk: Disk;
  readonly beginsAt: Ms;
  /** When its mean reaches 100%. */
  readonly fullAt: Ms;
}

/**
 * A disk that was level for two days, and then fills steadily within 15 minutes to 10 days.
 * @param noise the standard deviation of each sample, as a share of the disk
 */
export const fillingDisk = (random: Random, noise: number): Filling => {
  const [start, takesMs] = [between(random, 0.1, 0.75), 15 * MINUTE * 960 ** random()];
  const beginsAt = 2 * DAY + random() * DAY;
  return {
    disk: (at) =>
      Math.min(1, start + ((1 - start) * Math.max(0, at - beginsAt)) / takesMs + noise * normal(random)),
    beginsAt,
    fullAt: beginsAt + takesMs,
  };
};
