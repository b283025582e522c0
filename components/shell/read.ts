import { useCallback, useEffect, useRef } from 'react';
import useSWR from 'swr';
import type { SWRConfiguration } from 'swr';

import { useLang } from '#components/translations.tsx';
import { extend } from '#lib/view/api.ts';
import type { Address } from '#lib/view/api.ts';
import { getJson } from '#lib/view/client/http.ts';

import { useInstant } from './instant.tsx';

/** Reads an address as it is. */
export const useJson = <Answer>(
  address: Address<Answer> | null,
  options: SWRConfiguration<Answer, Error> = {},
) => useSWR<Answer, Error>(address, getJson, options);

const DEDUPING_MS = 2000;

const refreshed = new Set<string | null>();

/** Each row of a table may read the same address, and SWR would send a request for each one's refresh. */
const isFirstToRefresh = (address: string | null): boolean => {
  if (refreshed.has(address)) return false;
  refreshed.add(address);
  queueMicrotask(() => refreshed.delete(address));
  return true;
};

/**
 * Reads the API in the user's language, at the page's time. Current data is refreshed, past data is loaded once.
 * While another time loads, the previous data stays visible, but live data is never shown for a past time.
 * @param address null to read nothing
 * @param changed the data is read again when this changes, such as the newest event that the live stream reported
 */
export const useRead = <Answer>(address: Address<Answer> | null, refreshMs = 0, changed: unknown = null) => {
  const lang = useLang();
  const { text: at, isPast } = useInstant();
  const { data, error, isLoading, isValidating, mutate } = useSWR<{ body: Answer; isPast: boolean }, Error>(
    address === null ? null : extend(address, { lang, at }),
    async (current: Address<Answer>) => ({ body: await getJson(current), isPast }),
    {
      keepPreviousData: true,
      refreshInterval: isPast ? 0 : refreshMs,
      // Within this time, SWR skips a refresh, and doesn't read again what is opened anew.
      dedupingInterval: refreshMs < DEDUPING_MS ? refreshMs / 2 : DEDUPING_MS,
      revalidateOnFocus: !isPast && refreshMs > 0,
      revalidateOnReconnect: !isPast && refreshMs > 0,
      revalidateIfStale: !isPast,
    },
  );
  /** Loads the data again, unless the page shows a past time. */
  const refresh = useCallback(() => {
    if (!isPast) void mutate();
  }, [isPast, mutate]);
  const readFor = useRef(changed);
  useEffect(() => {
    if (isValidating) return; // SWR would discard the answer that is under way
    if (readFor.current !== changed && isFirstToRefresh(address)) refresh();
    readFor.current = changed;
  }, [address, changed, isValidating, refresh]);
  return { data: data?.isPast === isPast ? data.body : undefined, error, isLoading, refresh };
};
