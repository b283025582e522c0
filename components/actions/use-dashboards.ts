import { useJson } from '#components/shell/read.ts';
import { address } from '#lib/view/api.ts';

/** All dashboards, read again for each reader: one may have been added, changed or deleted just before. */
export const useDashboards = () => useJson(address('/api/dashboards'), { dedupingInterval: 0 });
