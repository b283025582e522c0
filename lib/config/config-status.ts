import { alertmanagersOf } from './alertmanagers.ts';
import type { Config } from './config.ts';
import type { ConfigManager } from './config-manager.ts';
import { openPushWarnings } from './open-pushes.ts';

/** A heartbeat job that accepts pushes. */
export interface PushJob {
  readonly name: string;
  /** SHA-256 of the token that senders must use, in hexadecimal. Null if no token is needed. */
  readonly tokenHash: string | null;
}

/** What the API can read of the configuration. */
export interface ConfigStatus extends ReturnType<ConfigManager['status']> {
  /** False while there is nothing to monitor, as on the first start. */
  readonly configured: boolean;
  readonly externalUrl: string | null;
  readonly pushJobs: readonly PushJob[];
  readonly allowedOrigins: readonly string[];
  /** Whether their pages may read the data of embeds without a token. */
  readonly allowUnsigned: boolean;
  /** Where the Alertmanagers take alerts. */
  readonly alertmanagers: readonly string[];
  /** Sorted. */
  readonly scrapeJobs: readonly string[];
  /** What limits the stored samples. */
  readonly retention: Pick<Config['storage'], 'samplesMs' | 'maxBytes' | 'maxPercentage'>;
  readonly listen: string;
  readonly dataFolder: string;
}

/**
 * @param current the configuration in effect, with the targets added in the UI
 */
export const configStatusOf = (
  manager: ConfigManager,
  { alerting, clusters, heartbeats, scrapes, self, embed, storage }: Config,
  { listen, dataFolder }: Pick<ConfigStatus, 'listen' | 'dataFolder'>,
): ConfigStatus => {
  const status = manager.status();
  return {
    ...status,
    warnings: [...status.warnings, ...openPushWarnings(manager.current(), listen)],
    configured: clusters.length + heartbeats.length + scrapes.length > 0,
    externalUrl: self.externalUrl,
    pushJobs: heartbeats.flatMap(({ name, push }) =>
      push === null ? [] : { name, tokenHash: push.tokenHash },
    ),
    allowedOrigins: embed.allowedOrigins,
    allowUnsigned: embed.allowUnsigned,
    alertmanagers: alertmanagersOf(alerting).map(({ url }) => url),
    scrapeJobs: scrapes.map(({ name }) => name).sort(),
    retention: storage,
    listen,
    dataFolder,
  };
};
