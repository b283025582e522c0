import { useRouter } from 'next/navigation';

import { LoadingChart } from '#components/shell/failure.tsx';
import { nodeHref } from '#components/shell/hrefs.ts';
import { useHref } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useRead } from '#components/shell/read.ts';
import { address } from '#lib/view/api.ts';

import { TopologyMap } from './topology-map.tsx';

const MAX_COMPACT_MEMBERS = 9;

/** Loads a cluster and draws it as wide as its container. Not for fleets (`isFleet`), which are honeycombs. */
export const ClusterPicture = ({ clusterId, compact = false }: { clusterId: string; compact?: boolean }) => {
  const router = useRouter();
  const toHref = useHref();
  const { clusters, nodes } = useSnapshot();
  const row = clusters.find(({ id }) => id === clusterId);
  const { data: cluster, error } = useRead(
    address('/api/clusters/{cluster}', { cluster: clusterId }),
    1000,
    row,
  );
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
