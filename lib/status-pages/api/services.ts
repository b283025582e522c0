import { runningServices } from '#lib/http/services.ts';
import type { StatusServices } from '#lib/status/services.ts';

import type { StatusPages } from '../status-pages.ts';

/** What status pages need of the running engine. */
export interface StatusPageServices extends StatusServices {
  readonly statusPages: StatusPages;
}

export const live = runningServices<StatusPageServices>;
