import type { SWRConfiguration } from 'swr';

import type { EmbedDto } from '#lib/embeds/api/schema.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Address } from '#lib/view/api.ts';
import { getAgedJson } from '#lib/view/client/http.ts';
import { browserNow, syncClock } from '#lib/view/client/server-clock.ts';

export interface PanelSnapshot {
  readonly data: EmbedDto;
  readonly readAt: number | null;
}

/** Longer than the server takes to say that it is busy. */
const TIMEOUT_MS = 10_000;

export const readSnapshot = async (address: Address<EmbedDto>): Promise<PanelSnapshot> => {
  const { data, ageMs } = await getAgedJson(address, { signal: AbortSignal.timeout(TIMEOUT_MS) });
  const readAt = browserNow() - ageMs;
  if (!data.past) syncClock(data.at, readAt);
  return { data, readAt };
};

/** How a panel keeps reading its data. A past time is read once. */
export const pollingOf = (refreshMs: Ms, isPast: boolean) =>
  ({
    refreshInterval: isPast ? 0 : refreshMs,
    refreshWhenOffline: true,
    // By default, the pauses would grow to most of an hour.
    onErrorRetry: (_cause, _key, _config, retry, options) =>
      void setTimeout(() => void retry(options), refreshMs),
    revalidateOnFocus: !isPast,
    keepPreviousData: true,
  }) satisfies SWRConfiguration;
