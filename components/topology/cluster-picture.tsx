import { PageFailure } from '#components/shell/failure.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useRead } from '#components/shell/read.ts';
import { address } from '#lib/view/api.ts';

import { TopologyMap } from './topology-map.tsx';

/** Loads a cluster and draws it as wide as its container. Not for fleets (`isFleet`), which are honeycombs. */
export const ClusterPicture = ({ clusterId }: { clusterId: string; compact?: boolean }) => {
  const { clusters, nodes } = useSnapshot();
  const row = clusters.find(({ id }) => id === clusterId);
  const { data: cluster, error } = useRead(
    address('/api/clusters/{cluster}', { cluster: clusterId }),
    1000,
    row,
  );
  if (cluster === undefined)
    return error === undefined ? <div className="skeleton h-56" /> : <PageFailure error={error} />;
  return <TopologyMap view={{ cluster, nodes, edges: 'abnormal', groupBy: 'zone', selected: null }} />;
};
