import { runningServices } from '#lib/http/services.ts';
import type { ServerServices } from '#lib/http/services.ts';

import type { Replica } from '../service/replica.ts';

export interface ReplicaServices extends ServerServices {
  /** Absent without `storage.postgres`. */
  readonly replica?: Pick<Replica, 'list' | 'remove' | 'gateway' | 'whyLeaderless'> | undefined;
}

export const live = runningServices<ReplicaServices>;
