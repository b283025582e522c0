import type { AccountServices } from '#lib/accounts/api/services.ts';
import type { AlertingServices } from '#lib/alerting/api/services.ts';
import type { DashboardServices } from '#lib/dashboards/api/services.ts';
import type { DataFolderServices } from '#lib/data-folder/api/services.ts';
import type { DetectionServices } from '#lib/detection/api/services.ts';
import type { EmbedServices } from '#lib/embeds/api/services.ts';
import type { EventServices } from '#lib/events/api/services.ts';
import { publishServices, runningServices, servicesOrNull } from '#lib/http/services.ts';
import type { ServerServices } from '#lib/http/services.ts';
import type { IncidentServices } from '#lib/incidents/api/services.ts';
import type { InfrastructureServices } from '#lib/infrastructure/api/services.ts';
import type { IngestServices } from '#lib/ingest/api/services.ts';
import type { LogServices } from '#lib/logs/api/services.ts';
import type { MaintenanceServices } from '#lib/maintenance/api/services.ts';
import type { MetricServices } from '#lib/metrics/api/services.ts';
import type { ObserverServices } from '#lib/observers/api/services.ts';
import type { QueryServices } from '#lib/query/api/services.ts';
import type { ReplicaServices } from '#lib/replicas/api/services.ts';
import type { RiskServices } from '#lib/risks/api/services.ts';
import type { SiteServices } from '#lib/sites/api/services.ts';
import type { StatusPageServices } from '#lib/status-pages/api/services.ts';
import type { StatusServices } from '#lib/status/services.ts';
import type { TargetServices } from '#lib/targets/api/services.ts';
import type { TitleServices } from '#lib/titles/api/services.ts';
import type { TraceServices } from '#lib/traces/api/services.ts';

import type { RemoteServices } from './services.ts';

/** The services of all features. */
export interface Engine
  extends
    MaintenanceServices,
    StatusPageServices,
    EmbedServices,
    SiteServices,
    StatusServices,
    DataFolderServices,
    TargetServices,
    TitleServices,
    ReplicaServices,
    ObserverServices,
    DashboardServices,
    LogServices,
    TraceServices,
    IngestServices,
    IncidentServices,
    AlertingServices,
    InfrastructureServices,
    RiskServices,
    DetectionServices,
    QueryServices,
    MetricServices,
    EventServices,
    AccountServices,
    ServerServices {
  readonly data: RemoteServices['data'];
  readonly telemetry: RemoteServices['telemetry'];
  readonly watch: RemoteServices['watch'];
}

export const engineOrNull = servicesOrNull<Engine>;
export const live = runningServices<Engine>;
export const setEngine: (engine: Engine) => void = publishServices;
