import assert from 'node:assert/strict';
import { test } from 'node:test';

import { renderText } from '#lib/messages/render.ts';
import type { NewEvent } from '#lib/model/event.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { createStateLog } from '#lib/storage/state-log.ts';

import type { AlertTransition } from '../alerting.ts';
import { limitText } from '../expr.ts';
import type { Alert, Rule } from '../rule.ts';
import { createTransitionStore, suppressionEvent } from './transition-store.ts';
import type { Suppression } from './transition-store.ts';

const MINUTE = 60_000;
const START = Date.parse('2026-03-01T00:00:00Z');
const RULE: Rule = {
  id: 'r',
  source: 'ui',
  file: null,
  version: 1,
  group: 'g',
  kind: 'alert',
  name: 'Slow',
  expr: 'latency > 3',
  forMs: 5 * MINUTE,
  keepFiringForMs: 0,
  labels: {},
  annotations: {},
  enabled: true,
};
const alertOf = (changes: Partial<Alert> = {}): Alert => ({
  id: 'r/1',
  ruleId: 'r',
  labels: { alertname: 'Slow', node: 'kv-1' },
  annotations: {},
  state: 'firing',
  activeAt: START,
  firedAt: null,
  resolvedAt: null,
  keptSince: null,
  value: 4,
  ...changes,
});

/** The events of the log after these transitions, ten minutes after the start. */
const eventsOf = async (
  transitions: readonly AlertTransition[],
  suppression: Suppression = { silencedBy: [], inhibitedBy: null },
): Promise<NewEvent[]> => {
  const events: NewEvent[] = [];
  const now = START + 10 * MINUTE;
  const log = createStateLog({
    clock: { wall: () => now, mono: () => now },
    boot: 'b',
    monitor: 'm',
    signal: new AbortController().signal,
    commit: async (change) => void events.push(...(change.events ?? [])),
  });
  const store = createTransitionStore({
    log,
    notifications: { changeFor: () => ({}) },
    termsOf: ({ expr }) => ({ limit: limitText(expr) }),
    incidentOf: () => undefined,
    suppressionOf: () => suppression,
  });
  await store(transitions, () => RULE);
  return events;
};
const spaced = (text: string): string => text.replaceAll('\u00a0', ' ');
const recorded = (events: readonly Pick<NewEvent, 'kind' | 'title'>[]): string[][] =>
  events.map(({ kind, title }) => [
    kind,
    ...(['en', 'zh'] as const).map((lang) => spaced(renderText(title, lang))),
  ]);

test('the log tells the life of an alert, in the language of the reader', async () => {
  const firedAt = START + 5 * MINUTE;
  const life: readonly AlertTransition[] = [
    { alert: alertOf({ state: 'pending' }), from: 'inactive', to: 'pending' },
    { alert: alertOf({ firedAt }), from: 'pending', to: 'firing' },
    { alert: alertOf({ state: 'resolved', firedAt }), from: 'firing', to: 'resolved' },
    { alert: alertOf({ state: 'resolved', firedAt }), from: 'resolved', to: 'inactive' },
    { alert: alertOf({ state: 'pending' }), from: 'pending', to: 'inactive' },
  ];
  assert.deepEqual(recorded(await eventsOf(life)), [
    [
      'alert.pending',
      'Slow is pending for kv-1 and fires after 5 min.',
      'kv-1：Slow 待触发，持续 5 分钟后触发。',
    ],
    ['alert.firing', 'Slow is firing for kv-1.', 'kv-1：Slow 已触发。'],
    ['alert.resolved', 'Slow resolved for kv-1 after 5 min.', 'kv-1：Slow 已恢复，持续了 5 分钟。'],
    [
      'alert.resolved',
      'Slow cleared for kv-1 after 10 min without firing.',
      'kv-1：Slow 未触发即恢复，持续了 10 分钟。',
    ],
  ]);
});

test('an event is as severe as the alert that fires, and belongs to its node and cluster', async () => {
  const of = async (labels: Labels) => {
    const [event] = await eventsOf([{ alert: alertOf({ labels }), from: 'inactive', to: 'firing' }]);
    return [event?.severity, event?.cluster, event?.node];
  };
  const cases: readonly (readonly [Labels, readonly unknown[]])[] = [
    [{}, ['warning', null, null]],
    [{ severity: 'page', cluster: 'kv', node: 'kv-1' }, ['critical', 'kv', 'kv-1']],
    [{ severity: 'CRITICAL', cluster: 'No cluster id' }, ['critical', null, null]],
    [{ severity: 'none' }, ['info', null, null]],
    [{ severity: 'constructor' }, ['warning', null, null]],
  ];
  for (const [labels, expected] of cases)
    assert.deepEqual(await of(labels), expected, JSON.stringify(labels));
  const [over] = await eventsOf([{ alert: alertOf(), from: 'firing', to: 'resolved' }]);
  assert.equal(over?.severity, 'info', 'the end of an alert alarms nobody');
});

test('a sentence names what the alert is about: the node, or else the next larger place', async () => {
  const labels = { job: 'j', monitor: 'm', instance: 'i:1', cluster: 'c', node: 'n' };
  const names = ['job', 'monitor', 'cluster', 'instance', 'node'] as const;
  const titles = await Promise.all(
    [0, 1, 2, 3, 4, 5].map(async (count) => {
      const some = Object.fromEntries(names.slice(0, count).map((name) => [name, labels[name]]));
      const alert = alertOf({ labels: { alertname: 'Slow', ...some } });
      const [event] = await eventsOf([{ alert, from: 'inactive', to: 'firing' }]);
      return event === undefined ? '' : renderText(event.title, 'en');
    }),
  );
  assert.deepEqual(titles, [
    'Slow is firing.',
    ...['j', 'm', 'c', 'i:1', 'n'].map((subject) => `Slow is firing for ${subject}.`),
  ]);
});

test('an alert that starts to fire while it is silenced or inhibited says so at once', async () => {
  const begin = [{ alert: alertOf(), from: 'pending', to: 'firing' }] as const;
  const silenced = await eventsOf(begin, { silencedBy: ['s1'], inhibitedBy: 'other' });
  assert.deepEqual(recorded(silenced)[1], [
    'alert.suppressed',
    'Slow is silenced for kv-1.',
    'kv-1：Slow 已静默。',
  ]);
  assert.partialDeepStrictEqual(silenced[1]?.detail, {
    alert: { state: 'suppressed', silencedBy: ['s1'], inhibitedBy: 'other' },
  });
  const inhibited = await eventsOf(begin, { silencedBy: [], inhibitedBy: 'other' });
  assert.equal(recorded(inhibited)[1]?.[1], 'Slow is inhibited for kv-1 by another alert.');
  const end = [{ alert: alertOf(), from: 'firing', to: 'resolved' }] as const;
  assert.equal((await eventsOf(end, { silencedBy: ['s1'], inhibitedBy: null })).length, 1);
});

test('the end of a suppression names what had caused it', async () => {
  const [{ detail } = assert.fail()] = await eventsOf([{ alert: alertOf(), from: 'pending', to: 'firing' }]);
  assert.partialDeepStrictEqual(detail, { alert: { value: 4, limit: '> 3', forMs: 5 * MINUTE } });
  const status = {
    id: 'r/1',
    ruleId: 'r',
    rule: 'Slow',
    state: 'suppressed' as const,
    severity: 'warning' as const,
    labels: { node: 'kv-1' },
    annotations: {},
    since: START,
    firedAt: START,
    value: 4,
    limit: null,
    forMs: 0,
  };
  const none = { silencedBy: [], inhibitedBy: null };
  assert.deepEqual(
    recorded([
      suppressionEvent({ ...status, silencedBy: ['s1'] }, none),
      suppressionEvent({ ...status, silencedBy: [], inhibitedBy: 'other' }, none),
    ]).map(([kind, english]) => [kind, english]),
    [
      ['alert.unsuppressed', 'Slow is no longer silenced for kv-1.'],
      ['alert.unsuppressed', 'Slow is no longer inhibited for kv-1.'],
    ],
  );
});

test('a value that is no number is unknown, and a duration is never negative', async () => {
  const [firing, over] = await eventsOf([
    { alert: alertOf({ value: Number.NaN }), from: 'pending', to: 'firing' },
    { alert: alertOf({ firedAt: START + 60 * MINUTE }), from: 'firing', to: 'resolved' }, // the clock was set back
  ]);
  assert.partialDeepStrictEqual(firing?.detail, { alert: { value: null } });
  assert.equal(
    over === undefined ? '' : spaced(renderText(over.title, 'en')),
    'Slow resolved for kv-1 after 0 ms.',
  );
});
