import assert from 'node:assert/strict';
import { test } from 'node:test';

import { z } from 'zod';

import type { WebhookPayload } from '../notify/payload.ts';
import { ReceiverDraftSchema } from './api/schema.ts';
import { receiverTypeOf } from './registry.ts';
import { firing } from './testdata/vendor.ts';

const ADDRESS = 'http://127.0.0.1:1/alerts';
const SETTINGS = {
  pagerduty: { routing_key: 'k' },
  opsgenie: { api_key: 'k' },
  pushover: { user_key: 'u', token: 't' },
  ntfy: { url: ADDRESS },
  gotify: { url: ADDRESS, token: 't' },
};

const requestFields = z.object({
  body: z.object({
    priority: z.unknown().optional(),
    payload: z.object({ severity: z.string() }).optional(),
  }),
});

/** @param severities one for each alert; those that begin with `was` have resolved */
const prioritiesOf = (severities: readonly string[], own = {}): unknown[] => {
  const message: WebhookPayload = {
    ...firing,
    commonLabels: {},
    alerts: severities.flatMap((text) =>
      firing.alerts.slice(0, 1).map((alert) => ({
        ...alert,
        status: text.startsWith('was ') ? 'resolved' : 'firing',
        labels: { severity: text.replace('was ', '') },
      })),
    ),
  };
  return Object.entries(SETTINGS).map(([kind, settings]) => {
    const { body } = requestFields.parse(receiverTypeOf(kind).request({ ...settings, ...own }, message, 0));
    return body.payload?.severity ?? body.priority;
  });
};

test('a message has the priority of its most severe firing alert', () => {
  assert.deepEqual(prioritiesOf(['warning', 'critical', 'info']), ['critical', 'P1', 2, 5, 8]);
  assert.deepEqual(prioritiesOf(['was critical', 'info', 'warning']), ['warning', 'P3', 0, 3, 4]);
});

test('an unknown severity isn’t made quiet', () => {
  assert.deepEqual(prioritiesOf(['warning', 'high']), ['error', undefined, 2, 4, 8]);
});

test('the user’s own priority wins', () => {
  const own = { severity: 'info', priority: '1' };
  assert.deepEqual(prioritiesOf(['critical'], own).slice(0, 3), ['info', '1', 1]);
});

test('an on-call service that is added through the API gets one page for each incident', () => {
  assert.equal(ReceiverDraftSchema.parse({ name: 'a', kind: 'opsgenie', api_key: 'k' }).byIncident, true);
  assert.equal(ReceiverDraftSchema.parse({ name: 'a', url: ADDRESS }).byIncident, false);
});
