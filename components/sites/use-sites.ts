import { useState } from 'react';

import { useInstant } from '#components/shell/instant.tsx';
import { useRead } from '#components/shell/read.ts';
import { useDebounced } from '#components/shell/use-debounced.ts';
import { address } from '#lib/view/api.ts';

export const REFRESH_MS = 2000;
const FIRST = 15;
const MORE = 100;

/** The worst sites that match a search. There is no data for a past time, or after an error: it might be green. */
export const useSites = () => {
  const { isPast } = useInstant();
  const [search, setSearch] = useState('');
  const [limit, setLimit] = useState(FIRST);
  const q = useDebounced(search, 200);
  const { data, error, refresh } = useRead(isPast ? null : address('/api/sites', { q, limit }), REFRESH_MS);
  const more = data === undefined ? 0 : Math.min(MORE, data.found - limit);
  return {
    data: error === undefined ? data : undefined,
    error,
    refresh,
    search,
    setSearch,
    more,
    showMore: () => setLimit(limit + more),
  };
};
export type SiteList = ReturnType<typeof useSites>;
