import assert from 'node:assert/strict';
import { test } from 'node:test';

import { message } from '#lib/messages/message.ts';

import { iso, textDto } from './dto.ts';

test('a time in a sentence has its date once it is not of today', (t) => {
  const at = new Date(2026, 2, 3, 11, 4, 35).getTime();
  t.mock.timers.enable({ apis: ['Date'], now: at });
  const written = (): string => textDto(message('incidents.ended', { endedAt: iso(at) }), 'en').text;
  assert.equal(written(), 'Everything recovered at 11:04:35.');
  t.mock.timers.setTime(at + 20 * 86_400_000);
  assert.equal(written(), 'Everything recovered at 3 Mar, 11:04:35.');
  assert.equal(
    textDto(message('incidents.replay', { startAt: '3 Mar, 11:04:35' }), 'en').text,
    'Replay from 3 Mar, 11:04:35',
  );
});
