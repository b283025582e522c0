import { useInfrastructure } from '#components/services/use-infrastructure.ts';
import { useSnapshot } from '#components/shell/live.ts';
import type { InfrastructureDto } from '#lib/infrastructure/api/schema.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';

import { hasNews, isCheck, sizeOf } from './headline.ts';

const MAX_HOSTS = 1000;

/** What is monitored, by kind. The API lists all of these as clusters. */
export interface Kinds {
  readonly clusters: readonly ClusterRowDto[];
  readonly checks: readonly ClusterRowDto[];
  /** Jobs of node exporters, which the table of hosts stands for while nothing is wrong with them. */
  readonly hosts: readonly ClusterRowDto[];
}

/** @param services has the first few hosts */
export const useKinds = (services: InfrastructureDto | undefined): Kinds => {
  const { clusters: all, nodes } = useSnapshot();
  const isPartial = services !== undefined && services.counts.hosts > services.hosts.length;
  const { data = services } = useInfrastructure(
    isPartial ? { only: 'hosts', limit: MAX_HOSTS } : { limit: 5 },
  );
  const exporters = Map.groupBy(
    data?.hosts.flatMap(({ node }) => nodes.get(node ?? '')?.clusters ?? []) ?? [],
    ({ id }) => id,
  );
  const kinds = Object.groupBy(all, (cluster): keyof Kinds => {
    const { critical, warning } = cluster.summary.firing;
    const isCalm = !hasNews(cluster) && critical + warning === 0;
    if (isCalm && exporters.get(cluster.id)?.length === sizeOf(cluster)) return 'hosts';
    return isCheck(cluster) ? 'checks' : 'clusters';
  });
  return { clusters: [], checks: [], hosts: [], ...kinds };
};
