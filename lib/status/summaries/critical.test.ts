import assert from 'node:assert/strict';
import { test } from 'node:test';

import { message } from '#lib/messages/message.ts';
import type { CriticalDto } from '#lib/status/critical-schema.ts';

import { NOTHING_CRITICAL, withCritical } from './critical.ts';
import { plainHeadline } from './headline.ts';
import type { Headline } from './headline.ts';

const VERDICT = message('ui.heading.nothing');
const firing = (incident: string | null): CriticalDto => ({
  count: 1,
  alerts: [{ id: 'a', rule: 'DiskFull', subject: 'db-1', incident, summary: null, acknowledgedBy: null }],
  probes: [],
});
const said = (mark: Headline['mark'], critical: CriticalDto): string[] => {
  const { title, cause } = withCritical(plainHeadline(mark, VERDICT), critical);
  return [title, ...cause].map((text) => (text === VERDICT ? 'verdict' : text.code));
};

test('a critical alert replaces “healthy”, comes before a lesser fault, and after an outage or its own incident', () => {
  assert.deepEqual(said('healthy', NOTHING_CRITICAL), ['verdict']);
  assert.deepEqual(said('healthy', firing('1')), ['critical.alert-of']);
  assert.deepEqual(said('degraded', firing(null)), ['critical.alert-of', 'verdict']);
  assert.deepEqual(said('degraded', firing('1')), ['verdict', 'critical.alert-of']);
  assert.deepEqual(said('at-risk', firing(null)), ['critical.alert-of', 'verdict']);
  assert.deepEqual(said('lost', firing(null)), ['verdict', 'critical.alert-of']);
});

test('so does a failing probe, before it has an alert', () => {
  const probes = [{ cluster: 'web', count: 1, target: 'https://shop.example' }];
  assert.deepEqual(said('healthy', { ...NOTHING_CRITICAL, probes }), ['critical.probes']);
  assert.deepEqual(said('up', { ...firing(null), probes }), ['critical.alert-of', 'critical.probes']);
});

test('unread probes put “healthy” in doubt, and hide neither a fault nor an alert', () => {
  const unread: CriticalDto = { ...NOTHING_CRITICAL, unread: 'probes' };
  assert.deepEqual(said('healthy', unread), ['critical.unread']);
  assert.equal(withCritical(plainHeadline('healthy', VERDICT), unread).mark, 'unknown');
  assert.deepEqual(said('degraded', unread), ['verdict']);
  assert.deepEqual(said('healthy', { ...firing(null), unread: 'probes' }), ['critical.alert-of']);
});
