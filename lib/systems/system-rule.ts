import type { FindingKind } from '#lib/consensus/findings/registry.ts';
import type { ListedState } from '#lib/consensus/readings/states.ts';
import type { BuiltinRule } from '#lib/model/alerts/builtin-rule.ts';
import type { RefusalReason } from '#lib/model/clusters/write-refusal.ts';

import { tested } from './tested-rule.ts';
import type { RuleTest } from './tested-rule.ts';

export const MINUTES = 60_000;

type Told = Omit<BuiltinRule, 'expr' | 'measure' | 'tests'>;

/** An alert of one system. It has a `finding` or a `state`, unless no verdict knows what it measures. */
interface Declared extends Told {
  /** What each alert is about. `instance`: a scrape target. */
  readonly per: 'cluster' | 'node' | 'instance';
  /** The verdict must have one of these findings about that subject. */
  readonly finding?: readonly FindingKind[];
  /** The findings are about the cluster, although each alert is about a node. */
  readonly isClusterFinding?: true;
  /** The verdict must name a member in the state with this meaning. */
  readonly state?: NonNullable<ListedState['meaning']>;
  /** PromQL that says how much of it is worth a message. It gives the alert its value, its threshold and its labels. */
  readonly measure?: string;
  /** A pattern for the ids of its systems, if others have the same finding and measure. */
  readonly system?: string;
  /** For its unit test, if `measure` is more than one series that is compared with a number. */
  readonly example?: RuleTest;
}

const SUBJECTS = {
  cluster: { cluster: 'main' },
  node: { cluster: 'main', node: 'main-1' },
  instance: { job: 'main', instance: 'main-1:9100' },
} as const;

/** The first value of a pattern such as `a|b` or `a.*`. */
const firstOf = (pattern: string): string => pattern.replaceAll(/\|[^"]*|\.\*|(?<==)~/g, '');

/** A series that meets a measure, and its value as texts show it. */
const exampleOf = (measure: string, subject: string, text: string): RuleTest => {
  const [, metric, filters = '', op, limit] = /(\w+)(?:\{(.*)\})?\)? (==|>) ([\d.]+)$/.exec(measure) ?? [];
  const isDuration = text.includes('humanizeDuration');
  const value = isDuration ? 600 : Number(limit) + Number(op === '>');
  return {
    series: { [`${metric}{${subject}${filters && `, ${firstOf(filters)}`}}`]: value },
    value: isDuration ? '10m 0s' : String(value),
  };
};

/** Makes the expression and the unit test of a system's alert. */
export const systemRule = (declared: Declared): BuiltinRule => {
  const { per, finding, isClusterFinding, state, measure, system, example, ...rule } = declared;
  const subject = Object.entries(SUBJECTS[per])
    .map(([name, value]) => `${name}="${value}"`)
    .join(', ');
  const by = Object.keys(SUBJECTS[per]).join(', ');
  const isOfMember = state !== undefined || (per === 'node' && isClusterFinding !== true);
  const metric = isOfMember ? 'quorate_member_finding' : 'quorate_cluster_finding';
  const filter = state === undefined ? finding && `kind=~"${finding.join('|')}"` : `state="${state}"`;
  const compared = measure ?? `max by (${by}) (${metric}{${filter}}) == 1`;
  const measured =
    system === undefined
      ? compared
      : `${compared} and on (cluster) quorate_cluster_info{system=~"${system}"}`;
  const needsBoth = filter !== undefined && measure !== undefined;
  const test = example ?? exampleOf(compared, subject, rule.description);
  return tested(
    needsBoth
      ? {
          ...rule,
          expr: `${measured} and on (${isOfMember ? by : 'cluster'}) ${metric}{${filter}}`,
          measure: measured,
        }
      : { ...rule, expr: measured },
    {
      ...(example === undefined && /^m(?:ax|in) by/.test(compared) && { labels: SUBJECTS[per] }),
      ...test,
      series: {
        ...test.series,
        ...(needsBoth && { [`${metric}{${subject}, ${firstOf(filter)}}`]: 1 }),
        ...(system !== undefined && {
          [`quorate_cluster_info{cluster="main", system="${firstOf(system)}"}`]: 1,
        }),
      },
    },
  );
};

/**
 * An alert for an alarm that members themselves report.
 * @param alarm a pattern
 * @param per `cluster` if all members report it
 */
export const alarmRule = (system: string, alarm: string, per: 'cluster' | 'node', rule: Told): BuiltinRule =>
  systemRule({
    ...rule,
    per,
    finding: ['alarm'],
    isClusterFinding: true,
    measure: `max by (${Object.keys(SUBJECTS[per]).join(', ')}) (quorate_member_alarm{system="${system}", alarm=~"${alarm}"}) == 1`,
  });

/** An alert for a member that the verdict finds behind, once that is more than `seconds`. */
export const lagRule = (system: string, seconds: number, rule: Omit<Told, 'severity'>): BuiltinRule =>
  systemRule({
    forMs: MINUTES,
    ...rule,
    per: 'node',
    finding: ['lagging'],
    measure: `quorate_member_applied_lag_seconds > ${seconds}`,
    system,
    severity: 'warning',
  });

/**
 * An alert for the finding that writes are refused, if no alarm covers that. It waits longer than a failover takes.
 * @param reasons those that no other rule reports
 */
export const refusalRule = (name: string, system: string, reasons: readonly RefusalReason[]): BuiltinRule =>
  systemRule({
    name,
    per: 'cluster',
    measure: `max by (cluster) (quorate_cluster_writes_refused{system=~"${system}", reason=~"${reasons.join('|')}"}) == 1`,
    forMs: 30_000,
    severity: 'critical',
    summary: '{{ $labels.cluster }} refuses writes.',
    description: 'Some or all writes have been impossible for {for}. Open the cluster to see why.',
  });
