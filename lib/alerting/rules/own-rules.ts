import type { BuiltinRule } from '#lib/model/alerts/builtin-rule.ts';
import type { TroubleKind } from '#lib/model/trouble.ts';

/** 1 for each thing that is wrong with Quorate itself, by `monitor`, `kind`, `subject` and `reason`. */
export const TROUBLE_METRIC = 'quorate_monitor_trouble';

interface TroubleRule extends Pick<BuiltinRule, 'name' | 'severity'> {
  readonly summary: (subject: string) => string;
  readonly advice: string;
}

const RULES: Readonly<Record<TroubleKind, TroubleRule>> = {
  'disk-failing': {
    name: 'MonitorDiskFailing',
    severity: 'critical',
    summary: (folder) => `Quorate can’t write to ${folder}.`,
    advice:
      'Alerts still go out, but new data waits in memory, and changes other than silences and acknowledgements are refused. Free space or repair the disk; a restart would lose what waits.',
  },
  'disk-low': {
    name: 'MonitorDiskAlmostFull',
    severity: 'warning',
    summary: (folder) => `The disk of Quorate’s data folder ${folder} is almost full.`,
    advice: 'Free space, or lower the retention under storage.',
  },
  database: {
    name: 'MonitorDatabaseUnreachable',
    severity: 'warning',
    summary: (database) => `Quorate can’t use ${database}.`,
    advice:
      'Alerts still go out, but may repeat. Changes other than silences and acknowledgements are refused until the database is back.',
  },
  replica: {
    name: 'MonitorReplicaMissing',
    severity: 'warning',
    summary: (replica) => `Quorate can’t count on its replica ${replica}.`,
    advice: 'It may not take over if the leader fails. Repair it, or remove it under Settings ▸ Instances.',
  },
  'replicas-differ': {
    name: 'MonitorReplicasDiffer',
    severity: 'warning',
    summary: (part) => `Quorate’s replicas differ in ${part}.`,
    advice: 'A takeover would change what is monitored or who is notified. Give all replicas the same files.',
  },
  task: {
    name: 'MonitorTaskFailing',
    severity: 'warning',
    summary: (task) => `A background task of Quorate keeps failing: ${task}.`,
    advice: 'Quorate keeps trying. The alert resolves when the task succeeds.',
  },
  clock: {
    name: 'MonitorClockJumped',
    severity: 'warning',
    summary: () => 'Quorate’s clock has jumped, or Quorate was stopped for days.',
    advice:
      'Correct the clock, or confirm it in the notice on any page. Quorate trusts it by itself after a week.',
  },
  damage: {
    name: 'MonitorDataDamaged',
    severity: 'critical',
    summary: (file) => `Data of Quorate was damaged or lost: ${file}.`,
    advice:
      'Check that your targets, rules and receivers are complete, or restore a backup. Then dismiss the notice on any page.',
  },
  thread: {
    name: 'MonitorThreadCrashing',
    severity: 'critical',
    summary: (thread) => `Quorate’s ${thread} keeps crashing.`,
    advice: 'Failures may be reported late or not at all. Check Quorate’s output and its memory limit.',
  },
  hub: {
    name: 'HubUnreachable',
    severity: 'warning',
    summary: (hub) => `Quorate can’t report to its hub ${hub}.`,
    advice: 'This site still detects failures and notifies, but the hub shows it as unknown.',
  },
  observer: {
    name: 'ObserverSilent',
    severity: 'critical',
    summary: (observer) => `The observer ${observer} is silent.`,
    advice: 'Targets that only it reaches are unknown, and failures there go unnoticed.',
  },
  'metrics-store': {
    name: 'MetricsStoreFailing',
    severity: 'critical',
    summary: (store) => `The metrics store ${store} fails or lacks samples.`,
    advice: 'Rules that read it neither fire nor resolve. Built-in alerts still work.',
  },
  'metrics-copies': {
    name: 'MetricsCountedTwice',
    severity: 'warning',
    summary: (store) => `The metrics store ${store} counts replicas twice.`,
    advice: 'Sums and counts may be too high until it deduplicates them.',
  },
  limit: {
    name: 'MonitorLimitReached',
    severity: 'warning',
    summary: (limit) => `Quorate has reached a limit: ${limit}.`,
    advice: 'Data is refused or dropped while this lasts.',
  },
  receiver: {
    name: 'ReceiverFailing',
    severity: 'critical',
    summary: (receiver) => `Quorate can’t notify ${receiver}.`,
    advice: 'Its messages don’t arrive. Test it under Settings ▸ Notifications.',
  },
};

const descriptionOf = ({ advice }: TroubleRule, reason: string): string => `${advice} Details: ${reason}`;

const testsOf = (kind: string, rule: TroubleRule): string => `
  - name: fires while it lasts, and not for other troubles
    interval: 5s
    input_series:
      - series: ${TROUBLE_METRIC}{kind="${kind}", subject="x", reason="y"}
        values: 1x2 stale
      - series: ${TROUBLE_METRIC}{kind="other", subject="x", reason="y"}
        values: 1x6
    alert_rule_test:
      - alertname: ${rule.name}
        eval_time: 5s
        exp_alerts:
          - exp_labels: { kind: ${kind}, subject: x, reason: "y", severity: ${rule.severity} }
            exp_annotations:
              summary: ${JSON.stringify(rule.summary('x'))}
              description: ${JSON.stringify(descriptionOf(rule, 'y'))}
      - { alertname: ${rule.name}, eval_time: 25s, exp_alerts: [] }
`;

/** The built-in rules about Quorate itself, one for each kind of trouble. */
export const OWN_RULES: readonly BuiltinRule[] = Object.entries(RULES).map(([kind, rule]) => ({
  name: rule.name,
  expr: `${TROUBLE_METRIC}{kind="${kind}"} == 1`,
  ...(kind === 'disk-low' && { worse: `max by (subject) (${TROUBLE_METRIC}{kind="disk-failing"}) == 1` }),
  severity: rule.severity,
  summary: rule.summary('{{ $labels.subject }}'),
  description: descriptionOf(rule, '{{ $labels.reason }}'),
  tests: testsOf(kind, rule),
}));
