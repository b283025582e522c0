import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';

import { hasAlertmanager, startAlertmanager } from '#bench/harness/alertmanager.ts';
import type { Alertmanager } from '#bench/harness/alertmanager.ts';
import { answer, eventually, startQuorate } from '#lib/engine/testdata/quorate.ts';
import type { Quorate } from '#lib/engine/testdata/quorate.ts';

/**
 * Quorate and an installed Alertmanager have the same routes and get the same requests, one after the other. Clients such
 * as Grafana and Karma must find everything in our responses that they find in Alertmanager's.
 */

const HOUR = 3_600_000;
const START = Date.now();
const inHours = (hours: number): string => new Date(START + hours * HOUR).toISOString();

const NOTIFY = {
  route: {
    receiver: 'team',
    group_by: ['alertname'],
    group_wait: '1h',
    routes: [
      { receiver: 'disks', matchers: ['job="disk"'], group_by: ['job', 'dc'], continue: true },
      { receiver: 'pager', matchers: ['severity="page"'], group_by: ['...'] },
    ],
  },
  receivers: [{ name: 'team' }, { name: 'disks' }, { name: 'pager' }],
  inhibit_rules: [
    { source_matchers: ['alertname="PowerLost"'], target_matchers: ['alertname="Dark"'], equal: ['dc'] },
  ],
};
const span = { startsAt: inHours(-1), endsAt: inHours(1) };
const ALERTS = [
  {
    labels: { alertname: 'Full', job: 'disk', dc: 'a', severity: 'page' },
    annotations: { summary: 'No space is left', runbook: '' },
    generatorURL: 'http://prometheus.example/graph?g0.expr=full',
    ...span,
  },
  { labels: { alertname: 'Full', job: 'disk', dc: 'b', instance: '' }, ...span },
  { labels: { alertname: 'PowerLost', dc: 'a' }, ...span },
  { labels: { alertname: 'Dark', dc: 'a' }, ...span },
  { labels: { alertname: 'Dark', dc: 'b', room: 'a "small"\\one' }, ...span },
  { labels: { alertname: 'Dark', dc: 'c', instance: 'lamp-2', job: 'lamps' }, ...span },
  { labels: { alertname: 'Dark', dc: 'c', instance: 'lamp-1', job: 'lamps' }, ...span },
  { labels: { job: 'nameless' }, ...span },
  { labels: { alertname: 'Over' }, startsAt: inHours(-2), endsAt: inHours(-1) },
];

interface Answer {
  readonly status: number;
  readonly body: unknown;
}
/** What one of them says about itself or about the time of a request; silences are known by their comment. */
const OWN = new Set(['id', 'updatedAt', 'endsAt', 'startsAt', 'silencedBy', 'mutedBy']);
const comparable = ({ status, body }: Answer): unknown => [
  status,
  JSON.parse(
    JSON.stringify(body, (key, value: unknown) =>
      OWN.has(key) || (key === 'generatorURL' && value === '') ? undefined : value,
    ),
  ),
];

describe('responses are like those of an installed Alertmanager', { skip: !hasAlertmanager() }, () => {
  let alertmanager: Alertmanager;
  let quorate: Quorate;
  const both = async (line: string, body?: unknown): Promise<{ ours: Answer; theirs: Answer }> => {
    const [method = '', address = ''] = line.split(' ', 2);
    const response = await fetch(alertmanager.url + address, {
      method,
      ...(body === undefined
        ? {}
        : { body: JSON.stringify(body), headers: { 'content-type': 'application/json' } }),
    });
    const text = await response.text();
    return {
      ours: await answer(line, body === undefined ? {} : { body }),
      theirs: { status: response.status, body: text === '' ? null : JSON.parse(text) },
    };
  };
  const assertSame = async (lines: readonly string[]): Promise<void> => {
    for (const line of lines) {
      const { ours, theirs } = await both(`GET /api/v2/${line}`);
      assert.deepEqual(comparable(ours), comparable(theirs), line);
    }
  };

  before(async () => {
    alertmanager = await startAlertmanager(NOTIFY);
    quorate = await startQuorate({ config: JSON.stringify({ notify: NOTIFY }) });
    const { ours, theirs } = await both('POST /api/v2/alerts', ALERTS);
    assert.deepEqual([ours.status, ours.body], [theirs.status, theirs.body]);
    const active = ALERTS.length - 1;
    await eventually('both have processed the alerts', async () => {
      const answers = Object.values(await both('GET /api/v2/alerts?unprocessed=false'));
      return answers.every(({ body }) => Array.isArray(body) && body.length === active);
    });
  });
  after(async () => {
    await quorate.stop();
    await alertmanager.stop();
  });

  test('every filter selects the same alerts and groups, in the same order', () =>
    assertSame(
      [
        '',
        'filter=job=disk',
        'filter=job%3D%22disk%22&filter=dc!=a',
        'filter=dc=~%22a%7Cb%22',
        'filter=dc!~%22a%7Cb%22',
        'filter=zone=%22%22',
        'filter=zone!=%22%22',
        'filter=room=%22a%20%5C%22small%5C%22%5C%5Cone%22',
        'receiver=disks',
        'receiver=disk',
        'receiver=.*s',
        'receiver=',
        'active=false',
        'active=no',
        'active=TRUE',
        'active=',
        'inhibited=false',
        'inhibited=0',
        'active=false&inhibited=false',
        'silenced=false',
      ].flatMap((query) => [`alerts?${query}`, `alerts/groups?${query}`]),
    ));

  test('an invalid request has the same status, and its error is a text', async () => {
    for (const line of ['filter=job', 'filter=job=~%22(%22', 'receiver=(']) {
      const { ours, theirs } = await both(`GET /api/v2/alerts?${line}`);
      assert.deepEqual([ours.status, typeof ours.body], [theirs.status, typeof theirs.body], line);
    }
  });

  test('of a batch, the valid alerts are taken and the others are refused', async () => {
    const valid = { labels: { alertname: 'Valid' }, ...span };
    for (const [i, invalid] of [
      { labels: {} },
      { labels: { alertname: '' } },
      { labels: { alertname: 'Reversed' }, startsAt: inHours(2), endsAt: inHours(1) },
    ].entries()) {
      const batch = [invalid, { ...valid, labels: { ...valid.labels, batch: String(i) } }];
      const { ours, theirs } = await both('POST /api/v2/alerts', batch);
      assert.deepEqual(ours, theirs);
      await eventually('both have the valid one', async () => {
        const answers = Object.values(await both(`GET /api/v2/alerts?filter=batch=${i}`));
        return answers.every(({ body }) => Array.isArray(body) && body.length === 1);
      });
    }
  });

  test('silences are accepted and refused alike, and listed by their matchers', async () => {
    const silence = {
      matchers: [{ name: 'dc', value: 'b', isRegex: false }],
      ...span,
      createdBy: 'ann',
      comment: 'new lamps',
    };
    for (const changes of [
      {},
      { comment: 'by pattern', matchers: [{ name: 'dc', value: 'b.*', isRegex: true, isEqual: true }] },
      {
        comment: 'all others',
        matchers: [
          { name: 'dc', value: 'a|b', isRegex: true, isEqual: false },
          { name: 'alertname', value: 'Dark', isRegex: false },
        ],
      },
      { comment: 'later', startsAt: inHours(0.5) },
      { matchers: [{ name: 'dc', value: '', isRegex: false }] },
      { matchers: [{ name: 'dc', value: '.*', isRegex: true }] },
      { matchers: [{ name: 'dc', value: '(', isRegex: true }] },
      { startsAt: inHours(2) },
      { endsAt: inHours(-0.5) },
      { endsAt: '0001-01-01T00:00:00Z' },
      { id: '6f0b6a0e-0000-4000-8000-000000000000' },
    ]) {
      const { ours, theirs } = await both('POST /api/v2/silences', { ...silence, ...changes });
      assert.equal(ours.status, theirs.status, JSON.stringify([changes, ours, theirs]));
    }
    const byComment = ({ status, body }: Answer): unknown => {
      assert.equal(status, 200);
      const list = comparable({ status, body }) as [number, { comment: string }[]]; // the documented shape
      return list[1].toSorted((a, b) => (a.comment < b.comment ? -1 : 1));
    };
    for (const query of ['', 'filter=dc=b', 'filter=dc=~%22b.*%22', 'filter=dc=b&filter=alertname=Dark']) {
      const { ours, theirs } = await both(`GET /api/v2/silences?${query}`);
      assert.deepEqual(byComment(ours), byComment(theirs), query);
    }
    await assertSame(['alerts?silenced=false', 'alerts?active=false', 'alerts/groups?silenced=false']);
  });
});
