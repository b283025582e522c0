import type { AuthConfig } from '#lib/accounts/config/keys.ts';
import type { AlertsConfig } from '#lib/alerting/config/config.ts';
import type { NodesConfig } from '#lib/detection/config/config.ts';
import type { EmbedBlocks } from '#lib/embeds/config/config.ts';
import type { IngestBlocks } from '#lib/ingest/config/config.ts';
import type { KubernetesConfig } from '#lib/kubernetes/config/keys.ts';
import type { LogStorageConfig } from '#lib/logs/config/storage.ts';
import type { SampleStorageConfig } from '#lib/metrics/config/storage.ts';
import type { HubConfig } from '#lib/sites/config/keys.ts';
import type { PostgresSettings } from '#lib/storage/postgres/settings.ts';
import type { TitleBlocks } from '#lib/titles/config/keys.ts';
import type { TraceStorageConfig } from '#lib/traces/config/storage.ts';

/** The parsed configuration, with defaults and durations in milliseconds. Plain data, so it can cross threads. */
export interface Config extends AlertsConfig, NodesConfig, TitleBlocks, IngestBlocks, EmbedBlocks {
  readonly self: AlertsConfig['self'] & NodesConfig['self'];
  readonly storage: SampleStorageConfig & {
    readonly path: string | null;
    readonly traces: TraceStorageConfig;
    readonly logs: LogStorageConfig;
  };
  readonly kubernetes: KubernetesConfig | null;
  readonly hub: HubConfig | null;
  /** `storage.postgres`. It has secrets, while `storage` is shown. */
  readonly postgres: PostgresSettings | null;
  readonly auth: AuthConfig;
}
