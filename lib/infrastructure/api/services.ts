import type { DetectionServices } from '#lib/detection/api/services.ts';
import { runningServices } from '#lib/http/services.ts';
import type { Remote } from '#lib/runtime/rpc.ts';

import type { InfrastructureService } from '../service/infrastructure.ts';

/** What reads of hosts and services need of the running engine. */
export interface InfrastructureServices extends DetectionServices {
  readonly infrastructure: Remote<InfrastructureService>;
}

export const live = runningServices<InfrastructureServices>;
