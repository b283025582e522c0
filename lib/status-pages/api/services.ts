import type { EmbedServices } from '#lib/embeds/api/services.ts';
import { runningServices } from '#lib/http/services.ts';

import type { StatusPages } from '../status-pages.ts';

/** What status pages need of the running engine. */
export interface StatusPageServices extends EmbedServices {
  readonly statusPages: StatusPages;
}

export const live = runningServices<StatusPageServices>;
