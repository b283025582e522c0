import { SAMPLE_CLUSTERS } from '#lib/model/sample-cluster.ts';

import { useInstant } from './instant.tsx';
import { useSnapshot } from './live.ts';

/** The clusters of the running sample, and whether nothing else is monitored. In the past, others may have had their ids. */
export const useSample = (): { readonly ids: readonly string[]; readonly isAlone: boolean } => {
  const { isPast } = useInstant();
  const { status, clusters } = useSnapshot();
  if (status?.demo !== true || isPast) return { ids: [], isAlone: false };
  const ids: readonly string[] = SAMPLE_CLUSTERS;
  return { ids, isAlone: !status.isHub && clusters.every(({ id }) => ids.includes(id)) };
};
