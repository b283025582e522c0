import type { Alerting } from '#lib/alerting/service/alerting.ts';
import type { PodReport } from '#lib/model/clusters/pod.ts';
import type { Config } from '#lib/settings/config.ts';
import type { DetectionService, WatchControl } from '#lib/detection/service/services.ts';
import type { DiscoveredGroup } from '#lib/discovery/discovery.ts';
import type { HistoryReads } from '#lib/events/service/history.ts';
import type { IncidentsService } from '#lib/incidents/service/incidents.ts';
import type { InfrastructureService } from '#lib/infrastructure/service/infrastructure.ts';
import type { PushService } from '#lib/ingest/push-service.ts';
import type { MemberLog } from '#lib/inspection/logged.ts';
import type { LogRequest } from '#lib/inspection/wordings.ts';
import type { StoredLogs } from '#lib/logs/service/stored-elsewhere.ts';
import type { MaintenanceService } from '#lib/maintenance/service/reservations.ts';
import type { AdminService } from '#lib/metrics/service/admin.ts';
import type { ImportService } from '#lib/metrics/service/importing.ts';
import type { PastService } from '#lib/metrics/service/past-numbers.ts';
import type { RemoteWriteService } from '#lib/metrics/service/remote-write.ts';
import type { ScrapingService } from '#lib/metrics/service/scraping.ts';
import type { Naming } from '#lib/model/titles.ts';
import type { ObserversService } from '#lib/observers/service/observers.ts';
import type { QueryReads } from '#lib/query/service/queries.ts';
import type { Reach } from '#lib/replicas/reach.ts';
import type { Leftovers } from '#lib/replicas/service/term.ts';
import type { RisksService } from '#lib/risks/service/risks.ts';
import type { Remote } from '#lib/runtime/rpc.ts';
import { serviceOf } from '#lib/runtime/services.ts';
import type { DataStatus } from '#lib/status/data-status.ts';
import type { Alias } from '#lib/traces/service/aliases.ts';
import type { SendersService } from '#lib/traces/service/senders.ts';
import type { StoredTraces } from '#lib/traces/service/stored-elsewhere.ts';
import type { TraceViews } from '#lib/traces/service/trace-views.ts';
import type { TracingApis } from '#lib/traces/service/tracing-apis.ts';

/** How the main thread controls thread `data`. */
export interface DataControl {
  status(): DataStatus;
  /**
   * Applies a configuration, with the targets of file discovery by scrape job.
   * @param isEdited a user has changed or reloaded it, so refused logins are tried again. Absent: false.
   */
  configure(
    config: Config,
    found: readonly (readonly [string, readonly DiscoveredGroup[]])[],
    isEdited?: boolean,
  ): void;
  /** @param pods null: Kubernetes hasn't been read */
  followPods(pods: readonly PodReport[] | null): void;
  setNaming(naming: Naming): void;
  /** Reads the rule files again. @returns why some are rejected */
  rejectedRuleFiles(signal: AbortSignal): Promise<string[]>;
  metrics(): Promise<string>;
  /** For the end of a replica's term. Messages in flight get a moment to arrive. */
  leftovers(): Promise<Leftovers>;
  reach(): Reach;
  adopt: Alerting['replica']['adopt'];
}

export interface DataServices extends Pick<Alerting, 'rules' | 'alerts' | 'receivers' | 'watchdogs'> {
  readonly queries: QueryReads;
  readonly infrastructure: InfrastructureService;
  readonly risks: RisksService;
  readonly incidents: IncidentsService;
  readonly maintenance: MaintenanceService;
  readonly scraping: ScrapingService;
  readonly remoteWrite: RemoteWriteService;
  readonly past: PastService;
  readonly imports: ImportService;
  readonly admin: AdminService;
  readonly data: DataControl;
}
export interface WatchServices {
  readonly detection: DetectionService;
  readonly observers: ObserversService;
  readonly watch: WatchControl;
}
export interface HistoryServices {
  readonly history: HistoryReads;
}

export interface TelemetryServices {
  readonly telemetry: {
    configure(config: Config): void;
    /** Takes over those that another replica has stored. */
    setAliases(aliases: readonly Alias[]): void;
    /** Whether the stored data was read, and the listeners for pushes were started. */
    isReady(): boolean;
    /** Resolves when it is ready and knows the nodes: a log line gets the label of its node only when it arrives. */
    prepared(): Promise<void>;
    /** The warnings and errors among the lines of a member; null: it has no lines. */
    memberLog(request: LogRequest, signal: AbortSignal): Promise<MemberLog | null>;
    /** For another replica: a method of `traces` or `logs`, such as `logs.query`, on what is stored here. */
    readOwn(method: string, args: readonly unknown[], signal: AbortSignal): Promise<unknown>;
  };
  readonly traces: StoredTraces;
  readonly tracingApis: TracingApis;
  readonly traceViews: TraceViews;
  readonly logs: StoredLogs;
  readonly senders: SendersService;
  readonly push: PushService;
}

type Services = DataServices & WatchServices & HistoryServices & TelemetryServices;
/** All services, for callers that don't need to know which thread runs them. */
export type RemoteServices = { readonly [Name in keyof Services]: Remote<Services[Name]> };

/** @param threads the links to the threads, which change when a thread restarts */
export const connectServices = (
  threads: Readonly<Record<'data' | 'watch' | 'history' | 'telemetry', () => object>>,
): RemoteServices => ({
  rules: serviceOf('rules', threads.data),
  alerts: serviceOf('alerts', threads.data),
  receivers: serviceOf('receivers', threads.data),
  watchdogs: serviceOf('watchdogs', threads.data),
  queries: serviceOf('queries', threads.data),
  infrastructure: serviceOf('infrastructure', threads.data),
  risks: serviceOf('risks', threads.data),
  incidents: serviceOf('incidents', threads.data),
  maintenance: serviceOf('maintenance', threads.data),
  scraping: serviceOf('scraping', threads.data),
  remoteWrite: serviceOf('remoteWrite', threads.data),
  past: serviceOf('past', threads.data),
  imports: serviceOf('imports', threads.data),
  admin: serviceOf('admin', threads.data),
  data: serviceOf('data', threads.data),
  detection: serviceOf('detection', threads.watch),
  observers: serviceOf('observers', threads.watch),
  watch: serviceOf('watch', threads.watch),
  history: serviceOf('history', threads.history),
  telemetry: serviceOf('telemetry', threads.telemetry),
  traces: serviceOf('traces', threads.telemetry),
  tracingApis: serviceOf('tracingApis', threads.telemetry),
  traceViews: serviceOf('traceViews', threads.telemetry),
  logs: serviceOf('logs', threads.telemetry),
  senders: serviceOf('senders', threads.telemetry),
  push: serviceOf('push', threads.telemetry),
});
