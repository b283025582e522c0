import { COUNTED_FILE_SYSTEMS } from '../risks/file-systems.ts';
import { LIMIT_METRICS } from '../risks/limit.ts';
import { SERVICE_METRICS } from '../service.ts';
import { CERTIFICATE_METRIC } from '../targets/certificate.ts';
import { NODE_HOST_METRIC } from './host-queries.ts';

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
  /** Of its query; absent: none. */
  readonly unit?: 'percent' | 'd' | 's' | 'ms';
  /** What must be set up before it has values. */
  readonly needs?: 'write-check' | 'node-exporter' | 'tls' | 'services' | 'forecast';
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

/** The limits of a cluster's hosts have `instance` in place of `cluster`. The label `rule` is only for built-in rules. */
const ofLimits = (metric: string, factor = '') =>
  ({
    scope: 'cluster',
    listedBy: 'quorate_cluster_info',
    query: (matcher: string): string => {
      const ofHosts = `${metric} and on (instance) (${NODE_HOST_METRIC} and on (node) quorate_member_info{${matcher}})`;
      return `${factor}max without (rule) (${matcher === '' ? metric : `${select(metric, matcher)} or ${ofHosts}`})`;
    },
  }) as const;

const OF_HOSTS = {
  scope: 'instance',
  listedBy: 'node_memory_MemTotal_bytes',
  op: '>',
  threshold: 90,
  unit: 'percent',
  needs: 'node-exporter',
} as const;
const LEADER_CHANGES = 'quorate_cluster_leader_changes_total';

/** In the order of the form. The message `builder.signal.ID` names each. */
const ALL = {
  margin: {
    ...ofMetric('quorate_cluster_quorum_margin', 'cluster'),
    query: (matcher) => select('quorate_cluster_quorum_margin', 'view="pessimistic"', matcher),
    name: 'Failure tolerance',
    op: '<',
    threshold: 1,
  },
  'leader-changes': {
    ...ofMetric('quorate_cluster_has_leader', 'cluster'),
    // `increase` would extrapolate.
    query: (matcher) =>
      `changes(${select(LEADER_CHANGES, matcher)}[10m]) - resets(${select(LEADER_CHANGES, matcher)}[10m])`,
    name: 'Leader changes',
    threshold: 2,
  },
  lag: {
    ...ofMetric('quorate_member_applied_lag', 'cluster'),
    name: 'Replication lag',
    threshold: 1000,
  },
  'lag-seconds': {
    ...ofMetric('quorate_member_applied_lag_seconds', 'cluster'),
    name: 'Replication delay',
    unit: 's',
    threshold: 30,
  },
  'write-latency': {
    ...ofMetric('quorate_cluster_write_check_duration_seconds', 'cluster', 1000),
    name: 'Write latency',
    unit: 'ms',
    needs: 'write-check',
    threshold: 250,
  },
  suspicion: {
    ...ofNodes('max by (node) (quorate_node_suspicion_phi)'),
    name: 'Suspicion',
    threshold: 3,
  },
  'failed-checks': {
    ...ofNodes('100 * (1 - avg by (node) (avg_over_time(quorate_probe_success[5m])))'),
    name: 'Failed checks',
    unit: 'percent',
    threshold: 10,
  },
  'response-time': {
    // The median, so that one fast response doesn't restart the waiting time.
    ...ofNodes('1000 * max by (node) (quantile_over_time(0.5, quorate_probe_duration_seconds[2m]))'),
    name: 'Response time',
    unit: 'ms',
    threshold: 250,
  },
  certificate: {
    // Scrapes and the blackbox exporter see certificates, too.
    ...ofNodes(
      `(min by (node) (label_replace(${CERTIFICATE_METRIC} or probe_ssl_earliest_cert_expiry, "node", "$1", "instance", "(.+)")) - time()) / 86400`,
    ),
    name: 'Certificate validity',
    unit: 'd',
    needs: 'tls',
    op: '<',
    threshold: 30,
  },
  'limit-use': {
    ...ofLimits(LIMIT_METRICS.usedShare, '100 * '),
    name: 'Limit use',
    unit: 'percent',
    op: '>',
    threshold: 80,
  },
  'time-left': {
    ...ofLimits(LIMIT_METRICS.timeLeft),
    name: 'Time until a limit',
    unit: 's',
    needs: 'forecast',
    op: '<',
    threshold: 3 * 86_400,
  },
  cpu: {
    ...OF_HOSTS,
    // As a share of all modes, it is also right while the series is younger than the window.
    query: (matcher) =>
      `100 * sum by (instance) (rate(${select('node_cpu_seconds_total', 'mode!="idle"', matcher)}[5m])) / sum by (instance) (rate(node_cpu_seconds_total[5m]))`,
    name: 'CPU use',
  },
  memory: {
    ...OF_HOSTS,
    query: (matcher) =>
      `100 * (1 - ${select('node_memory_MemAvailable_bytes', matcher)} / node_memory_MemTotal_bytes)`,
    name: 'Memory use',
  },
  disk: {
    ...OF_HOSTS,
    query: (matcher) =>
      `100 * (1 - ${select('node_filesystem_avail_bytes', COUNTED_FILE_SYSTEMS, matcher)} / node_filesystem_size_bytes)`,
    name: 'Disk use',
  },
  'service-errors': {
    ...ofMetric(SERVICE_METRICS.errors, 'service', 100),
    name: 'Service errors',
    unit: 'percent',
    needs: 'services',
    threshold: 1,
  },
  'service-latency': {
    ...ofMetric(SERVICE_METRICS.latency, 'service', 1000),
    query: (matcher) => `1000 * ${select(SERVICE_METRICS.latency, 'quantile="0.99"', matcher)}`,
    name: 'Service latency',
    unit: 'ms',
    needs: 'services',
    threshold: 1000,
  },
} as const satisfies Record<string, Signal>;

export type SignalId = keyof typeof ALL;
export const SIGNALS: Readonly<Record<SignalId, Signal>> = ALL;
export const SIGNAL_IDS = Object.keys(SIGNALS).filter((id): id is SignalId => id in SIGNALS);
