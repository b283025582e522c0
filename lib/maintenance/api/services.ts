import { runningServices } from '#lib/http/services.ts';
import type { ServerServices } from '#lib/http/services.ts';
import type { Remote } from '#lib/runtime/rpc.ts';

import type { MaintenanceService } from '../service/reservations.ts';

export interface MaintenanceServices extends ServerServices {
  readonly maintenance: Remote<MaintenanceService>;
}

export const live = runningServices<MaintenanceServices>;
