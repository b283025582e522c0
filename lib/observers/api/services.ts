import type { AccountServices } from '#lib/accounts/api/services.ts';
import { runningServices } from '#lib/http/services.ts';
import type { Remote } from '#lib/runtime/rpc.ts';

import type { Receiving } from '../receiving.ts';

/** What the routes of observers need of the running engine. */
export interface ObserverServices extends AccountServices {
  readonly observers: Remote<Receiving>;
}

export const live = runningServices<ObserverServices>;
