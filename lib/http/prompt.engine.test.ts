import assert from 'node:assert/strict';
import { test } from 'node:test';

import { inTime, promptOr } from './prompt.ts';

const never = new Promise<string>(() => undefined);
const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

test('a detail that is late or fails is replaced, and one that is in time is not', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  assert.equal(await promptOr(Promise.resolve('fresh'), 'last known'), 'fresh');
  assert.equal(await promptOr(Promise.reject(new Error('thread died')), 'last known'), 'last known');
  const late = Promise.withResolvers<string>();
  let shown = '';
  void promptOr(late.promise, 'last known').then((value) => (shown = value));
  t.mock.timers.tick(999);
  await turn();
  assert.equal(shown, '', 'it may still come');
  t.mock.timers.tick(1);
  await turn();
  assert.equal(shown, 'last known');
  late.reject(new Error('nobody waits for this any more')); // must not end the process
  await turn();
});

test('a read of the past that takes too long ends with an error that tells clients to come back', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  assert.equal(await inTime(Promise.resolve(7)), 7);
  await assert.rejects(inTime(Promise.reject(new Error('damaged'))), /damaged/);
  const refused = assert.rejects(inTime(never), { code: 'unavailable', message: /try again in a moment/ });
  t.mock.timers.tick(8000);
  await refused;
});
