import { useEffect } from 'react';
import type { SWRResponse } from 'swr';

import type { Ms } from '#lib/model/time.ts';

/**
 * Reads again for as long as nothing was found, since a new target needs a few scrapes.
 * SWR's `refreshInterval` can't do that: as a function, it isn't asked when data arrives, and each render restarts it.
 */
export const useReread = <Data>(read: SWRResponse<Data>, isEmpty: boolean, afterMs: Ms): void => {
  const { isValidating, mutate } = read;
  useEffect(() => {
    if (!isEmpty || isValidating) return;
    const timer = setTimeout(() => void mutate(), afterMs);
    return () => clearTimeout(timer);
  }, [isEmpty, isValidating, mutate, afterMs]);
};
