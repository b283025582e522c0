import type { HeartbeatJob, MonitorConfig } from '#lib/detection/config.ts';
import type { DiscoveredGroup, DiscoveryConfig } from '#lib/discovery/discovery.ts';
import type { ExpositionSettings } from '#lib/metrics/exposition/settings.ts';
import type { OtlpSettings } from '#lib/metrics/otlp/series.ts';
import type { RelabelRule } from '#lib/discovery/relabel/relabel.ts';
import type { Access } from '#lib/model/access.ts';
import type { Labels } from '#lib/model/labels.ts';
import type { Ms } from '#lib/model/time.ts';
import type { KeyedWatchdog } from '#lib/model/watchdog.ts';
import type { PushSources } from '#lib/ingest/network/push-listeners.ts';
import type { Objective } from '#lib/alerting/objectives/objective.ts';
import type { InhibitRule } from '#lib/alerting/notify/inhibit.ts';
import type { Rotation } from '#lib/alerting/notify/rotation.ts';
import type { Receiver, Route } from '#lib/alerting/notify/route.ts';

import type { AuthConfig } from './auth-keys.ts';

/** The parsed configuration, with defaults and durations in milliseconds. Plain data, so it can cross threads. */
export interface Config extends MonitorConfig {
  readonly clusters: readonly (MonitorConfig['clusters'][number] & {
    /** Where its members come from. Absent: they are configured, or listed by seeds. */
    readonly discovery?: TargetSources;
  })[];
  /** Null if no file was given, as on the first start. */
  readonly file: string | null;
  readonly externalLabels: Labels;
  /** The default interval for rule groups without their own. */
  readonly evaluationIntervalMs: Ms;
  /** How far back groups evaluate their rules if they don't say it themselves. */
  readonly ruleQueryOffsetMs: Ms;
  /** The file that gets a line for each query; null: none. */
  readonly queryLogFile: string | null;
  /** Patterns of rule files, relative to the file's folder. */
  readonly ruleFiles: readonly string[];
  readonly objectives: readonly Objective[];
  readonly alerting: AlertingConfig;
  /** Null if the file configures no notifications. */
  readonly notify: NotifyConfig | null;
  readonly watchdogs: readonly KeyedWatchdog[];
  readonly scrapes: readonly ScrapeJob[];
  readonly heartbeats: readonly (HeartbeatJob &
    TargetSources & {
      /** Configured targets that are relabeled first. */
      readonly unrelabelled: readonly DiscoveredGroup[];
    })[];
  readonly storage: {
    readonly path: string | null;
    /** How long events are kept. */
    readonly retentionMs: Ms;
    /** How long samples are kept; null: only their size is limited. */
    readonly samplesMs: Ms | null;
    /** How long samples are kept that are thinned to five minutes, and to an hour. */
    readonly thinnedMs: readonly [fiveMinutes: Ms, hour: Ms];
    /** How long spans are kept, and how much space they may take. Ordinary traces are sampled above `maxPerSecond`. */
    readonly traces: {
      readonly retentionMs: Ms;
      readonly maxBytes: number;
      readonly maxPerSecond: number | null;
    };
    /** How long log lines are kept, and how much space they may take. */
    readonly logs: { readonly retentionMs: Ms; readonly maxBytes: number };
    /** The oldest samples are deleted if all take more disk space than this; null: no limit. */
    readonly maxBytes: number | null;
    /** The same, in percent of the disk. */
    readonly maxPercentage: number | null;
    /** How much older than the newest one a pushed sample of a series may be. */
    readonly outOfOrderMs: Ms;
    /** For all targets together, in memory; null: depends on the available memory. */
    readonly maxSeries: number | null;
    readonly maxExemplars: number;
  };
  /** Servers that get all samples. */
  readonly remoteWrites: readonly RemoteWriteConfig[];
  /** Servers that queries also read. */
  readonly remoteReads: readonly RemoteReadConfig[];
  /** How metrics of OpenTelemetry are converted. */
  readonly otlp: OtlpSettings;
  /** IP addresses and CIDRs that are blocked by default but may be reached anyway. */
  readonly unblockedAddresses: readonly string[];
  /** Where applications can push traces and logs, besides the address of the pages. */
  readonly listenPush: PushSources;
  /** Servers that also get the spans and log lines that are received. */
  readonly forward: {
    readonly traces: readonly (RemoteServer & { readonly type: 'otlp' | 'clickhouse' })[];
    readonly logs: readonly (RemoteServer & Pick<LogStore, 'type'>)[];
  };
  /** Servers whose traces and logs pages also show. */
  readonly readFrom: { readonly traces: readonly TraceStore[]; readonly logs: readonly LogStore[] };
  readonly embed: { readonly allowedOrigins: readonly string[]; readonly allowUnsigned: boolean };
  readonly auth: AuthConfig;
  readonly self: MonitorConfig['self'] & {
    readonly externalUrl: string | null;
    readonly name: string | null;
    /** Where to report regularly that alerting works; null: nowhere. */
    readonly heartbeat: { readonly url: string; readonly intervalMs: Ms } | null;
    /** Whether scrape targets are nodes, too. */
    readonly areTargetsNodes: boolean;
  };
}

interface RemoteServer {
  /** Unique; the URL if none was given. */
  readonly name: string;
  readonly url: string;
  readonly timeoutMs: Ms;
  readonly access: Access;
}

/** An entry of `read_from.traces`. */
export interface TraceStore extends RemoteServer {
  readonly type: 'tempo' | 'jaeger' | 'clickhouse';
}

/** An entry of `read_from.logs`. */
export interface LogStore extends RemoteServer {
  readonly type: 'loki' | 'victorialogs' | 'clickhouse';
  /** Also for the time of which there are lines here. */
  readonly readsRecent: boolean;
}

/** An entry of `remote_write`. */
export interface RemoteWriteConfig extends RemoteServer {
  readonly relabel: readonly RelabelRule[];
  /** The version of the protocol to begin with. */
  readonly version: 1 | 2;
  readonly sendsHistograms: boolean;
  readonly sendsExemplars: boolean;
  /** How many requests run at the same time. */
  readonly minShards: number;
  readonly maxShards: number;
  readonly batchSamples: number;
  readonly batchMs: Ms;
  readonly minBackoffMs: Ms;
  readonly maxBackoffMs: Ms;
  /** Whether samples are sent again after a response with status 429. */
  readonly retriesRateLimit: boolean;
  /** Older samples aren't sent; null: all are. */
  readonly maxAgeMs: Ms | null;
  /** How often metadata is sent; null: never. */
  readonly metadataMs: Ms | null;
  readonly metadataPerSend: number;
}

/** An entry of `remote_read`. */
export interface RemoteReadConfig extends RemoteServer {
  /** Whether it is also read for times that are stored here. */
  readonly readsRecent: boolean;
  readonly requiredMatchers: Labels;
  readonly filtersExternalLabels: boolean;
}

/** Where Prometheus would send its alerts. */
export interface AlertingConfig {
  /** Applied to the labels of every alert. */
  readonly relabel: readonly RelabelRule[];
  readonly alertmanagers: readonly (TargetSources & {
    readonly scheme: 'http' | 'https';
    readonly path: string;
    readonly timeoutMs: Ms;
    /** Before relabeling. */
    readonly groups: readonly DiscoveredGroup[];
    /** Applied to the labels of the alerts that these servers get. */
    readonly alertRelabel: readonly RelabelRule[];
    readonly access: Access;
  })[];
}

export interface NotifyConfig {
  /** How long an alert of another program lasts if it names no end. */
  readonly resolveTimeoutMs: Ms;
  readonly inhibitRules: readonly InhibitRule[];
  readonly rotations: readonly Rotation[];
  readonly route: Route;
  readonly receivers: readonly Receiver[];
}

/** Where the targets of a job come from, besides those in the configuration. */
export interface TargetSources {
  readonly discoveries: readonly DiscoveryConfig[];
  readonly relabel: readonly RelabelRule[];
}

export interface ScrapeJob extends TargetSources {
  readonly name: string;
  /** Why every scrape fails without a request; absent: there is no such reason. */
  readonly refusal?: string | null;
  readonly intervalMs: Ms;
  readonly timeoutMs: Ms;
  readonly scheme: 'http' | 'https';
  readonly path: string;
  readonly params: Readonly<Record<string, readonly string[]>>;
  readonly honorLabels: boolean;
  /** Whether samples keep timestamps from the target. */
  readonly honorTimestamps: boolean;
  readonly compression: boolean;
  readonly exposition: ExpositionSettings;
  /** The file that gets a line for each failed scrape; null: none. */
  readonly failureLog: string | null;
  readonly access: Access;
  readonly limits: {
    readonly bodyBytes: number;
    readonly samples: number;
    readonly labels: number;
    readonly labelName: number;
    readonly labelValue: number;
  };
  /** Before relabeling. */
  readonly groups: readonly DiscoveredGroup[];
  readonly metricRelabel: readonly RelabelRule[];
  /** If there are more targets than this, none is scraped; 0: no limit. */
  readonly targetLimit: number;
  /** How many dropped targets to list; 0: all. */
  readonly keepDropped: number;
}

/** A problem in the configuration: what is wrong, where, and how to fix it. */
export interface ConfigProblem {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly message: string;
  /** Marks a warning that fails `check-config`, although the server starts. */
  readonly failsCheck?: true;
}

export const problemText = (problem: ConfigProblem): string =>
  `${problem.file}:${problem.line}:${problem.column}: ${problem.message}`;
