import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Topology } from '#lib/alerting/node-clusters.ts';
import { matchesAll, parseMatchers } from '#lib/alerting/notify/matcher.ts';
import type { RuleOverride } from '#lib/model/alerts/rule-override.ts';
import { SYSTEMS } from '#lib/systems/registry.ts';

import { BUILTIN_RULES, builtinGroups, builtinRules } from '../builtin-rules.ts';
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

/** A rule of a system as it acts on a cluster. @param stored its own overrides from the UI; null: it was turned off there */
const systemRuleAfter = (
  name: string,
  file: FileOverride[],
  stored: RuleOverride[] | null = [],
  cluster = 'a',
) => {
  const usual = BUILTIN_RULES.get(name) ?? assert.fail(name);
  const draft = { ...usual, expr: 'earlier == 1', enabled: stored !== null, overrides: stored ?? [] };
  const edited = [{ id: usual.id, version: 2, change: 'edited', draft, at: 0, actor: null }] as const;
  const builtin = builtinGroups(new Set(SYSTEMS.map(({ id }) => id)));
  const rule =
    allGroups({ builtin, files: [], settings: [], edited, overrides: file })
      .flatMap(({ rules }) => rules)
      .find((each) => each.name === name) ?? assert.fail(name);
  const variants = variantsOf(rule, () => topology);
  const own = variants?.of({ cluster }) ?? rule;
  assert.ok(variants?.expressions.includes(own.expr) ?? true, 'its expression is evaluated');
  return { ...own, numbers: [...own.expr.matchAll(/[<>] ([\d.]+)/g)].map(([, number]) => Number(number)) };
};

test('each alert of a system can be tuned in the file and in the UI, or turned off', () => {
  // These had a threshold in release 0.5.0.
  const tunable = `
    AlertmanagerConfigInconsistent AlertmanagerFailedToSendAlerts ClickHouseKeeperOutstandingRequests
    CockroachDBCertificateExpiresSoon CockroachDBStoreDiskLow ConsulLeaderContactSlow KafkaBrokersMissing
    KafkaConsumerLagGrowing KafkaUncleanLeaderElection KafkaUnderReplicatedPartitions MongoDBOplogWindowShort
    MongoDBReplicationLag MySQLGroupReplicationLag NatsJetStreamStorageHigh NatsPeersUnheard NatsSlowConsumers
    NomadBlockedEvaluations NomadLeaderContactSlow PatroniReplicationLag PatroniTimelineBehind
    RabbitmqFileDescriptorsNearLimit RedisMemoryHigh RedisReplicationLag TiKVRegionsWithoutLeader
    VaultAuditLogFailure ZooKeeperFileDescriptors ZooKeeperFollowersNotSynced ZooKeeperOutstandingRequests
    etcdDatabaseQuotaLowSpace etcdGRPCRequestsSlow etcdHighFsyncDurations
  `.split(/\s+/);
  for (const { name } of SYSTEMS.flatMap(({ rules = [] }) => rules)) {
    const override = { forMs: 7000, severity: 'info', threshold: 0.25 } as const;
    for (const { forMs, labels, expr } of [
      systemRuleAfter(name, [{ alert: name, ...override }]),
      systemRuleAfter(name, [], [{ ...override, clusters: ['a'] }]),
    ])
      assert.deepEqual(
        [forMs, labels.severity, thresholdOf(expr)?.value],
        [7000, 'info', tunable.includes(name) ? 0.25 : undefined],
        name,
      );
    assert.equal(systemRuleAfter(name, [], null).enabled, false);
  }
});

test('an alert needs its finding, unless its threshold was lowered', () => {
  const alert = 'RedisReplicationLag';
  const needsFinding = (...thresholds: number[]): boolean =>
    systemRuleAfter(
      alert,
      thresholds.map((threshold) => ({ alert, threshold })),
    ).expr.includes('_finding');
  assert.deepEqual(
    [needsFinding(), needsFinding(120), needsFinding(2), needsFinding(2, 120)],
    [true, true, false, true],
  );
});

test('the general warnings about limits tune those of systems, whose own overrides win', () => {
  const quota = 'etcdDatabaseQuotaLowSpace';
  const general: FileOverride[] = [
    { alert: 'LimitNearlyReached', threshold: 0.95, severity: 'info', clusters: ['a'] },
    { alert: 'LimitApproaching', threshold: 259_200, receiver: 'storage', clusters: ['a'] },
  ];
  const { numbers, labels } = systemRuleAfter(quota, general);
  assert.deepEqual([numbers, labels], [[0.95, 259_200], { severity: 'info', quorate_receiver: 'storage' }]);
  assert.deepEqual(systemRuleAfter(quota, general, [], 'b').numbers, [0.8, 86_400]);
  assert.deepEqual(systemRuleAfter(quota, general, [{ threshold: 0.7 }]).numbers, [0.7, 259_200]);
  assert.deepEqual(systemRuleAfter('CockroachDBStoreDiskLow', general).numbers, [0.05, 259_200]);
  assert.deepEqual(systemRuleAfter('LimitApproaching', general.slice(0, 1)).numbers, [86_400]);
});

test('a warning about certificates follows only a longer forecast', () => {
  const daysWith = (days: number): number => {
    const file: FileOverride[] = [
      { alert: 'LimitApproaching', threshold: days * 86_400, severity: 'critical' },
    ];
    const { expr, labels } = systemRuleAfter('CertificateExpiring', file);
    assert.equal(labels.severity, 'warning');
    return (thresholdOf(expr)?.value ?? 0) / 86_400;
  };
  assert.deepEqual([3, 30].map(daysWith), [14, 30]);
});

test('the overrides and routes of DataLost apply to the names that systems have for it', () => {
  for (const alertname of ['RedisDataLost', 'KafkaUncleanLeaderElection']) {
    const general: FileOverride[] = [{ alert: 'DataLost', receiver: 'backup', severity: 'warning' }];
    assert.deepEqual(systemRuleAfter(alertname, general, [{ severity: 'info' }]).labels, {
      severity: 'info',
      quorate_receiver: 'backup',
    });
    const matches = (text: string): boolean => matchesAll(parseMatchers(text), { alertname });
    assert.deepEqual(['alertname=DataLost', `alertname=${alertname}`, 'alertname!=DataLost'].map(matches), [
      true,
      true,
      false,
    ]);
  }
  assert.equal(matchesAll(parseMatchers('alertname=RedisDataLost'), { alertname: 'DataLost' }), false);
});
