import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import { parse } from 'yaml';

import { skipWithout } from '#bench/harness/program.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { alertmanagerView } from './alertmanager.ts';
import type { RoutedAlert } from './routed-alert.ts';
import { parseMatchers } from './matcher.ts';
import { groupLabelsOf, routesFor } from './route.ts';
import type { Receiver, Route } from './route.ts';
import type { Routing } from './trees.ts';

const routeTo = (receiver: string, matchers = '', more: Partial<Route> = {}): Route => ({
  receiver,
  matchers: parseMatchers(matchers),
  groupBy: ['alertname'],
  groupWaitMs: 10_000,
  groupIntervalMs: 300_000,
  repeatIntervalMs: 14_400_000,
  continue: false,
  routes: [],
  ...more,
});
const receivers = new Map<string, Receiver>(
  [
    ['file:ops', 'ops'],
    ['file:pager', 'pager'],
    ['channel:1', 'ops'],
    ['channel:2', 'nobody'],
  ].map(([id = '', name = '']) => [id, { id, name, integrations: [] }]),
);
/** A receiver from the UI has a tree of its own, whose root has no receiver. */
const ownTree = (receiver: string, matchers: string): Route =>
  routeTo('', '', { groupBy: [], routes: [routeTo(receiver, matchers, { continue: true, groupBy: null })] });

const ROUTING: Routing = {
  routes: [
    routeTo('file:ops', '', {
      routes: [
        routeTo('file:pager', 'severity="page"', { continue: true }),
        routeTo('file:pager', 'team=~"db|kv"', { groupBy: ['team'] }),
      ],
    }),
    ownTree('channel:1', 'severity!="info"'),
    ownTree('channel:2', 'note="it’s \\"5\\"\\\\n"'),
  ],
  receivers,
};
const alertOf = (labels: Readonly<Record<string, string>>): RoutedAlert => ({
  id: 'a',
  labels: { alertname: 'A', ...labels },
  annotations: {},
  startsAt: 0,
  endsAt: null,
  changedAt: 0,
  generatorUrl: '',
});
const ALERTS = [
  {},
  { severity: 'page' },
  { severity: 'info' },
  { severity: 'page', team: 'kv' },
  { severity: 'info', note: 'it’s "5"\\n' },
].map(alertOf);

test('receivers of the same name are kept apart, and none is called nobody but the one of unrouted alerts', () => {
  assert.deepEqual(alertmanagerView(ROUTING).receivers, [
    'nobody',
    'ops',
    'pager',
    'ops (channel:1)',
    'nobody (channel:2)',
  ]);
});

test('an alert is in one group of each receiver that it goes to, or in that of nobody', () => {
  const { placesOf } = alertmanagerView({ ...ROUTING, routes: ROUTING.routes.slice(1) });
  assert.deepEqual(placesOf(alertOf({ severity: 'info' })), [{ receiver: 'nobody', labels: {} }]);
  assert.deepEqual(placesOf(alertOf({ severity: 'page' })), [
    { receiver: 'ops (channel:1)', labels: { alertname: 'A', severity: 'page' } },
  ]);
});

test('the configuration that clients are shown routes every alert to the same groups', () => {
  const { config, placesOf } = alertmanagerView(ROUTING);
  const loaded = loadConfig(JSON.stringify({ notify: parse(config) }), 'quorate.yml');
  assert.ok(loaded.ok, JSON.stringify(loaded));
  const { notify } = loaded.config;
  assert.ok(notify !== null);
  const nameOf = new Map(notify.receivers.map(({ id, name }) => [id, name]));
  for (const alert of ALERTS)
    assert.deepEqual(
      routesFor(notify.route, alert.labels).map(({ route }) => ({
        receiver: nameOf.get(route.receiver),
        labels: groupLabelsOf(route, alert.labels),
      })),
      placesOf(alert),
      JSON.stringify(alert.labels),
    );
});

const skip = skipWithout('amtool');

test('Alertmanager accepts the configuration, and routes alerts alike', { skip }, (t) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-amtool-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const file = path.join(folder, 'alertmanager.yml');
  const { config, placesOf } = alertmanagerView(ROUTING);
  writeFileSync(file, config);
  const { status, stdout, stderr } = spawnSync('amtool', ['check-config', file], { encoding: 'utf8' });
  assert.equal(status, 0, stdout + stderr);
  for (const alert of ALERTS.slice(0, 4)) {
    const labels = Object.entries(alert.labels).map((pair) => pair.join('='));
    const ran = spawnSync('amtool', ['config', 'routes', 'test', `--config.file=${file}`, ...labels], {
      encoding: 'utf8',
    });
    assert.equal(
      ran.stdout.trim(),
      placesOf(alert)
        .map(({ receiver }) => receiver)
        .join(','),
    );
  }
});
