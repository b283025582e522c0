import type { Start } from '#lib/accounts/settings.ts';
import { alertmanagersOf } from '#lib/alerting/config/alertmanagers.ts';
import type { ConfigStatus } from '#lib/config/config-status.ts';

import type { ConfigManager } from './config-manager.ts';
import type { Config } from './config.ts';
import { pushJobsOf, pushWarnings } from './push-jobs.ts';

/**
 * @param current the configuration in effect, with the targets added in the UI
 */
export const configStatusOf = (
  manager: ConfigManager,
  current: Config,
  start: Start,
  dataFolder: string,
): ConfigStatus => {
  const { alerting, auth, clusters, heartbeats, scrapes, self, embed, storage, metricStore } = current;
  const status = manager.status();
  return {
    ...status,
    warnings: [...status.warnings, ...pushWarnings(manager.current(), start)],
    configured: clusters.length + heartbeats.length + scrapes.length > 0,
    externalUrl: self.externalUrl,
    pushJobs: pushJobsOf(current, start),
    trustedProxies: auth.trustedProxies,
    allowedOrigins: embed.allowedOrigins,
    allowUnsigned: embed.allowUnsigned,
    alertmanagers: alertmanagersOf(alerting).map(({ url }) => url),
    scrapeJobs: scrapes.map(({ name }) => name).sort(),
    retention: storage,
    metricStore: metricStore?.name ?? null,
    listen: start.listen,
    dataFolder,
  };
};
