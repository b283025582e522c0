import type { Ms } from '#lib/model/time.ts';

import { between, DAY, HOUR, MINUTE, normal, ramp } from './disks.ts';
import type { Disk, Random } from './disks.ts';

/** Limits that come close to their end every day or week, and are never reached. */

export const BACKUP_AT: Ms = 2 * HOUR;
export const BACKUP_MS: Ms = 45 * MINUTE;

/** A dump that slows down, and is then removed at once. From 0 to 1, by the time since its start. */
export const dump = (at: Ms, lengthMs = BACKUP_MS): number =>
  at > lengthMs ? 0 : 0.65 * ramp(at, lengthMs / 2) + 0.35 * ramp(at - lengthMs / 2, lengthMs / 2);

/** Gives each day its own value. */
const daily = <T>(make: (day: number) => T): ((at: Ms) => T) => {
  const days: T[] = [];
  return (at) => (days[Math.floor(at / DAY)] ??= make(Math.floor(at / DAY)));
};

/** Its start varies by 40 minutes, and its size by a twentieth. Summer time begins on the tenth day. */
const backups = (random: Random, heightOn: (day: number) => number): Disk => {
  const lengthMs = between(random, 20 * MINUTE, 2 * HOUR);
  const nightOf = daily((day) => ({
    startsAt: BACKUP_AT + between(random, 0, 40 * MINUTE) - (day >= 9 ? HOUR : 0),
    height: heightOn(day) * between(random, 0.95, 1),
  }));
  return (at) => nightOf(at).height * dump((at % DAY) - nightOf(at).startsAt, lengthMs);
};

export const ROUTINES = {
  'nightly backup to 85–95%': (random) => {
    const peak = between(random, 0.85, 0.95);
    const backup = backups(random, () => peak - 0.46);
    return (at) => 0.46 + backup(at) + 0.001 * normal(random);
  },
  'weekly full backup to 85–95%': (random) => {
    const peak = between(random, 0.85, 0.95);
    const backup = backups(random, (day) => (day % 7 === 3 ? peak - 0.46 : 0.1));
    return (at) => 0.46 + backup(at) + 0.001 * normal(random);
  },
  'logs to 85–95%, rotated daily': (random) => {
    const peak = between(random, 0.85, 0.95);
    return (at) => 0.6 + ((peak - 0.6) * (at % DAY)) / DAY + 0.001 * normal(random);
  },
  'hovering around 90%': (random) => {
    const periodMs = between(random, 2 * HOUR, 12 * HOUR);
    return (at) => 0.9 + 0.01 * Math.sin((2 * Math.PI * at) / periodMs) + 0.002 * normal(random);
  },
  'connections with a peak of 88%': (random) => {
    const [riseMs, noise] = [between(random, 10 * MINUTE, 4 * HOUR), between(random, 0, 0.03)];
    const heightOf = daily((day) => (day % 7 >= 5 ? 0.3 : between(random, 0.55, 0.7)));
    const openOf = (at: Ms): number => ramp(at - 8 * HOUR, riseMs) - ramp(at - 18 * HOUR, 4 * HOUR);
    return (at) => Math.min(0.88, 0.2 + heightOf(at) * openOf(at % DAY) + noise * normal(random));
  },
} satisfies Record<string, (random: Random) => Disk>;

/** From 46% to 89.8%, each night. */
export const nightly: Disk = (at) => 0.46 + 0.438 * dump((at % DAY) - BACKUP_AT);

/** The nightly backup, and a writer that alone would take the whole disk in `takesMs`. */
export const withRunaway = (beginsAt: Ms, takesMs: Ms): { disk: Disk; fullAt: Ms } => {
  const disk: Disk = (at) => Math.min(1, nightly(at) + Math.max(0, at - beginsAt) / takesMs);
  let fullAt = beginsAt;
  while (disk(fullAt) < 1) fullAt += 1000;
  return { disk, fullAt };
};
