import { useRouter } from 'next/navigation';

import { LoadingChart } from '#components/shell/failure.tsx';
import { nodeHref } from '#components/shell/hrefs.ts';
import { useHref } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useCluster } from '#components/shell/use-cluster.ts';

import { TopologyMap } from './topology-map.tsx';

/** While its cluster is healthy, the stream has all that changes in the picture. */
const REFRESH_MS = 10_000;
export const MAX_PICTURED_MEMBERS = 9;

type Options = Pick<
  React.ComponentProps<typeof TopologyMap>,
  'columns' | 'groupBy' | 'selected' | 'onSelect' | 'onPlace' | 'compact'
>;

/**
 * Loads a cluster and draws it as wide as its container. Not for fleets (`isFleet`), which are honeycombs. By default,
 * a member leads to its page.
 */
export const ClusterPicture = ({ clusterId, ...options }: Options & { clusterId: string }) => {
  const router = useRouter();
  const toHref = useHref();
  const { clusters, nodes } = useSnapshot();
  const row = clusters.find(({ id }) => id === clusterId);
  const { data: cluster, error } = useCluster(clusterId, row, REFRESH_MS);
  // While another cluster loads, the data is still that of the previous one.
  if (cluster?.id !== clusterId) return <LoadingChart error={error} className="h-44" />;
  return (
    <TopologyMap
      {...{ cluster, nodes }}
      maxMembers={options.compact === true ? MAX_PICTURED_MEMBERS : Infinity}
      onSelect={(node) => router.push(toHref(nodeHref(node)))}
      {...options}
    />
  );
};
