import { descriptionOf } from '#lib/model/alerts/builtin-rule.ts';
import type { BuiltinRule } from '#lib/model/alerts/builtin-rule.ts';
import type { RefusalReason } from '#lib/model/clusters/write-refusal.ts';

type Untested = Omit<BuiltinRule, 'tests'>;

/** Series for which a rule must fire, and others for which it mustn't. */
interface RuleTest {
  /** Values every 15 seconds, in the notation of Prometheus, by series. */
  readonly series: Readonly<Record<string, string>>;
  /** A time at which the rule doesn't fire yet, such as `4m`. */
  readonly quietAt?: string;
  readonly firesAt: string;
  /** Of the only alert, without `severity`. */
  readonly labels: Readonly<Record<string, string>>;
  /** Its value, as the texts show it. */
  readonly value?: string;
}

const quoted = (text: string): string => `'${text.replaceAll("'", "''")}'`;

/** Adds a unit test to a rule, in Prometheus's format. */
export const tested = (
  rule: Untested,
  { series, quietAt, firesAt, labels, value = '' }: RuleTest,
): BuiltinRule => {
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
    `        values: ${quoted(values)}`,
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

/**
 * A rule for an alarm that members themselves report.
 * @param by whether the alarm is about a single member, or about the cluster, in which all members report it
 */
export const alarmRule = (
  system: string,
  alarm: string,
  by: 'cluster' | 'node',
  rule: Omit<Untested, 'expr'>,
): BuiltinRule => {
  const labels = by === 'cluster' ? 'cluster' : 'cluster, node';
  const seriesOf = (cluster: string, text: string): string =>
    `quorate_member_alarm{cluster="${cluster}", node="${cluster}-1", system="${system}", alarm="${text}"}`;
  const seconds = (rule.forMs ?? 0) / 1000;
  return tested(
    { ...rule, expr: `max by (${labels}) (quorate_member_alarm{system="${system}", alarm="${alarm}"}) == 1` },
    {
      series: { [seriesOf('main', alarm)]: '1x200', [seriesOf('other', 'another alarm')]: '1x200' },
      ...(seconds === 0 ? {} : { quietAt: `${seconds - 5}s` }),
      firesAt: `${seconds + 5}s`,
      labels: by === 'cluster' ? { cluster: 'main' } : { cluster: 'main', node: 'main-1' },
    },
  );
};

/**
 * A rule for writes that a system refuses, if no alarm of its own covers that. It waits longer than a failover takes.
 * @param reasons those that no other rule reports
 */
export const refusalRule = (
  name: string,
  systems: readonly string[],
  reasons: readonly RefusalReason[],
): BuiltinRule => {
  const metric = 'quorate_cluster_writes_refused';
  return tested(
    {
      name,
      expr: `max by (cluster) (${metric}{system=~"${systems.join('|')}", reason=~"${reasons.join('|')}"}) == 1`,
      forMs: 30_000,
      severity: 'critical',
      summary: '{{ $labels.cluster }} refuses writes.',
      description: 'Some or all writes have been impossible for {for}. Open the cluster to see why.',
    },
    {
      series: {
        [`${metric}{cluster="main", system="${systems[0]}", reason="${reasons[0]}"}`]: '1x20',
        [`${metric}{cluster="other", system="another", reason="${reasons[0]}"}`]: '1x20',
      },
      quietAt: '25s',
      firesAt: '45s',
      labels: { cluster: 'main' },
    },
  );
};
