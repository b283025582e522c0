import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Topology } from '#lib/alerting/node-clusters.ts';
import { runSync } from '#lib/model/task.ts';

import { evaluateAlerts } from '../alerting.ts';
import type { Templates } from '../alerting.ts';
import { builtinRules } from '../builtin-rules.ts';
import type { Alert } from '../rule.ts';
import { allGroups } from '../service/rule-groups.ts';
import type { FileOverride } from './overrides.ts';
import { variantsOf } from './variants.ts';

const templates: Templates = {
  *expand(_name, text) {
    yield;
    return text;
  },
};

const topologyOf = (members: Record<string, string[]>): Topology =>
  ({
    clusters: new Map(
      Object.entries(members).map(([id, nodes]) => [
        id,
        { id, system: id === 'web' ? 'heartbeats' : 'etcd', members: nodes.map((node) => ({ node })) },
      ]),
    ),
    nodes: new Map(),
  }) as unknown as Topology;
const USUAL = topologyOf({ kv: ['kv-1', 'kv-2', 'kv-3'], lone: ['lone-1'], web: ['web-1', 'web-2'] });
const DEAD = ['kv-1', 'lone-1', 'web-1'];

const evaluate = (
  overrides: FileOverride[],
  topology = USUAL,
  before: ReadonlyMap<string, Alert> = new Map(),
): ReadonlyMap<string, Alert> => {
  const [group] = allGroups({ builtin: [builtinRules], files: [], settings: [], edited: [], overrides });
  const rule = group?.rules.find(({ name }) => name === 'NodeDown') ?? assert.fail();
  const vector = DEAD.map((node) => ({ labels: { node }, value: 1, at: 0 }));
  const variants = variantsOf(rule, () => topology);
  return runSync(evaluateAlerts({ ...rule, variants }, vector, before, 0, templates)).alerts;
};
const severitiesOf = (alerts: ReadonlyMap<string, Alert>): string[] =>
  [...alerts.values()].map(
    ({ labels, state }) => `${labels.node} ${state === 'firing' ? labels.severity : state}`,
  );

test('a dead member is a warning, and a dead check or lone server is critical', () => {
  assert.deepEqual(severitiesOf(evaluate([])), ['kv-1 warning', 'lone-1 critical', 'web-1 critical']);
});

test('members that come or go during an outage don’t change its alert', () => {
  const changed = topologyOf({ kv: ['kv-2', 'kv-3'], lone: ['lone-1', 'lone-2'], web: ['web-1'] });
  assert.deepEqual(evaluate([], changed, evaluate([])), evaluate([]));
});

test('an override decides the severity, for all or for one cluster, also of an alert that fires', () => {
  for (const clusters of [undefined, ['kv']])
    assert.deepEqual(
      severitiesOf(evaluate([{ alert: 'NodeDown', clusters, severity: 'critical' }], USUAL, evaluate([]))),
      ['kv-1 resolved', 'lone-1 critical', 'web-1 critical', 'kv-1 critical'],
    );
  assert.equal(severitiesOf(evaluate([{ alert: 'NodeDown', forMs: 0 }]))[0], 'kv-1 warning');
});
