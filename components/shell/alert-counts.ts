import { address } from '#lib/view/api.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';

import { useSnapshot } from './live.ts';
import { useRead } from './read.ts';
import { useEventRefresh } from './use-event-refresh.ts';

const REFRESH_MS = 10_000;

/** The number of alerts at the page's time, with and without a cluster; null until it is known. */
export const useAlertCounts = (): AlertsDto['counts'] | null => {
  const newest = useSnapshot().events.find((event) => event.kind.startsWith('alert.'))?.id;
  return (
    useRead(address('/api/alerts', { limit: 1 }), useEventRefresh(REFRESH_MS), newest).data?.counts ?? null
  );
};
