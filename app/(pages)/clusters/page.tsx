import { ClusterList } from '#components/cluster/cluster-list.tsx';

export const metadata = { title: 'Clusters' };

export default function ClustersRoute() {
  return <ClusterList />;
}
