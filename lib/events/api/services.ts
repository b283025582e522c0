import { runningServices } from '#lib/http/services.ts';
import type { ServerServices } from '#lib/http/services.ts';
import type { Remote } from '#lib/runtime/rpc.ts';

import type { HistoryReads } from '../service/history.ts';

/** What reads of events need of the running engine. */
export interface EventServices extends ServerServices {
  readonly history: Remote<HistoryReads>;
}

export const live = runningServices<EventServices>;
