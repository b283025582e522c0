import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Random } from '#bench/harness/random.ts';

import { DAY, fillingDisk, HOUR, MINUTE } from './disks.ts';
import type { Disk } from './disks.ts';
import { alarmsOver, errorAtTenth } from './trials.ts';
import { mixin, quorate } from './watchers.ts';

const NONE = { warnings: [], pages: [] };
const seeded = new Random(1);
const random = () => seeded.next();
const noisy =
  (disk: Disk): Disk =>
  (at) =>
    disk(at) + 0.004 * (random() - 0.5);
const ramp = (at: number, lengthMs: number) => Math.min(1, Math.max(0, at / lengthMs));

test('steady growth is forecast within a quarter once a tenth of the time has passed', () => {
  for (let i = 0; i < 10; i += 1)
    assert.ok(errorAtTenth(fillingDisk(random, 0.002), quorate()) <= 0.25, `disk ${i}`);
});

test('a disk that fills is warned about once, paged once, and earlier than by the mixin', () => {
  for (const takesMs of [20 * MINUTE, 5 * HOUR, 3 * DAY]) {
    const disk = noisy((at) => 0.4 + 0.6 * ramp(at - DAY, takesMs));
    const [ours = NONE, theirs = NONE] = alarmsOver(disk, DAY + takesMs, [quorate(), mixin()]);
    assert.deepEqual([ours.warnings.length, ours.pages.length], [1, 1], `${takesMs} ms`);
    assert.ok(
      Number(ours.warnings[0]) < (theirs.warnings[0] ?? Infinity),
      `${ours.warnings} and ${theirs.warnings}`,
    );
  }
});

test('a month of compaction, log rotation, backups, a restart and an import raises nothing', () => {
  const disk = noisy(
    (at) =>
      0.3 +
      0.05 * ((at % HOUR) / HOUR) +
      0.1 * ((at % DAY) / DAY) +
      (at % DAY < 3 * HOUR ? 0.2 * ramp(at % DAY, 40 * MINUTE) : 0) +
      (at > 9 * DAY ? 0.1 * ramp(at - 9 * DAY, 20 * MINUTE) : 0.1) +
      0.15 * ramp(at - 17.5 * DAY, HOUR),
  );
  assert.deepEqual(alarmsOver(disk, 30 * DAY, [quorate()]), [{ warnings: [], pages: [] }]);
});

test('a backup that doesn’t stop at its usual size pages, and so does a disk that was freed at the last minute before', () => {
  const backup = noisy(
    (at) =>
      0.5 +
      (at > 3 * DAY ? (0.25 * (at - 3 * DAY)) / HOUR : at % DAY < HOUR ? (0.25 * (at % DAY)) / HOUR : 0),
  );
  const [runaway = NONE] = alarmsOver(backup, 3 * DAY + 2 * HOUR, [quorate()]);
  assert.equal(runaway.pages.length, 1);
  assert.ok(Number(runaway.pages[0]) > 3 * DAY && Number(runaway.pages[0]) < 3 * DAY + 100 * MINUTE);

  const [again = NONE] = alarmsOver(
    noisy((at) => 0.5 + (0.45 * (at % (2 * HOUR))) / (2 * HOUR)),
    6 * HOUR,
    [quorate()],
  );
  assert.equal(again.pages.length, 3);
});

test('growth in fits and starts pages before the disk is full, and a large file or two don’t', () => {
  const seriesOf =
    (steps: number[]): Disk =>
    (at) =>
      steps.slice(0, Math.max(0, (at - HOUR) / 15_000)).reduce((sum, each) => sum + each / 100, 0.6);
  const uneven = [6, 6, 6, 6, 1, 1, 1, 0, 0, 3, 0, 0, 6, 6];
  const [fits = NONE] = alarmsOver(seriesOf(uneven), HOUR + 15_000 * uneven.length, [quorate()]);
  assert.equal(fits.pages.length, 1);
  assert.deepEqual(alarmsOver(noisy(seriesOf([15, 0, 0, 0, 0, 0, 12])), 3 * HOUR, [quorate()]), [NONE]);
});
