import { useState } from 'react';

import { useRead } from '#components/shell/read.ts';
import { useEventRefresh } from '#components/shell/use-event-refresh.ts';
import { address } from '#lib/view/api.ts';
import type { Query } from '#lib/view/api.ts';

/** Scrapes are usually further apart. */
const REFRESH_MS = 5000;
/** The use of hosts changes slowly, and their failures are in the live stream. */
const HOSTS_MS = 30_000;

/** Hosts, services and calls, as the scraped metrics describe them. */
export const useInfrastructure = (selected: Query<'/api/infrastructure'> = {}) => {
  const [isSlow, setSlow] = useState(false);
  const refreshMs = Math.min(HOSTS_MS, useEventRefresh(REFRESH_MS));
  const read = useRead(address('/api/infrastructure', selected), isSlow ? refreshMs : REFRESH_MS);
  const { counts, hosts = [] } = read.data ?? {};
  const hasOnlyHosts = counts?.workloads === 0 && hosts.some(({ cpuShare }) => cpuShare !== null);
  if (hasOnlyHosts !== isSlow) setSlow(hasOnlyHosts);
  return read;
};
