import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Reading } from '#lib/model/clusters/reading.ts';
import type { Ms } from '#lib/model/time.ts';

import { createReadings } from './readings.ts';

const readingOf = (endpoint: string, observedAt: Ms, more: Partial<Reading> = {}): Reading => ({
  ...{ node: 'a', endpoint, sentAt: observedAt, observedAt, error: null, isDenied: false, fields: {} },
  ...more,
});
const start = () => createReadings({ status: 1500, members: 7000, metrics: 7000 });

test('of several endpoints, the first one that has a value decides', () => {
  const readings = start();
  readings.take(readingOf('metrics', 0, { fields: { term: 6, pending: 3, leader: 'b' } }));
  readings.take(readingOf('status', 0, { fields: { term: 7, leader: null } }));
  assert.deepEqual(readings.known('a'), { term: 7, leader: 'b', pending: 3 });
  readings.take(readingOf('status', 500, { fields: { term: 8 } }));
  assert.equal(readings.known('a').term, 8);
  assert.deepEqual([readings.known('b'), readings.nodes()], [{}, ['a']]);
});

test('a response is current for its interval and timeout, and known for ever', () => {
  const readings = start();
  readings.take(readingOf('metrics', 0, { fields: { pending: 3 } }));
  readings.take(readingOf('status', 0, { fields: { term: 7 } }));
  const currentAt = (now: Ms): string[] => readings.fresh('a', now).map(({ endpoint }) => endpoint);
  assert.deepEqual(
    [1500, 1501, 7000, 7001].map((now) => currentAt(now).join()),
    ['status,metrics', 'metrics', 'metrics', ''],
  );
  assert.equal(readings.known('a').term, 7);
});

test('a status that took more than a second comes from a process that was suspended', () => {
  const readings = start();
  assert.equal(readings.take(readingOf('status', 5000, { sentAt: 4000 })), true);
  assert.equal(readings.take(readingOf('status', 9000, { sentAt: 7999 })), false);
  assert.equal(readings.take(readingOf('metrics', 9000, { sentAt: 5000 })), true, 'others may be slow');
});

test('an error lasts until the same endpoint responds again; only a refusal is shown beside a status', () => {
  const readings = start();
  readings.take(readingOf('status', 0));
  readings.take(readingOf('metrics', 0, { error: 'timeout' }));
  readings.take(readingOf('members', 0, { error: 'answered 403', isDenied: true }));
  assert.deepEqual([readings.error('a'), readings.denial('a')], ['answered 403', 'answered 403']);
  readings.take(readingOf('members', 500));
  assert.deepEqual([readings.error('a'), readings.denial('a')], ['timeout', null]);
  readings.take(readingOf('metrics', 500));
  assert.deepEqual([readings.error('a'), readings.error('b')], [null, null]);
});

test('a denied request about the whole cluster is forgotten once another member is asked', () => {
  const readings = createReadings({ own: 1000, all: 1000 }, 1000, ['all']);
  const asked = { endpoint: 'all', sentAt: 0, observedAt: 1, fields: {} };
  readings.take({ ...asked, node: 'a', error: 'wrong password', isDenied: true });
  assert.equal(readings.denial('a'), 'wrong password');
  readings.take({ ...asked, node: 'b', error: null, isDenied: false });
  assert.equal(readings.denial('a'), null);
});

test('an endpoint that a member lacks isn’t blamed when its status is late', () => {
  const readings = start();
  readings.take(readingOf('metrics', 0, { error: '404', isAbsent: true }));
  assert.equal(readings.error('a'), '404');
  readings.take(readingOf('status', 0, { fields: { term: 7 } }));
  assert.equal(readings.error('a'), null);
});
