import { runningServices } from '#lib/http/services.ts';
import type { ServerServices } from '#lib/http/services.ts';
import type { Remote } from '#lib/runtime/rpc.ts';

import type { AdminService } from '../service/admin.ts';
import type { ImportService } from '../service/importing.ts';
import type { PastService } from '../service/past-numbers.ts';
import type { RemoteWriteService } from '../service/remote-write.ts';
import type { ScrapingService } from '../service/scraping.ts';

/** The response to a remote write. */
export interface WriteAnswer {
  readonly status: number;
  /** Senders log it. They repeat the request after a 5xx, and drop its samples after a 4xx. */
  readonly text: string | null;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Brings the remote writes that any replica receives to the leader. */
export interface WriteRelay {
  /** @returns the leader's answer; null: this replica leads @throws with code `not-ready` if none answers */
  pass(headers: Pick<Headers, 'get'>, body: Uint8Array): Promise<WriteAnswer | null>;
  /** Notes a request. @returns whether its samples may have come through another replica already */
  mayBeCopy(headers: Pick<Headers, 'get'>): boolean;
}

/** What the routes of scrapes and samples need of the running engine. */
export interface MetricServices extends ServerServices {
  readonly scraping: Remote<ScrapingService>;
  readonly remoteWrite: Remote<RemoteWriteService>;
  /** Absent without `storage.postgres`. */
  readonly writeRelay?: WriteRelay | undefined;
  readonly past: Remote<PastService>;
  readonly admin: Remote<AdminService>;
  readonly imports: Remote<ImportService>;
}

export const live = runningServices<MetricServices>;
