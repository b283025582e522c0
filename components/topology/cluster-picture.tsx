import { useRouter } from 'next/navigation';

import { LoadingChart } from '#components/shell/failure.tsx';
import { nodeHref } from '#components/shell/hrefs.ts';
import { useHref } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useCluster } from '#components/shell/use-cluster.ts';

import { TopologyMap } from './topology-map.tsx';

/** While its cluster is healthy, only the lags of the picture change. */
const REFRESH_MS = 10_000;
const MAX_COMPACT_MEMBERS = 9;

/** Loads a cluster and draws it as wide as its container. Not for fleets (`isFleet`), which are honeycombs. */
export const ClusterPicture = ({ clusterId, compact = false }: { clusterId: string; compact?: boolean }) => {
  const router = useRouter();
  const toHref = useHref();
  const { clusters, nodes } = useSnapshot();
  const row = clusters.find(({ id }) => id === clusterId);
  const { data: cluster, error } = useCluster(clusterId, row, REFRESH_MS);
  // While another cluster loads, the data is still that of the previous one.
  if (cluster?.id !== clusterId) return <LoadingChart error={error} className="h-64" />;
  return (
    <TopologyMap
      {...{ cluster, nodes, compact }}
      maxMembers={compact ? MAX_COMPACT_MEMBERS : Infinity}
      onSelect={(node) => router.push(toHref(nodeHref(node)))}
    />
  );
};
