import type { AccountServices } from '#lib/accounts/api/services.ts';
import type { DashboardServices } from '#lib/dashboards/api/services.ts';
import { runningServices } from '#lib/http/services.ts';
import type { LogServices } from '#lib/logs/api/services.ts';
import type { QueryServices } from '#lib/query/api/services.ts';
import type { StatusServices } from '#lib/status/services.ts';

import type { Embeds } from '../embeds.ts';

/** What embedded panels need of the running engine. */
export interface EmbedServices
  extends AccountServices, QueryServices, StatusServices, DashboardServices, LogServices {
  readonly embeds: Embeds;
  /** As in `config`, which is too much work for each request. */
  allowedOrigins(): readonly string[];
}

export const live = runningServices<EmbedServices>;
