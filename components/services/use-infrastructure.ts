import { useRead } from '#components/shell/read.ts';
import { address } from '#lib/view/api.ts';
import type { Query } from '#lib/view/api.ts';

/** Scrapes are usually further apart. */
const REFRESH_MS = 5000;

/** Hosts, services and calls, as the scraped metrics describe them. */
export const useInfrastructure = (selected: Query<'/api/infrastructure'> = {}) =>
  useRead(address('/api/infrastructure', selected), REFRESH_MS);
