import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { stringify } from 'yaml';

import { isMissing } from '#bench/harness/program.ts';
import { checkTemplate, createTemplates } from '#lib/alerting/rules/template/alert-template.ts';
import { done, runSync } from '#lib/model/task.ts';
import type { VectorSample } from '#lib/query/promql/value.ts';

/** Compares the texts that templates expand to with those of an installed `promtool`. */

export const hasPromtool = !isMissing('promtool');

/** The result of the only query that templates can use here, `sort_desc(q)`. */
export const VECTOR: readonly VectorSample[] = [
  { labels: { __name__: 'q', a: 'z', zone: 'b' }, at: 0, value: 2 },
  { labels: { __name__: 'q', a: 'y', zone: 'a' }, at: 0, value: 1.5 },
];

const templates = createTemplates({
  externalLabels: {},
  externalUrl: '',
  query: (expr) => done(expr === 'sort_desc(q)' ? VECTOR : []),
});

/** Parses a value in the notation of unit test series. */
const numberOf = (text: string): number => Number(text.replace('Inf', 'Infinity'));

/** Prometheus's result for durations that overflow an int64 depends on the processor. */
const isCompared = (text: string, value: number): boolean =>
  !text.includes('humanizeDuration') || Math.abs(value) < 2 ** 63 || !Number.isFinite(value);

/**
 * Expands each template for each value, here and in promtool.
 * @param values in the notation of unit test series
 * @returns promtool's report of the texts that differ; null: all are equal
 */
export const differences = (texts: readonly string[], values: readonly string[]): string | null => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-templates-'));
  const cases = texts.map((text, index) => ({
    alert: `A${index}`,
    text,
    values: values
      .map((value, n) => ({ n: String(n), value: numberOf(value) }))
      .filter(({ value }) => isCompared(text, value)),
  }));
  const rules = cases.map((one) => ({
    alert: one.alert,
    expr: `v{n=~"${one.values.map(({ n }) => n).join('|')}"}`,
    annotations: { t: one.text },
  }));
  writeFileSync(path.join(folder, 'r.yml'), stringify({ groups: [{ name: 'g', rules }] }));
  const tests = [
    {
      interval: '1m',
      input_series: [
        ...values.map((value, n) => ({ series: `v{n="${n}"}`, values: `${value} ${value}` })),
        ...VECTOR.map(({ labels: { a, zone }, value }) => ({
          series: `q{a="${a}",zone="${zone}"}`,
          values: `${value}x2`,
        })),
      ],
      alert_rule_test: cases.map(({ alert, text, values: own }) => ({
        alertname: alert,
        eval_time: '1m',
        exp_alerts: own.map(({ n, value }) => ({
          exp_labels: { n },
          exp_annotations: {
            t: runSync(templates.expand(alert, text, { labels: { __name__: 'v', n }, value }, 60_000)),
          },
        })),
      })),
    },
  ];
  writeFileSync(path.join(folder, 't.yml'), stringify({ rule_files: ['r.yml'], tests }, { lineWidth: 0 }));
  const ran = spawnSync('promtool', ['test', 'rules', path.join(folder, 't.yml')], {
    encoding: 'utf8',
    maxBuffer: 1 << 28,
  });
  rmSync(folder, { recursive: true });
  return ran.status === 0 ? null : `${ran.stdout}${ran.stderr}`;
};

/**
 * Has promtool read a rule file with these templates.
 * @returns what it should say about each, and what it says
 */
export const syntaxErrors = (
  texts: readonly string[],
): { readonly expected: readonly string[]; readonly report: string } => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-templates-'));
  const file = path.join(folder, 'r.yml');
  const rules = texts.map((text, i) => ({ alert: `A${i}`, expr: 'up', annotations: { t: text } }));
  writeFileSync(file, stringify({ groups: [{ name: 'g', rules }] }));
  const { stdout, stderr } = spawnSync('promtool', ['check', 'rules', '--lint=none', file], { encoding: 'utf8' });
  rmSync(folder, { recursive: true });
  const expected = texts.map((text, i) => `"A${i}": annotation "t": ${checkTemplate(text, `A${i}`) ?? 'valid'}\n`);
  return { expected, report: `${stdout}${stderr}` };
};
