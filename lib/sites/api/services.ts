import { runningServices } from '#lib/http/services.ts';
import type { StatusServices } from '#lib/status/services.ts';

import type { Hub } from '../service/hub.ts';
import type { UplinkDto } from './schema.ts';

/** What the routes of sites need of the running engine. */
export interface SiteServices extends StatusServices {
  readonly hub: Pick<Hub, 'list' | 'get' | 'hear'>;
  readonly uplink: () => UplinkDto | null;
}

export const live = runningServices<SiteServices>;
