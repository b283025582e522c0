import { useJson } from '#components/shell/read.ts';
import { address } from '#lib/view/api.ts';

const REFRESH_MS = 5000;

/** The current limits of a cluster or job, and its recorded gaps. @param cluster null to read nothing */
export const useSensitivity = (cluster: string | null) =>
  useJson(cluster === null ? null : address('/api/clusters/{cluster}/sensitivity', { cluster }), {
    refreshInterval: REFRESH_MS,
    dedupingInterval: 0,
  });
