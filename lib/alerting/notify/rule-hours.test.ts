import assert from 'node:assert/strict';
import { test } from 'node:test';

import { isOutOfHours } from './rule-hours.ts';

const within = (hours: string, ...times: string[]) =>
  times.map((time) => !isOutOfHours({ quorate_hours: hours }, Date.parse(`2026-${time}Z`)));

test('hours follow their time zone, also across a change to summer time', () => {
  assert.deepEqual(
    within(
      'Mon-Fri 09:00-17:00 Europe/Berlin',
      '03-27T07:59',
      '03-27T08:00',
      '03-27T16:00',
      '03-28T10:00',
      '03-30T07:00',
    ),
    [false, true, false, false, true],
  );
});

test('a night belongs to the day on which it starts', () => {
  assert.deepEqual(
    within('Fri 22:00-06:00 UTC', '03-27T05:00', '03-27T22:00', '03-28T05:59', '03-28T06:00', '03-28T23:00'),
    [false, true, true, false, false],
  );
});
