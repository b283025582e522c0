import assert from 'node:assert/strict';
import { test } from 'node:test';

import { z } from 'zod';

import { AT } from './query.ts';
import { route } from './route.ts';

const { run } = route('get /api/slow', {
  summary: null,
  query: AT,
  answer: z.string(),
  handle: () => new Promise<string>(() => undefined),
});
const requested = (query: string): Promise<Response> =>
  run(new Request(`http://127.0.0.1/api/slow${query}`), {});
const parsed = () => new Promise(setImmediate);

test('a read of the past that a busy thread does not answer ends with an error in time', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const answer = requested('?at=2026-01-31T12:00:00Z');
  await parsed();
  t.mock.timers.tick(9000);
  const response = await answer;
  assert.equal(response.status, 503);
  assert.equal(response.headers.get('retry-after'), '10');
});

test('other requests set their own limits', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  let isAnswered = false;
  void requested('').then(() => (isAnswered = true));
  await parsed();
  t.mock.timers.tick(60_000);
  await parsed();
  assert.equal(isAnswered, false);
});
