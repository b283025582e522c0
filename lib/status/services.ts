import type { DemoControl } from '#demo/host.ts';
import type { AlertingServices } from '#lib/alerting/api/services.ts';
import type { DashboardServices } from '#lib/dashboards/api/services.ts';
import type { DataFolderServices } from '#lib/data-folder/api/services.ts';
import { runningServices } from '#lib/http/services.ts';
import type { InfrastructureServices } from '#lib/infrastructure/api/services.ts';
import type { IngestServices } from '#lib/ingest/api/services.ts';
import type { KubernetesServices } from '#lib/kubernetes/api/services.ts';
import type { LogServices } from '#lib/logs/api/services.ts';
import type { ReplicaServices } from '#lib/replicas/api/services.ts';
import type { ThreadStatus } from '#lib/runtime/host.ts';
import type { Remote } from '#lib/runtime/rpc.ts';

import type { DataStatus } from './data-status.ts';

/** What reads of the whole status need of the running engine. */
export interface StatusServices
  extends
    AlertingServices,
    DashboardServices,
    DataFolderServices,
    InfrastructureServices,
    IngestServices,
    KubernetesServices,
    LogServices,
    ReplicaServices {
  readonly data: Remote<{ status(): DataStatus }>;
  readonly telemetry: Remote<{ isReady(): boolean }>;
  readonly threads: () => ThreadStatus[];
  readonly metrics: () => Promise<string>;
  readonly isHub: () => boolean;
  readonly demo: DemoControl;
  /** Blocks a thread's event loop. Only present if `QUORATE_TEST_COMMANDS=1`. */
  readonly stall?: (thread: string, ms: number) => Promise<void>;
}

export const live = runningServices<StatusServices>;
