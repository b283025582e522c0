import type { DetectionServices } from '#lib/detection/api/services.ts';
import { runningServices } from '#lib/http/services.ts';
import type { Remote } from '#lib/runtime/rpc.ts';

import type { IncidentsService } from '../service/incidents.ts';

/** What the routes of incidents need of the running engine. */
export interface IncidentServices extends DetectionServices {
  readonly incidents: Remote<IncidentsService>;
}

export const live = runningServices<IncidentServices>;
