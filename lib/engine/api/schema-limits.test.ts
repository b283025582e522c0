import assert from 'node:assert/strict';
import { test } from 'node:test';

import { ReceiverDraftSchema } from '#lib/alerting/receivers/api/schema.ts';
import { RECEIVER_TYPES } from '#lib/alerting/receivers/registry.ts';
import { WatchRequestSchema } from '#lib/targets/api/schema.ts';

const LONG = 'x'.repeat(10_000);

test('limits every text of a target and of a receiver, because both are stored and listed', () => {
  const target = { kind: 'exporter', address: '10.0.0.1:9100', path: '/metrics', name: 'node' };
  const receiver = {
    name: 'on-call',
    url: 'https://hooks.example/a?b=c',
    matchers: ['severity="critical"'],
    groupBy: ['alertname', 'cluster'],
  };
  assert.ok(WatchRequestSchema.safeParse(target).success);
  assert.ok(ReceiverDraftSchema.safeParse(receiver).success);
  for (const change of [{ address: `${LONG}:1` }, { path: `/${LONG}` }, { name: LONG }])
    assert.equal(
      WatchRequestSchema.safeParse({ ...target, ...change }).success,
      false,
      Object.keys(change)[0],
    );
  for (const change of [
    { name: LONG },
    { url: `https://hooks.example/${LONG}` },
    { matchers: [`severity="${LONG}"`] },
    { matchers: Array.from({ length: 1000 }, () => 'a="b"') },
    { groupBy: [LONG] },
    { groupBy: Array.from({ length: 1000 }, (_, i) => `label_${i}`) },
  ])
    assert.equal(
      ReceiverDraftSchema.safeParse({ ...receiver, ...change }).success,
      false,
      JSON.stringify(change).slice(0, 40),
    );
});

test('accepts the examples in the form of each receiver type, and limits their length', () => {
  for (const { kind, fields } of RECEIVER_TYPES) {
    const examples = Object.fromEntries(fields.map(({ name, example }) => [name, example]));
    const receiver = { name: 'on-call', kind, ...examples };
    assert.deepEqual(ReceiverDraftSchema.safeParse(receiver).error, undefined, kind);
    for (const { name, input } of fields) {
      const long = { ...receiver, [name]: input === 'url' ? `https://hooks.example/${LONG}` : LONG };
      assert.equal(ReceiverDraftSchema.safeParse(long).success, false, `${kind} ${name}`);
    }
  }
  assert.equal(ReceiverDraftSchema.safeParse({ name: 'on-call', kind: 'fax' }).success, false);
});
