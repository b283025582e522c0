import { runningServices } from '#lib/http/services.ts';
import type { ServerServices } from '#lib/http/services.ts';

import type { Dashboards } from '../service/dashboards.ts';
import type { SavedViews } from '../service/saved-views.ts';

/** What dashboards and saved views need of the running engine. */
export interface DashboardServices extends ServerServices {
  readonly dashboards: Dashboards;
  readonly savedViews: SavedViews;
}

export const live = runningServices<DashboardServices>;
