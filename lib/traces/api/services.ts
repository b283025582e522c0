import type { DetectionServices } from '#lib/detection/api/services.ts';
import { runningServices } from '#lib/http/services.ts';
import type { Remote } from '#lib/runtime/rpc.ts';

import type { SendersService } from '../service/senders.ts';
import type { StoredTraces } from '../service/stored-elsewhere.ts';
import type { TraceViews } from '../service/trace-views.ts';
import type { TracingApis } from '../service/tracing-apis.ts';

/** What the routes of traces need of the running engine. */
export interface TraceServices extends DetectionServices {
  readonly traces: Remote<StoredTraces>;
  readonly tracingApis: Remote<TracingApis>;
  readonly traceViews: Remote<TraceViews>;
  readonly senders: Remote<SendersService>;
}

export const live = runningServices<TraceServices>;
