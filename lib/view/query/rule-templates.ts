import type { RuleDraftDto } from '#lib/alerting/rules/api/schema.ts';

/** Common rules that need only a threshold, in the order of the form. */
export const RULE_TEMPLATES = ['node-down', 'down', 'node-slow', 'slow', 'disk', 'certificate'] as const;
type TemplateKind = (typeof RULE_TEMPLATES)[number];

interface Template {
  readonly name: string;
  readonly severity: 'critical' | 'warning';
  readonly expr: (limit: number) => string;
  readonly forMs: (limit: number) => number;
  readonly summary: string;
}

const MINUTE_MS = 60_000;
const fiveMinutes = (): number => 5 * MINUTE_MS;

/** Conditions that most people want to be notified of, over the metrics of Quorate, of the usual exporters and of received spans. */
const TEMPLATES: Readonly<Record<TemplateKind, Template>> = {
  'node-down': {
    name: 'NodeDownTooLong',
    severity: 'critical',
    expr: () => 'quorate_node_state{state="down"} == 1',
    forMs: (minutes) => minutes * MINUTE_MS,
    summary: '{{ $labels.node }} is still down.',
  },
  'node-slow': {
    name: 'NodeSlow',
    severity: 'warning',
    // The median, so that one fast response doesn't restart the waiting time.
    expr: (seconds) => `quantile_over_time(0.5, quorate_probe_duration_seconds[2m]) > ${seconds}`,
    forMs: fiveMinutes,
    summary: '{{ $labels.node }} takes {{ humanizeDuration $value }} to respond.',
  },
  down: {
    name: 'TargetDown',
    severity: 'critical',
    expr: () => 'up == 0',
    forMs: (minutes) => minutes * MINUTE_MS,
    summary: '{{ $labels.instance }} of job {{ $labels.job }} is down.',
  },
  disk: {
    name: 'DiskAlmostFull',
    severity: 'warning',
    expr: (percent) =>
      `100 * node_filesystem_avail_bytes{fstype!~"tmpfs|overlay|squashfs"} / node_filesystem_size_bytes < ${percent}`,
    forMs: fiveMinutes,
    summary: '{{ $labels.mountpoint }} of {{ $labels.instance }} has {{ printf "%.0f" $value }} % left.',
  },
  certificate: {
    name: 'CertificateExpires',
    severity: 'warning',
    expr: (days) => `(probe_ssl_earliest_cert_expiry - time()) / 86400 < ${days}`,
    forMs: fiveMinutes,
    summary: 'The certificate of {{ $labels.instance }} expires in {{ printf "%.0f" $value }} days.',
  },
  slow: {
    name: 'ServiceSlow',
    severity: 'warning',
    expr: (seconds) =>
      `histogram_quantile(0.95, sum by (service) (rate(traces_spanmetrics_latency{span_kind="SPAN_KIND_SERVER"}[5m]))) > ${seconds}`,
    forMs: fiveMinutes,
    summary: '5 % of the requests to {{ $labels.service }} take longer than {{ humanizeDuration $value }}.',
  },
};
/** The thresholds that users begin with: minutes, percent, days, seconds. */
export const TEMPLATE_LIMITS: Readonly<Record<TemplateKind, number>> = {
  'node-down': 5,
  'node-slow': 0.25,
  down: 5,
  disk: 10,
  certificate: 14,
  slow: 1,
};

/** The rule of a template with a threshold. */
export const draftFrom = (kind: TemplateKind, limit: number): RuleDraftDto => {
  const { name, severity, expr, forMs, summary } = TEMPLATES[kind];
  return {
    folder: '',
    group: 'own',
    kind: 'alert',
    name,
    expr: expr(limit),
    forMs: Math.round(forMs(limit)),
    keepFiringForMs: 0,
    labels: { severity },
    annotations: { summary },
    enabled: true,
    tests: '',
  };
};
