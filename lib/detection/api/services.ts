import type { EventServices } from '#lib/events/api/services.ts';
import { runningServices } from '#lib/http/services.ts';
import type { MetricServices } from '#lib/metrics/api/services.ts';
import type { Remote } from '#lib/runtime/rpc.ts';

import type { DetectionService } from '../service/services.ts';

/** What heartbeats and reads of nodes need of the running engine. */
export interface DetectionServices extends EventServices, MetricServices {
  readonly detection: Remote<DetectionService>;
}

export const live = runningServices<DetectionServices>;
