import { runningServices } from '#lib/http/services.ts';
import type { Remote } from '#lib/runtime/rpc.ts';
import type { TraceServices } from '#lib/traces/api/services.ts';

import type { StoredLogs } from '../service/stored-elsewhere.ts';

/** What the routes of logs need of the running engine. */
export interface LogServices extends TraceServices {
  readonly logs: Remote<StoredLogs>;
  /** True: there are certainly no spans or log lines, and a query would only start their thread. */
  readonly isTelemetryUnused?: () => boolean;
}

export const live = runningServices<LogServices>;
