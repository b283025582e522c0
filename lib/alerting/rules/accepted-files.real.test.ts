import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import { isMissing } from '#bench/harness/program.ts';

import { checkExpr } from './expr.ts';
import { readRuleFile } from './file.ts';
import { ruleProblemText } from './problem.ts';

/** Which rule files Prometheus accepts. Its own tool judges the same files where it is installed. */

const rule = (keys: string): string => `groups: [{ name: g, rules: [{ ${keys} }] }]\n`;
const group = (keys: string): string => `groups: [{ name: g, ${keys} }]\n`;

const ACCEPTED = [
  '',
  '# nothing yet\n',
  'groups:\n',
  'groups: []\n',
  '---\ngroups: []\n...\n',
  group('rules:'),
  group('interval: 30s, limit: 10'),
  group('interval:'),
  rule('alert: A, expr: 1'),
  rule('alert: A, expr: up, for: 0s'),
  rule('alert: A, expr: up, for: 1d2h, keep_firing_for: 5m'),
  rule('alert: A, expr: up, for:'),
  rule('alert: A, expr: up, labels: { severity: page, tier: 1, paging: true, empty: "" }'),
  rule('alert: A, expr: up, labels:, annotations:'),
  rule('alert: "two words", expr: up'),
  rule('alert: A, expr: up, annotations: { summary: "{{ $labels.instance }} is {{ $value | humanize }}" }'),
  rule('alert: A, expr: up, annotations: { summary: "100% of {braces} and $money" }'),
  rule('record: "job:up:sum", expr: "sum by (job) (up)", labels: { a: b }'),
  'groups: [{ name: a, rules: [{ alert: A, expr: up }, { alert: A, expr: up }] }, { name: b }]\n',
  'groups:\n- name: g\n  rules:\n  - alert: A\n    expr: |\n      up\n        == 0 # why\n',
  'groups:\n- name: g\n  rules:\n  - alert: A\n    expr: >-\n      up ==\n      0\n    labels: &l { a: b }\n  - alert: B\n    expr: up\n    labels: *l\n',
] as const;

/** With a part of what we say about them. */
const REFUSED = [
  ['groups: {}\n', 'must be a list'],
  ['group: []\n', 'unknown key group'],
  ['groups: [{ rules: [] }]\n', 'Groupname must not be empty'],
  ['groups: [{ name: a }, { name: a }]\n', 'is repeated in the same file'],
  [group('interval: soon'), 'not a valid duration string: "soon"'],
  [group('interval: 1.5m'), 'not a valid duration string'],
  [group('limit: many'), 'whole number'],
  [group('rules: { alert: A }'), 'must be a list'],
  [group('rule: []'), 'unknown key rule'],
  [rule('alert: A'), "field 'expr' must be set"],
  [rule('expr: up'), "one of 'record' or 'alert' must be set"],
  [rule('alert: A, record: b, expr: up'), "only one of 'record' and 'alert'"],
  [rule('alert: A, expr: "up =="'), 'could not parse expression'],
  [rule('alert: A, expr: "foo(up)"'), 'could not parse expression'],
  [rule('alert: A, expr: up, For: 5m'), 'unknown key For'],
  [rule('alert: A, expr: up, severity: page'), 'unknown key severity'],
  [rule('alert: A, expr: up, labels: [a]'), 'must be a mapping'],
  [rule('alert: A, expr: up, labels: { __name__: a }'), 'invalid label name'],
  [rule('alert: A, expr: up, annotations: { a: "{{ .Nope" }'), 'annotation "a"'],
  [rule('alert: A, expr: up, labels: { a: "{{ $value | nope }}" }'), 'function "nope" not defined'],
  [rule('alert: A, expr: up, annotations: { a: { b: c } }'), 'a: must be a text'],
  [rule('record: a, expr: up, for: 1m'), "invalid field 'for' in recording rule"],
  [rule('record: a, expr: up, keep_firing_for: 1m'), "invalid field 'keep_firing_for'"],
  [rule('record: a, expr: up, annotations: { a: b }'), "invalid field 'annotations'"],
  [rule('record: "a{b=1}", expr: up'), 'invalid recording rule name'],
  ['groups:\n- name: g\n  rules:\n  - alert: A\n    alert: B\n    expr: up\n', 'must be unique'],
  ['groups: [\n', 'invalid YAML'],
  ['groups:\n- name: g\n\trules: []\n', 'invalid YAML'],
] as const;

const problemsOf = (text: string): string => {
  const read = readRuleFile(text, 'r.yml', { source: 'file', intervalMs: 60_000, checkExpr });
  return read.ok ? '' : read.problems.map(ruleProblemText).join('\n');
};

test('accepts every way to write a rule file that Prometheus accepts', () => {
  for (const text of ACCEPTED) assert.equal(problemsOf(text), '', text);
});

test('refuses what Prometheus refuses, with the place and the reason', () => {
  for (const [text, reason] of REFUSED) {
    assert.match(problemsOf(text), /^r\.yml:\d+:\d+: /, text);
    assert.ok(problemsOf(text).includes(reason), `${text}${problemsOf(text)}`);
  }
});

test('promtool agrees about each of these files', { skip: isMissing('promtool') }, (t) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-accepted-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const texts = [...ACCEPTED, ...REFUSED.map(([text]) => text)];
  const files = texts.map((text, i) => {
    const file = path.join(folder, `${i}.yml`);
    writeFileSync(file, text);
    return file;
  });
  const { stdout, stderr } = spawnSync('promtool', ['check', 'rules', '--lint=none', ...files], {
    encoding: 'utf8',
  });
  const verdicts = `${stdout}${stderr}`;
  const refused = texts.filter(
    (_text, i) => new RegExp(`${i}\\.yml\\n[^]*?(SUCCESS|FAILED)`).exec(verdicts)?.[1] !== 'SUCCESS',
  );
  assert.deepEqual(
    refused,
    REFUSED.map(([text]) => text),
    verdicts,
  );
});
