// The flags of Prometheus 3.16 that aren't options of Quorate, and common ones of Prometheus 2 and Alertmanager.
import { parseDuration } from '#lib/model/time.ts';

/** Other names of our options. */
export const ALIASES: ReadonlyMap<string, string> = new Map([
  ['config.file', 'config'],
  ['storage.tsdb.path', 'data'],
  ['storage.tsdb.retention', 'storage.tsdb.retention.time'],
  ['web.listen-address', 'listen'],
]);

interface ForeignFlags {
  /** Flags that take a value. */
  readonly flags?: readonly string[];
  readonly switches?: readonly string[];
  /** The value that says what Quorate does anyway. */
  readonly fixed?: string;
  /** Whether Quorate starts all the same, with a warning: no result, limit or protection depends on it. */
  readonly isHarmless?: true;
  /** The counterpart, or why there is none. */
  readonly instead: string;
}

const under = (prefix: string, names: string): string[] =>
  names.split(' ').map((name) => `${prefix}.${name}`);

export const FOREIGN_FLAGS: readonly ForeignFlags[] = [
  {
    switches: under('web', 'enable-remote-write-receiver enable-otlp-receiver'),
    fixed: 'true',
    instead: 'pushes are always received; with `auth.accounts: true`, they need an API token',
  },
  {
    flags: ['web.remote-write-receiver.accepted-protobuf-messages'],
    isHarmless: true,
    instead: 'remote write 1.0 and 2.0 are both accepted',
  },
  {
    switches: ['config.auto-reload'],
    fixed: 'true',
    instead: 'the configuration is always reloaded when its file changes',
  },
  {
    flags: ['config.auto-reload-interval', 'scrape.discovery-reload-interval'],
    isHarmless: true,
    instead: 'changes apply as soon as they are seen',
  },
  { flags: ['query.lookback-delta'], fixed: '5m', instead: 'a query can set the parameter `lookback_delta`' },
  { flags: ['query.timeout'], fixed: '2m', instead: 'a query can set a shorter `timeout`' },
  { flags: ['query.max-concurrency'], fixed: '20', instead: 'further queries wait for their turn' },
  {
    flags: ['query.max-samples'],
    fixed: '50000000',
    instead: 'queries are also limited by the memory of the process',
  },
  {
    flags: ['rules.alert.for-outage-tolerance'],
    fixed: '1h',
    instead: 'the state of alerts is restored from the data folder',
  },
  {
    flags: ['rules.alert.for-grace-period'],
    instead: 'the state of alerts is restored from the data folder, without a setting',
  },
  {
    flags: [
      ...under('rules', 'alert.resend-delay max-concurrent-evals'),
      ...under('alertmanager', 'notification-queue-capacity notification-batch-size timeout'),
    ],
    switches: ['alertmanager.drain-notification-queue-on-shutdown'],
    isHarmless: true,
    instead: 'rules and sending are set by `global.evaluation_interval` and `alerting.alertmanagers`',
  },
  {
    flags: [
      ...under('web', 'read-timeout max-connections max-notifications-subscribers search.max-limit'),
      ...under('storage.remote', 'read-sample-limit read-concurrent-limit read-max-bytes-in-frame'),
    ],
    instead: 'requests have built-in limits, and a reverse proxy can set lower ones',
  },
  { flags: ['storage.remote.flush-deadline'], isHarmless: true, instead: 'a shutdown takes at most 2.5 s' },
  {
    flags: under('web', 'console.templates console.libraries user-assets'),
    isHarmless: true,
    instead: 'dashboards replace console templates',
  },
  { flags: ['web.page-title'], isHarmless: true, instead: '`self.name` names an instance' },
  {
    flags: under('auto-gomemlimit', 'ratio refresh-interval'),
    switches: ['auto-gomaxprocs', 'auto-gomemlimit'],
    isHarmless: true,
    instead: 'it is for the Go runtime; `storage.max_series` limits the memory for series',
  },
  {
    flags: under(
      'storage.tsdb',
      'min-block-duration max-block-duration max-block-chunk-segment-size wal-segment-size wal-compression-type head-chunks-write-queue-size samples-per-chunk delayed-compaction.max-percent delay-compact-file.path block-reload-interval',
    ),
    switches: under(
      'storage.tsdb',
      'no-lockfile wal-compression allow-overlapping-compaction allow-overlapping-blocks',
    ),
    isHarmless: true,
    instead:
      'Quorate has its own file format, set under `storage`; Thanos needs `remote_write` in place of a sidecar',
  },
  {
    flags: ['scrape.timestamp-tolerance'],
    switches: ['scrape.adjust-timestamps'],
    isHarmless: true,
    instead: 'the timestamps of scrapes have no setting but `honor_timestamps`',
  },
  {
    flags: under(
      'storage.agent',
      'path wal-segment-size wal-compression-type wal-truncate-frequency retention.min-time retention.max-time checkpoint-batch-size',
    ),
    switches: [
      'agent',
      ...under('storage.agent', 'wal-compression no-lockfile checkpoint-from-in-memory-series'),
    ],
    instead: 'there is no agent mode; use `remote_write`, `--data` and a short `storage.retention.time`',
  },
  { switches: ['help-long', 'help-man', 'write-documentation'], instead: 'use `--help`' },
  {
    flags: ['storage.path', 'data.retention'],
    instead: 'silences and notifications are kept with all other data, in `--data`',
  },
  {
    flags: under('cluster', 'listen-address advertise-address peer'),
    instead: 'instances form no cluster; several can send to the Alertmanagers in `alerting.alertmanagers`',
  },
];

export const namesOf = ({ flags = [], switches = [] }: ForeignFlags): string[] => [...switches, ...flags];

const amountOf = (text: string): number => parseDuration(text) ?? Number(text);

/** What to say about one of these flags; null: Quorate does what it asks for. */
export const objectionTo = ({ fixed, isHarmless, instead }: ForeignFlags, value: string): string | null => {
  if (fixed !== undefined && (value === fixed || amountOf(value) === amountOf(fixed))) return null;
  const reason = instead.replaceAll('`', '');
  if (isHarmless) return `has no effect: ${reason}`;
  return `${fixed === undefined || fixed === 'true' ? 'isn’t supported' : `is always ${fixed}`}, so remove it: ${reason}`;
};
