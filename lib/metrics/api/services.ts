import { runningServices } from '#lib/http/services.ts';
import type { ServerServices } from '#lib/http/services.ts';
import type { Remote } from '#lib/runtime/rpc.ts';

import type { AdminService } from '../service/admin.ts';
import type { ImportService } from '../service/importing.ts';
import type { PastService } from '../service/past-numbers.ts';
import type { RemoteWriteService } from '../service/remote-write.ts';
import type { ScrapingService } from '../service/scraping.ts';

/** What the routes of scrapes and samples need of the running engine. */
export interface MetricServices extends ServerServices {
  readonly scraping: Remote<ScrapingService>;
  readonly remoteWrite: Remote<RemoteWriteService>;
  readonly past: Remote<PastService>;
  readonly admin: Remote<AdminService>;
  readonly imports: Remote<ImportService>;
}

export const live = runningServices<MetricServices>;
