import { runningServices } from '#lib/http/services.ts';
import type { MetricServices } from '#lib/metrics/api/services.ts';
import type { Remote } from '#lib/runtime/rpc.ts';

import type { QueryReads } from '../service/queries.ts';

/** What queries need of the running engine. */
export interface QueryServices extends MetricServices {
  readonly queries: Remote<QueryReads>;
}

export const live = runningServices<QueryServices>;
