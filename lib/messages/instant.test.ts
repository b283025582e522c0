import assert from 'node:assert/strict';
import { test } from 'node:test';

import { writeInstant } from './instant.ts';

test('a time has as much of its date as isn’t obvious', () => {
  const dateOf = (day: string) =>
    writeInstant(new Date(`${day}T12:00:00`), 'en', new Date('2026-03-10T08:00:00')).replace(
      /,? ?12:00:00/,
      '',
    );
  assert.deepEqual(['2026-03-10', '2026-03-08', '2026-04-18', '2027-01-06'].map(dateOf), [
    '',
    'Sun 8',
    '18 Apr',
    '6 Jan 2027',
  ]);
});

test('in a given time zone, a day ends at that zone’s midnight', () => {
  const [at, today] = [new Date('2026-03-10T15:30:00Z'), new Date('2026-03-10T16:30:00Z')];
  assert.equal(writeInstant(at, 'en', today, 'UTC'), '15:30:00');
  assert.match(writeInstant(at, 'en', today, 'Asia/Shanghai'), /^Tue 10,? 23:30:00$/);
});
