import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import { isMissing } from '#bench/harness/program.ts';
import { withoutSettings } from '#lib/model/alerts/rule-annotations.ts';
import { LIMIT_METRICS } from '#lib/model/risks/limit.ts';

import { checkExpr } from './expr.ts';
import { readRuleFile } from './file.ts';
import { SYSTEMS } from '#lib/systems/registry.ts';

import { BUILTIN_IDS, builtinGroups, builtinRules, limitRules } from './builtin-rules.ts';
import { testFileOf, TESTS } from './builtin-tests.ts';
import { FINDING_RULES } from './finding-rules.ts';
import { LIMIT_RULES } from './limit-rules.ts';
import { OWN_RULES } from './own-rules.ts';
import { toYaml } from './to-yaml.ts';
import { failureText, runTestFile } from './unit-test/run.ts';
import { readTestFile } from './unit-test/test-file.ts';

const folder = path.join(import.meta.dirname, 'testdata');
const exported = readFileSync(path.join(folder, 'builtin.rules.yml'), 'utf8');
/** The built-in rules of all systems. */
const all = builtinGroups(new Set(SYSTEMS.map(({ id }) => id)));
const rules = all.flatMap((group) => group.rules);
const GENERAL_TESTS = [
  ...new Set([...Object.values(TESTS), ...[...FINDING_RULES, ...OWN_RULES].map(({ tests }) => tests)]),
];
const hasPromtool = !isMissing('promtool');

void test('the built-in rules export to the checked-in file, and the file parses back to the same rules', () => {
  assert.equal(toYaml([builtinRules]), exported);
  const read = readRuleFile(exported, 'builtin.rules.yml', {
    source: 'builtin',
    intervalMs: 60_000,
    checkExpr,
  });
  assert.ok(read.ok);
  const named = read.groups.map((group) => ({
    ...group,
    rules: group.rules.map((rule) => ({
      ...rule,
      id: `ready-${rule.name}`,
      tests: builtinRules.rules.find(({ name }) => name === rule.name)?.tests, // a rule file has none
    })),
  }));
  assert.deepEqual(named, [builtinRules]);
});

void test('the unit tests of the built-in rules pass', () => {
  for (const [group, rule] of all.flatMap((each) => each.rules.map((rule) => [each, rule] as const))) {
    const read = readTestFile(rule.tests ?? '', `${rule.name}.test.yml`);
    assert.ok(read.ok);
    const firing = read.file.tests.flatMap(({ alerts }) =>
      alerts.filter(({ expected }) => expected.length > 0),
    );
    assert.ok(firing.length > 0 && firing.every(({ alert }) => alert === rule.name), rule.name);
    for (const loaded of [[rule], group.rules])
      for (const { name, failures } of runTestFile(read.file, [{ ...builtinRules, rules: loaded }]))
        assert.deepEqual(failures.map(failureText), [], name);
  }
});

void test('the rules of a system are there only while it is monitored, and its page names them', () => {
  assert.deepEqual(builtinGroups(new Set(['auto', 'raft', 'serf'])), [builtinRules, limitRules]);
  assert.deepEqual(
    builtinGroups(new Set(['redis', 'etcd'])).map(({ name }) => name),
    ['quorate', 'limits', 'etcd', 'redis'],
  );
  assert.equal(BUILTIN_IDS.size, rules.length, 'two rules have the same name');
  const docs = path.join(import.meta.dirname, '../../../docs/systems');
  for (const group of all.slice(2)) {
    const page = readFileSync(path.join(docs, `${group.name}.md`), 'utf8');
    for (const { name } of group.rules) assert.ok(page.includes(`\`${name}\``), `${group.name}: ${name}`);
  }
});

void test('the metrics in the rules of a system are those that Quorate writes for it', () => {
  for (const [own = [], systems] of Map.groupBy(SYSTEMS, (system) => system.rules)) {
    const endpoints = systems.flatMap(({ fields }) => Object.values(fields));
    const written = new Set(endpoints.flatMap((rules) => Object.keys(rules)));
    if (written.has('limits')) for (const metric of Object.values(LIMIT_METRICS)) written.add(metric);
    for (const { name, expr } of own)
      for (const [metric] of expr.matchAll(/quorate_\w+/g))
        if (!/^quorate_(cluster|member|consumer_group)_/.test(metric))
          assert.ok(written.has(metric.replace(/_bucket$/, '')), `${name}: ${metric}`);
  }
});

/** Writes the built-in rules and their tests to a temporary folder. */
const written = (): string => {
  const scratch = mkdtempSync(path.join(tmpdir(), 'quorate-ready-'));
  writeFileSync(path.join(scratch, 'builtin.rules.yml'), exported);
  writeFileSync(path.join(scratch, 'builtin.test.yml'), testFileOf(GENERAL_TESTS));
  return scratch;
};

void test(
  'promtool accepts the built-in rules, and their unit tests pass there',
  { skip: !hasPromtool },
  () => {
    const scratch = written();
    const testsOf = new Map(SYSTEMS.map(({ id, rules: own = [] }) => [id, own.map(({ tests }) => tests)]));
    testsOf.set(
      limitRules.name,
      LIMIT_RULES.map(({ tests }) => tests),
    );
    for (const group of all) {
      // Prometheus would pass on the annotations that are settings to Quorate.
      const plain = group.rules.map((rule) => ({
        ...rule,
        annotations: withoutSettings(rule.annotations),
      }));
      writeFileSync(path.join(scratch, 'builtin.rules.yml'), toYaml([{ ...group, rules: plain }]));
      writeFileSync(
        path.join(scratch, 'builtin.test.yml'),
        testFileOf(testsOf.get(group.name) ?? GENERAL_TESTS),
      );
      for (const args of [
        ['check', 'rules', 'builtin.rules.yml'],
        ['test', 'rules', 'builtin.test.yml'],
      ]) {
        const ran = spawnSync('promtool', args, { cwd: scratch, encoding: 'utf8' });
        assert.equal(ran.status, 0, ran.stdout + ran.stderr);
      }
    }
    rmSync(scratch, { recursive: true });
  },
);

const quorateIn = (cwd: string, ...args: readonly string[]) =>
  spawnSync(process.execPath, [path.join(import.meta.dirname, '../../../bin/quorate.ts'), ...args], {
    cwd,
    encoding: 'utf8',
  });

void test('the command line checks rule files and runs their tests, and its exit code reports the result', () => {
  const scratch = written();
  const quorate = (...args: readonly string[]) => quorateIn(scratch, ...args);
  assert.deepEqual(
    [quorate('check-rules', 'builtin.rules.yml').stdout, quorate('test-rules', 'builtin.test.yml').stdout],
    [
      `Checking builtin.rules.yml\n  SUCCESS: ${builtinRules.rules.length} rules found\n\n`,
      'Processing test file: builtin.test.yml\n  SUCCESS\n\n',
    ],
  );
  const wrong = path.join(scratch, 'wrong.yml');
  const failing = path.join(scratch, 'failing.yml');
  writeFileSync(wrong, 'groups:\n- name: g\n  rules:\n  - {alert: A, expr: sum(}\n');
  writeFileSync(
    failing,
    'rule_files: ["r[0-9].yml"]\ntests: [{alert_rule_test: [{alertname: Up, exp_alerts: [{}]}]}]\n',
  );
  writeFileSync(path.join(scratch, 'r1.yml'), 'groups: [{name: g, rules: [{alert: Up, expr: up}]}]\n');
  const checked = quorate('check-rules', wrong, path.join(scratch, 'none.yml'));
  const tested = quorate('test-rules', failing);
  rmSync(scratch, { recursive: true });
  assert.equal(checked.status, 1);
  assert.match(
    checked.stderr,
    /wrong\.yml:4:26: could not parse expression: 1:5: parse error: unclosed left paren/,
  );
  assert.match(checked.stderr, /none\.yml cannot be read: ENOENT/);
  assert.equal(tested.status, 1);
  assert.match(
    tested.stderr,
    /alertname: Up, time: 0s, \n {8}exp:\[\n {12}0:\n {14}Labels:\{alertname="Up"\}[^]*got:\[\]/,
  );
});
