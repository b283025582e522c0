import { runningServices } from '#lib/http/services.ts';
import type { ServerServices } from '#lib/http/services.ts';

import type { TitleStore } from '../titles.ts';

/** What changing titles needs of the running engine. */
export interface TitleServices extends ServerServices {
  readonly titles: Pick<TitleStore, 'inFile' | 'set'>;
}

export const live = runningServices<TitleServices>;
