import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createLogGrowth } from './log-growth.ts';

const MINUTE = 60_000;
const READ_MS = 30_000;

test('a record’s age follows from when the log had grown past it', () => {
  const log = createLogGrowth();
  log.add(0, 100, 40);
  assert.equal(log.ageMs(40), null, 'it may be years old, or a second');
  log.add(READ_MS, 130, 40);
  assert.equal(log.ageMs(40), READ_MS, 'it was there at the first reading');
  assert.equal(log.ageMs(129), 0);
  assert.equal(log.ageMs(114), READ_MS / 2, 'one record per second');
  assert.equal(log.ageMs(130), null, 'nobody has written it yet');
});

test('records written at an unknown time in a long gap count as new', () => {
  const log = createLogGrowth();
  log.add(0, 100, 100);
  log.add(20 * MINUTE, 200, 100);
  assert.equal(log.ageMs(100), 0);
});

test('for a consumer that is stuck for days, the age keeps growing, and another one’s is as exact as before', () => {
  const log = createLogGrowth();
  const writtenAt = 10 * MINUTE;
  let previous = 0;
  for (let at = 0; at <= 7 * 24 * 60 * MINUTE; at += READ_MS) {
    log.add(at, at / 1000, writtenAt / 1000); // a record per second
    if (at <= writtenAt) continue;
    const age = log.ageMs(writtenAt / 1000) ?? assert.fail();
    assert.ok(Math.abs(age - (at - writtenAt)) <= 1000, `${at}: ${age}`);
    assert.ok(age > previous);
    previous = age;
    if (at < writtenAt + 4 * MINUTE) continue;
    const other = log.ageMs((at - 3 * MINUTE) / 1000) ?? assert.fail();
    assert.ok(Math.abs(other - 3 * MINUTE) <= 1000, `${at}: ${other}`);
  }
});

test('a log that became shorter is another log', () => {
  const log = createLogGrowth();
  log.add(0, 100, 0);
  log.add(READ_MS, 10, 0);
  assert.equal(log.ageMs(5), null);
  assert.equal(log.end(), 10);
});
