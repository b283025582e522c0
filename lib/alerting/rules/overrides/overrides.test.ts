import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Topology } from '#lib/alerting/node-clusters.ts';
import type { RuleOverride } from '#lib/model/alerts/rule-override.ts';

import { BUILTIN_RULES, builtinRules } from '../builtin-rules.ts';
import { allGroups } from '../service/rule-groups.ts';
import type { FileOverride } from './overrides.ts';
import { thresholdOf, withThreshold } from './threshold.ts';
import { variantsOf } from './variants.ts';
import { overrideWarnings } from './warnings.ts';

const cluster = (id: string) => [id, { id, members: [{ node: `${id}-1` }, { node: 'shared' }] }] as const;
const topology = { clusters: new Map([cluster('a'), cluster('b')]), nodes: new Map() } as unknown as Topology;

/** A rule after `NodeDown` was tuned under an earlier release, which had another expression. */
const ruleAfter = (name: string, overrides: RuleOverride[], file: FileOverride[] = []) => {
  const stored = BUILTIN_RULES.get('NodeDown');
  assert.ok(stored);
  const draft = { ...stored, expr: 'earlier == 1', overrides };
  const edited = [{ id: stored.id, version: 2, change: 'edited', draft, at: 0, actor: null }] as const;
  const [group] = allGroups({ builtin: [builtinRules], files: [], settings: [], edited, overrides: file });
  const rule = group?.rules.find((each) => each.name === name);
  assert.ok(rule);
  return (node: string) => variantsOf(rule, () => topology)?.of({ node }) ?? rule;
};

test('an override survives an upgrade, and the rule gets its new expression', () => {
  const { expr, forMs } = ruleAfter('NodeDown', [{ forMs: 120_000 }])('a-1');
  assert.deepEqual([expr, forMs], [BUILTIN_RULES.get('NodeDown')?.expr, 120_000]);
});

test('an override for a cluster outranks one for all, and leaves shared and unknown nodes alone', () => {
  const of = ruleAfter(
    'NodeDown',
    [{ forMs: 2, severity: 'info' }],
    [
      { alert: 'NodeDown', clusters: ['a'], forMs: 3 },
      { alert: 'NodeDown', forMs: 1 },
    ],
  );
  assert.deepEqual(
    ['a-1', 'b-1', 'shared', 'nobody'].map((node) => of(node).forMs),
    [3, 2, 2, 2],
  );
  assert.equal(of('a-1').labels.severity, 'info');
});

test('warnings about the same outage wait as long as NodeDown, and say so', () => {
  const overrides = [
    { clusters: ['a'], forMs: 120_000 },
    { clusters: ['b'], forMs: 1000 },
  ];
  const of = ruleAfter('NodeSuspect', overrides);
  assert.deepEqual([of('a-1').forMs, of('b-1').forMs], [120_000, 10_000]);
  assert.match(of('a-1').annotations.description ?? '', /suspect for 2 minutes\.$/);
  assert.equal(ruleAfter('QuorumLost', overrides)('a-1').forMs, 0);
  assert.equal(ruleAfter('NodeSuspect', overrides, [{ alert: 'NodeSuspect', forMs: 5 }])('a-1').forMs, 5);
});

test('a threshold of seconds in place of days gets a warning', () => {
  const codesOf = (threshold: number): string[] => {
    const rule = ruleAfter('CertificateExpiring', [], [{ alert: 'CertificateExpiring', threshold }])('a-1');
    return overrideWarnings(rule, new Set(), new Set()).map(({ code }) => code);
  };
  assert.deepEqual([30, 3600, 604_800].map(codesOf), [['rule.unlikely-threshold'], [], []]);
});

test('every threshold of a built-in rule can be replaced', () => {
  const tunable = [...BUILTIN_RULES.values()].filter(({ expr }) => thresholdOf(expr) !== null);
  for (const name of ['LeaderChurn', 'CertificateExpiring', 'RedisReplicationLag'])
    assert.ok(
      tunable.some((rule) => rule.name === name),
      name,
    );
  for (const { name, expr } of tunable)
    assert.equal(thresholdOf(withThreshold(expr, -7.5))?.value, -7.5, name);
});
