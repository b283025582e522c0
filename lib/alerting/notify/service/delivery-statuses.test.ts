import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Alert } from '#lib/alerting/rules/rule.ts';
import type { OutboxRow } from '#lib/storage/state/state-store.ts';

import { createDeliveryStatuses } from './delivery-statuses.ts';

const row = (changes: Partial<OutboxRow>): OutboxRow => ({
  key: 'k',
  receiver: 'ops',
  webhook: 0,
  groupId: 'g',
  payload: new Uint8Array(),
  alerts: ['a'],
  state: 'waiting',
  attempts: 0,
  nextAt: 0,
  createdAt: 100,
  settledAt: null,
  lastError: null,
  ...changes,
});
const alertsOf = (firedAt: number): ReadonlyMap<string, Alert> =>
  new Map([
    [
      'a',
      {
        id: 'a',
        ruleId: 'r',
        labels: {},
        annotations: {},
        state: 'firing',
        activeAt: 0,
        firedAt,
        resolvedAt: null,
        keptSince: null,
        value: 1,
      },
    ],
  ]);
const alerts = alertsOf(50);
const create = () => createDeliveryStatuses((id) => `the ${id}`);

test('a message says when it was created until it is accepted or given up, and nothing before it is sent', () => {
  const statuses = create();
  const states = [
    row({}),
    row({ attempts: 1, lastError: 'answered 503' }),
    row({ attempts: 2, state: 'sent', settledAt: 300 }),
    row({ attempts: 2, state: 'failed', settledAt: 400, lastError: 'answered 404' }),
  ].map((each) => {
    statuses.keep(each, alerts);
    return statuses.ofAlert('a');
  });
  const receiver = 'the ops';
  assert.deepEqual(states, [
    { state: 'waiting', receiver, at: null, error: null },
    { state: 'waiting', receiver, at: 100, error: 'answered 503' },
    { state: 'sent', receiver, at: 300, error: null },
    { state: 'failed', receiver, at: 400, error: 'answered 404' },
  ]);
});

test('the newest message about an alert counts, even if an older one is settled after it', () => {
  const statuses = create();
  statuses.keep(row({ createdAt: 200, attempts: 1, state: 'sent', settledAt: 210 }), alerts);
  statuses.keep(row({ createdAt: 100, attempts: 9, state: 'failed', settledAt: 500 }), alerts);
  assert.equal(statuses.ofAlert('a')?.state, 'sent');
});

test('a message about an earlier firing, or about an alert that is over, says nothing of the alert', () => {
  const statuses = create();
  const sent = row({ attempts: 1, state: 'sent', settledAt: 110, alerts: ['a', 'gone'] });
  statuses.keep(sent, alertsOf(150));
  assert.equal(statuses.ofAlert('a'), null);
  assert.equal(statuses.ofAlert('gone'), null);
  statuses.keep(sent, alerts);
  statuses.forget('a');
  assert.equal(statuses.ofAlert('a'), null);
});

test('each integration of a receiver has its own last attempt; messages that wait are none', () => {
  const statuses = create();
  statuses.keep(row({ attempts: 1, state: 'sent', settledAt: 110 }), alerts);
  statuses.keep(row({ createdAt: 200 }), alerts);
  statuses.keep(row({ webhook: 1, attempts: 1, lastError: 'answered 500' }), alerts);
  assert.deepEqual(
    [0, 1, 2].map((webhook) => {
      const last = statuses.ofReceiver('ops', webhook);
      return last === null ? null : [last.state, last.error];
    }),
    [['sent', null], ['waiting', 'answered 500'], null],
  );
  assert.equal(statuses.waiting(null), null);
  assert.equal(statuses.waiting('ops')?.receiver, 'the ops');
});
