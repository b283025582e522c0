import assert from 'node:assert/strict';
import { test } from 'node:test';

import { isWithin } from '../notify/time-interval.ts';
import { timeIntervals } from './time-interval-keys.ts';

const parse = (interval: object) => timeIntervals.safeParse([{ name: 'a', time_intervals: [interval] }]);

/** By Alertmanager's documentation, `<time_interval>`. 2026-03-02 is a Monday. */
const CASES: readonly (readonly [string, object, readonly string[], readonly string[]])[] = [
  [
    'the end of a time range doesn’t count',
    { times: [{ start_time: '09:00', end_time: '17:00' }] },
    ['2026-03-02T09:00:00Z', '2026-03-02T16:59:59Z'],
    ['2026-03-02T08:59:59Z', '2026-03-02T17:00:00Z'],
  ],
  [
    'a day may last until 24:00',
    { times: [{ start_time: '23:00', end_time: '24:00' }] },
    ['2026-03-02T23:59:59Z'],
    ['2026-03-03T00:00:00Z'],
  ],
  [
    'weekdays',
    { weekdays: ['monday:wednesday', 'saturday'] },
    ['2026-03-02T00:00:00Z', '2026-03-04T12:00:00Z', '2026-03-07T12:00:00Z'],
    ['2026-03-05T12:00:00Z', '2026-03-08T12:00:00Z'],
  ],
  [
    'days from the end of the month',
    { days_of_month: ['-3:-1'] },
    ['2026-02-26T00:00:00Z', '2026-02-28T00:00:00Z', '2026-03-31T00:00:00Z'],
    ['2026-02-25T00:00:00Z', '2026-03-28T00:00:00Z'],
  ],
  [
    'from a day until the end of the month',
    { days_of_month: ['20:-1'] },
    ['2026-02-20T00:00:00Z', '2026-02-28T00:00:00Z'],
    ['2026-02-19T00:00:00Z'],
  ],
  [
    'months by name and number, and years',
    { months: ['1:3', 'may:august'], years: ['2026'] },
    ['2026-03-02T00:00:00Z', '2026-08-31T00:00:00Z'],
    ['2026-04-02T00:00:00Z', '2027-03-02T00:00:00Z'],
  ],
  [
    'a time zone, also when daylight saving time begins',
    { times: [{ start_time: '09:00', end_time: '10:00' }], location: 'Europe/Berlin' },
    ['2026-03-28T08:30:00Z', '2026-03-29T07:30:00Z'],
    ['2026-03-28T07:30:00Z', '2026-03-29T08:30:00Z'],
  ],
  [
    'all parts must hold',
    { weekdays: ['monday'], times: [{ start_time: '09:00', end_time: '10:00' }] },
    ['2026-03-02T09:30:00Z'],
    ['2026-03-03T09:30:00Z', '2026-03-02T10:30:00Z'],
  ],
  ['an empty interval holds always', {}, ['2026-03-02T09:30:00Z'], []],
];

for (const [what, interval, inside, outside] of CASES)
  test(`time interval: ${what}`, () => {
    const parsed = parse(interval);
    assert.ok(parsed.success, parsed.error?.message);
    const intervals = parsed.data.flatMap((named) => named.time_intervals);
    for (const at of inside) assert.ok(isWithin(intervals, Date.parse(at)), at);
    for (const at of outside) assert.ok(!isWithin(intervals, Date.parse(at)), at);
  });

for (const interval of [
  { times: [{ start_time: '17:00', end_time: '09:00' }] },
  { times: [{ start_time: '9:00', end_time: '10:00' }] },
  { times: [{ start_time: '23:00', end_time: '24:01' }] },
  { weekdays: ['friday:monday'] },
  { weekdays: ['1'] },
  { days_of_month: ['0'] },
  { days_of_month: ['5:1'] },
  { months: ['13'] },
  { location: 'Mars/Base' },
])
  test(`not a time interval: ${JSON.stringify(interval)}`, () => {
    assert.equal(parse(interval).success, false);
  });
