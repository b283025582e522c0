import { descriptionOf } from '#lib/model/alerts/builtin-rule.ts';
import type { BuiltinRule } from '#lib/model/alerts/builtin-rule.ts';

/** Series for which a rule must fire, and others for which it mustn't. */
export interface RuleTest {
  /** By series: a steady value, or values every 15 seconds in the notation of Prometheus. */
  readonly series: Readonly<Record<string, string | number>>;
  /** A time at which the rule doesn't fire yet, such as `4m`. Without `firesAt`: just before its duration ends. */
  readonly quietAt?: string;
  /** Absent: just after its duration. */
  readonly firesAt?: string;
  /** Of the only alert, without `severity`. Absent: those of the first series. */
  readonly labels?: Readonly<Record<string, string>>;
  /** Its value, as the texts show it. */
  readonly value?: string;
}

const labelsIn = (series = ''): Record<string, string> =>
  Object.fromEntries(
    [...series.matchAll(/(\w+)="([^"]*)"/g)].map(([, name = '', text = '']) => [name, text]),
  );

const quoted = (text: string): string => `'${text.replaceAll("'", "''")}'`;

/** Adds a unit test to a rule, in Prometheus's format. */
export const tested = (rule: Omit<BuiltinRule, 'tests'>, test: RuleTest): BuiltinRule => {
  const seconds = (rule.forMs ?? 0) / 1000;
  const {
    series,
    quietAt = test.firesAt === undefined && seconds > 0 ? `${seconds - 5}s` : undefined,
    firesAt = `${seconds + 30}s`,
    labels = labelsIn(Object.keys(series)[0]),
    value = '',
  } = test;
  const filled = (text: string): string =>
    quoted(
      text
        .replace(
          /\{\{ (?:or )?\$labels\.(\w+)(?: \$labels\.\w+)* \}\}/g,
          (_all, name: string) => labels[name] ?? '',
        )
        .replace(/\{\{ if [^}]*\$value.*\{\{ end \}\}|\{\{[^}]*\$value[^}]*\}\}/g, value),
    );
  const input = Object.entries(series).flatMap(([name, values]) => [
    `      - series: ${quoted(name)}`,
    `        values: ${quoted(typeof values === 'number' ? `${values}x${Math.ceil(seconds / 15) + 20}` : values)}`,
  ]);
  const expected = Object.entries({ ...labels, severity: rule.severity }).map(
    ([name, text]) => `${name}: ${quoted(text)}`,
  );
  const lines = [
    '',
    `  - name: ${rule.name}`,
    '    interval: 15s',
    '    input_series:',
    ...input,
    '    alert_rule_test:',
    ...(quietAt === undefined
      ? []
      : [`      - { alertname: ${rule.name}, eval_time: ${quietAt}, exp_alerts: [] }`]),
    `      - alertname: ${rule.name}`,
    `        eval_time: ${firesAt}`,
    '        exp_alerts:',
    `          - exp_labels: { ${expected.join(', ')} }`,
    '            exp_annotations:',
    `              summary: ${filled(rule.summary)}`,
    `              description: ${filled(descriptionOf(rule))}`,
    '',
  ];
  return { ...rule, tests: lines.join('\n') };
};
