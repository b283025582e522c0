import { SERVICE_METRICS } from '#lib/model/service.ts';
import { CERTIFICATE_METRIC } from '#lib/model/targets/certificate.ts';

/** Something that users can alert on without knowing its metrics. */
export interface Signal {
  /** Of the alert. */
  readonly name: string;
  /** The label that limits it to one subject. */
  readonly scope: 'cluster' | 'instance' | 'service';
  /** The series whose values of that label are offered. */
  readonly listedBy: string;
  /** @param matcher such as `cluster="orders"`; empty: all. A saved rule is recognized by this text, so keep it stable */
  readonly query: (matcher: string) => string;
  /** What a new rule begins with. */
  readonly op: '>' | '<';
  readonly threshold: number;
  readonly summary: string;
}

const select = (metric: string, ...matchers: string[]): string =>
  matchers.some(Boolean) ? `${metric}{${matchers.filter(Boolean).join(', ')}}` : metric;

/** A signal that is one metric, in a unit that is `factor` times smaller. */
const ofMetric = (metric: string, scope: Signal['scope'], factor = 1) =>
  ({
    scope,
    listedBy: metric,
    op: '>',
    query: (matcher: string): string => `${factor === 1 ? '' : `${factor} * `}${select(metric, matcher)}`,
  }) as const;

/** The series of nodes don't name their clusters. */
const ofNodes = (query: string) =>
  ({
    scope: 'cluster',
    listedBy: 'quorate_cluster_info',
    op: '>',
    query: (matcher: string): string =>
      matcher === '' ? query : `(${query} and on (node) quorate_member_info{${matcher}})`,
  }) as const;

const OF_HOSTS = {
  scope: 'instance',
  listedBy: 'node_memory_MemTotal_bytes',
  op: '>',
  threshold: 90,
} as const;
const VALUE = '{{ printf "%.0f" $value }}';
const LEADER_CHANGES = 'quorate_cluster_leader_changes_total';
const ON_DISK = 'fstype!~"tmpfs|ramfs|devtmpfs|squashfs|iso9660|erofs"';

/** In the order of the form. The message `builder.signal.ID` names each. */
export const SIGNALS = {
  margin: {
    ...ofMetric('quorate_cluster_quorum_margin', 'cluster'),
    query: (matcher) => select('quorate_cluster_quorum_margin', 'view="pessimistic"', matcher),
    name: 'Margin',
    op: '<',
    threshold: 1,
    summary: 'The failure margin of {{ $labels.cluster }} is {{ $value }}.',
  },
  'leader-changes': {
    ...ofMetric('quorate_cluster_has_leader', 'cluster'),
    // `increase` would extrapolate.
    query: (matcher) =>
      `changes(${select(LEADER_CHANGES, matcher)}[10m]) - resets(${select(LEADER_CHANGES, matcher)}[10m])`,
    name: 'LeaderChanges',
    threshold: 2,
    summary: 'Leader changes of {{ $labels.cluster }} in 10 minutes: {{ $value }}.',
  },
  lag: {
    ...ofMetric('quorate_member_applied_lag', 'cluster'),
    name: 'ReplicationLag',
    threshold: 1000,
    summary: `The replication lag of {{ $labels.node }} in {{ $labels.cluster }} is ${VALUE}.`,
  },
  'lag-seconds': {
    ...ofMetric('quorate_member_applied_lag_seconds', 'cluster'),
    name: 'ReplicationDelay',
    threshold: 30,
    summary: '{{ $labels.node }} is {{ humanizeDuration $value }} behind {{ $labels.cluster }}.',
  },
  'write-latency': {
    ...ofMetric('quorate_cluster_write_check_duration_seconds', 'cluster', 1000),
    name: 'WriteLatency',
    threshold: 250,
    summary: `A write to {{ $labels.cluster }} takes ${VALUE} ms.`,
  },
  suspicion: {
    ...ofNodes('max by (node) (quorate_node_suspicion_phi)'),
    name: 'Suspicion',
    threshold: 3,
    summary: `The suspicion level of {{ $labels.node }} is ${VALUE}.`,
  },
  'failed-checks': {
    ...ofNodes('100 * (1 - avg by (node) (avg_over_time(quorate_probe_success[5m])))'),
    name: 'FailedChecks',
    threshold: 10,
    summary: `${VALUE} % of the checks of {{ $labels.node }} fail.`,
  },
  'response-time': {
    // The median, so that one fast response doesn't restart the waiting time.
    ...ofNodes('1000 * max by (node) (quantile_over_time(0.5, quorate_probe_duration_seconds[2m]))'),
    name: 'ResponseTime',
    threshold: 250,
    summary: `{{ $labels.node }} takes ${VALUE} ms to respond.`,
  },
  certificate: {
    // Scrapes and the blackbox exporter see certificates, too.
    ...ofNodes(
      `(min by (node) (label_replace(${CERTIFICATE_METRIC} or probe_ssl_earliest_cert_expiry, "node", "$1", "instance", "(.+)")) - time()) / 86400`,
    ),
    name: 'CertificateDaysLeft',
    op: '<',
    threshold: 30,
    summary: `A certificate for {{ $labels.node }} has ${VALUE} days left.`,
  },
  cpu: {
    ...OF_HOSTS,
    // As a share of all modes, it is also right while the series is younger than the window.
    query: (matcher) =>
      `100 * sum by (instance) (rate(${select('node_cpu_seconds_total', 'mode!="idle"', matcher)}[5m])) / sum by (instance) (rate(node_cpu_seconds_total[5m]))`,
    name: 'HostCpu',
    summary: `{{ $labels.instance }} uses ${VALUE} % of its CPU.`,
  },
  memory: {
    ...OF_HOSTS,
    query: (matcher) =>
      `100 * (1 - ${select('node_memory_MemAvailable_bytes', matcher)} / node_memory_MemTotal_bytes)`,
    name: 'HostMemory',
    summary: `{{ $labels.instance }} uses ${VALUE} % of its memory.`,
  },
  disk: {
    ...OF_HOSTS,
    query: (matcher) =>
      `100 * (1 - ${select('node_filesystem_avail_bytes', ON_DISK, matcher)} / node_filesystem_size_bytes)`,
    name: 'HostDisk',
    summary: `{{ $labels.mountpoint }} of {{ $labels.instance }} is ${VALUE} % full.`,
  },
  'service-errors': {
    ...ofMetric(SERVICE_METRICS.errors, 'service', 100),
    name: 'ServiceErrors',
    threshold: 1,
    summary: '{{ printf "%.1f" $value }} % of the calls to {{ $labels.service }} fail.',
  },
  'service-latency': {
    ...ofMetric(SERVICE_METRICS.latency, 'service', 1000),
    query: (matcher) => `1000 * ${select(SERVICE_METRICS.latency, 'quantile="0.99"', matcher)}`,
    name: 'ServiceLatency',
    threshold: 1000,
    summary: `The slowest calls to {{ $labels.service }} take ${VALUE} ms.`,
  },
} as const satisfies Record<string, Signal>;

export type SignalId = keyof typeof SIGNALS;
export const SIGNAL_IDS = Object.keys(SIGNALS).filter((id): id is SignalId => id in SIGNALS);
