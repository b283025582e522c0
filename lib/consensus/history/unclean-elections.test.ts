import assert from 'node:assert/strict';
import { test } from 'node:test';

import { renderText } from '#lib/messages/render.ts';

import { createUncleanElections } from './unclean-elections.ts';

const make = () => {
  const elections = createUncleanElections('events', 'partition');
  return (electionsReadTo: string | null, ...uncleanElections: string[]): string[] => {
    const reading = {
      node: 'a',
      endpoint: 'elections',
      sentAt: 0,
      observedAt: 0,
      error: null,
      isDenied: false,
    };
    elections.take({ ...reading, fields: { electionsReadTo, uncleanElections } });
    return elections.events().map(({ title }) => renderText(title, 'en'));
  };
};

test('unclean elections are reported once, together, and only those since the first reading', () => {
  const take = make();
  assert.deepEqual(take('100', '90 orders-0'), [], 'that was before this monitor');
  assert.deepEqual(take('110'), []);
  assert.deepEqual(take('120', '110 orders-1', '111 orders-1'), [
    'Replicas that weren’t in sync took over 1 partition of events: orders-1. Records may be lost.',
  ]);
  assert.deepEqual(take('130', '110 orders-1'), [], 'another connection reads the end of the log again');
  assert.deepEqual(take('140', ...[0, 1, 2, 3, 4].map((i) => `13${i} t-${i}`)), [
    'Replicas that weren’t in sync took over 5 partitions of events: t-0, t-1, t-2, …. Records may be lost.',
  ]);
});

test('without the permission to read the log, or with a malformed entry, nothing is reported', () => {
  const take = make();
  assert.deepEqual(take(null), []);
  assert.deepEqual(take('10'), []);
  assert.deepEqual(take(null, '11 t-0'), []);
  assert.deepEqual(take('20', 't-0', '', '-1 t-0', 'x t-0'), []);
});
