import assert from 'node:assert/strict';
import { test } from 'node:test';

import { plotOf } from './limit-plot.ts';

const MINUTE = 60_000;
const NOW = 100 * MINUTE;

/** @param levels by the minutes before now */
const plot = (levels: Readonly<Record<number, number>>, used: number, minutesLeft?: number) =>
  plotOf(
    {
      history: Object.entries(levels)
        .map(([ago, level]): [number, number] => [NOW - Number(ago) * MINUTE, level])
        .reverse(),
      used,
      allowed: 100,
      forecast:
        minutesLeft === undefined
          ? null
          : { fullAt: new Date(NOW + minutesLeft * MINUTE).toISOString(), isConfirmed: true },
    },
    NOW,
  );

test('a forecast leads from the present use to the limit', () => {
  assert.deepEqual(plot({ 2: 0, 1: 25, 0: 55 }, 50, 2), {
    from: NOW - 2 * MINUTE,
    to: NOW + 2 * MINUTE,
    runs: [
      [
        [0, 0],
        [0.25, 0.25],
        [0.5, 0.5],
      ],
    ],
    now: [0.5, 0.5],
    limitY: 1,
    ahead: [1, 1],
  });
});

test('a distant forecast leaves room for the history, and keeps its slope', () => {
  const { now, ahead } = plot({ 2: 48, 1: 49 }, 50, 12);
  assert.deepEqual(
    [now, ahead],
    [
      [0.25, 0.5],
      [1, 0.75],
    ],
  );
});

test('the line doesn’t cross a time without samples', () => {
  const { runs } = plot({ 10: 1, 9: 1, 4: 1, 2: 1, 1: 1 }, 1);
  assert.deepEqual(
    runs.map((run) => run.map(([x]) => x)),
    [
      [0, 0.1],
      [0.6, 0.8, 0.9, 1],
    ],
  );
});

test('a limit that is exceeded, overdue or new is drawn within the square', () => {
  const { now, limitY, ahead } = plot({ 1: 90 }, 125, -1);
  assert.deepEqual([now, limitY, ahead], [[1, 1], 0.8, null]);
  assert.deepEqual(plot({}, 50).runs, [[[1, 0.5]]]);
});
