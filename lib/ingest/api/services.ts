import { runningServices } from '#lib/http/services.ts';
import type { ServerServices } from '#lib/http/services.ts';
import type { Remote } from '#lib/runtime/rpc.ts';

import type { PushService } from '../push-service.ts';

/** What pushes of spans and log lines need of the running engine. */
export interface IngestServices extends ServerServices {
  readonly push: Remote<PushService>;
}

export const live = runningServices<IngestServices>;
