import assert from 'node:assert/strict';
import { test } from 'node:test';

import { ReceiverDraftSchema } from '#lib/alerting/receivers/api/schema.ts';
import { RuleDraftSchema, RuleOverridesSchema } from '#lib/alerting/rules/api/schema.ts';
import { freshFolder, START } from '#lib/detection/service/testdata/monitor.ts';
import { receiverDraft } from '#lib/engine/testdata/engine.ts';
import { iso } from '#lib/http/dto.ts';
import { problemText } from '#lib/config/problem.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { startIncidentMonitor } from '../testdata/incident-monitor.ts';

const FAR = 8.7e15;
const TOO_LONG = /at most 300 years/;

test('a stored receiver that waits beyond the calendar doesn’t break the list of alerts', async () => {
  const monitor = await startIncidentMonitor(
    { route: { receiver: 'a' }, receivers: [{ name: 'a' }] },
    freshFolder(),
    START,
    [],
  );
  try {
    // The service stores what the API of earlier releases let through.
    const draft = { ...receiverDraft, groupWaitMs: FAR };
    await monitor.alerting.receivers.edit({
      id: null,
      change: 'created',
      draft,
      expected: null,
      actor: 'local',
    });
    await monitor.fire('a');

    assert.match(JSON.stringify(await monitor.listed()), /"nextAt":"9999-12-31T23:59:59.999Z"/);
  } finally {
    await monitor.stop();
  }
});

test('every number can be written as a time of RFC 3339', () => {
  for (const at of [FAR, -FAR, Infinity, Number.NaN, Date.UTC(10_000, 0)]) assert.match(iso(at), /^\d{4}-/);
});

test('waits beyond the calendar are refused, in the API and in the file', () => {
  const results = [
    ...['groupWaitMs', 'groupIntervalMs', 'repeatIntervalMs', 'escalateAfterMs'].map((key) =>
      ReceiverDraftSchema.safeParse({ ...receiverDraft, [key]: FAR }),
    ),
    ...['forMs', 'keepFiringForMs'].map((key) =>
      RuleDraftSchema.safeParse({ group: 'a', name: 'A', expr: 'up', [key]: FAR }),
    ),
    RuleOverridesSchema.safeParse({ overrides: [{ forMs: FAR }] }),
  ];
  for (const { error } of results) assert.match(String(error?.message), TOO_LONG);
  for (const text of [
    ...['group_wait', 'group_interval', 'repeat_interval', 'escalate_after'].map(
      (key) => `notify: { route: { receiver: a, ${key}: 999999y }, receivers: [{ name: a }] }`,
    ),
    'notify: { global: { resolve_timeout: 999999y }, route: { receiver: a }, receivers: [{ name: a }] }',
    'rule_overrides: [{ alert: NodeDown, for: 999999y }]',
  ]) {
    const loaded = loadConfig(text, 'q.yml');
    assert.match(loaded.ok ? '' : loaded.problems.map(problemText).join(), TOO_LONG, text);
  }
});
