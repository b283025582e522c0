import type { SiteServices } from '../api/services.ts';
import { openHub } from './hub.ts';
import type { HubOptions } from './hub.ts';
import { readOwnSummary } from './own-summary.ts';
import { createReporter } from './reporter.ts';
import type { ReporterOptions } from './reporter.ts';

/** Both roles of an instance: the hub of its sites, and a site of its hub. */
export const openSites = (options: HubOptions & Omit<ReporterOptions, 'read'>) => {
  const hub = openHub(options);
  const reporter = createReporter({ ...options, read: readOwnSummary });
  const services: Pick<SiteServices, 'hub' | 'uplink' | 'isHub'> = {
    hub,
    uplink: reporter.status,
    isHub: () => options.tokens.list('site').length > 0,
  };
  return { services, review: hub.review, run: reporter.run };
};
