import { runningServices } from '#lib/http/services.ts';
import type { ServerServices } from '#lib/http/services.ts';
import type { Remote } from '#lib/runtime/rpc.ts';

import type { RisksService } from '../service/risks.ts';

/** What the routes of risks need of the running engine. */
export interface RiskServices extends ServerServices {
  readonly risks: Remote<RisksService>;
}

export const live = runningServices<RiskServices>;
