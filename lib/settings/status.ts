import { alertmanagersOf } from '#lib/alerting/config/alertmanagers.ts';
import type { ConfigStatus } from '#lib/config/config-status.ts';
import { openPushWarnings } from '#lib/detection/config/open-pushes.ts';

import type { ConfigManager } from './config-manager.ts';
import type { Config } from './config.ts';

/**
 * @param current the configuration in effect, with the targets added in the UI
 */
export const configStatusOf = (
  manager: ConfigManager,
  { alerting, clusters, heartbeats, scrapes, self, embed, storage, metricStore }: Config,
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
    metricStore: metricStore?.name ?? null,
    listen,
    dataFolder,
  };
};
