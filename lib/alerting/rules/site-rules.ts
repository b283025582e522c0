import type { BuiltinRule } from '#lib/model/alerts/builtin-rule.ts';

const RULES = [
  {
    name: 'SiteSilent',
    metric: 'quorate_site_silent',
    severity: 'critical',
    summary: (site: string) => `The site ${site} doesn’t report its state.`,
    description:
      'Its Quorate is down, stalled or cut off, or has no valid token. Failures there may go unnoticed.',
  },
  {
    name: 'SiteDuplicated',
    metric: 'quorate_site_duplicated',
    severity: 'warning',
    summary: (site: string) => `Several instances report as the site ${site}.`,
    description: 'Its state is unknown while this lasts. Give each site a token of its own.',
  },
] as const;

/** The built-in rules of a hub. They have no `for`: the hub knows better for how long it has listened. */
export const SITE_RULES: readonly BuiltinRule[] = RULES.map(
  ({ name, metric, severity, summary, description }) => ({
    name,
    expr: `${metric} == 1`,
    severity,
    summary: summary('{{ $labels.site }}'),
    description,
    tests: `
  - name: fires while it lasts, and only for that site
    interval: 1m
    input_series:
      - series: ${metric}{site="oslo"}
        values: 0 1 0
      - series: ${metric}{site="lima"}
        values: 0 0 0
    alert_rule_test:
      - { alertname: ${name}, eval_time: 30s, exp_alerts: [] }
      - alertname: ${name}
        eval_time: 1m
        exp_alerts:
          - exp_labels: { site: oslo, severity: ${severity} }
            exp_annotations:
              summary: ${summary('oslo')}
              description: ${description}
      - { alertname: ${name}, eval_time: 2m, exp_alerts: [] }
`,
  }),
);
