import { useInfrastructure } from '#components/services/use-infrastructure.ts';
import { useSnapshot } from '#components/shell/live.ts';
import type { InfrastructureDto } from '#lib/infrastructure/api/schema.ts';
import type { Kinds } from '#lib/status/summaries/clusters.ts';
import { kindsOf } from '#lib/status/summaries/clusters.ts';

const MAX_HOSTS = 1000;

/** @param services has the first few hosts */
export const useKinds = (services: InfrastructureDto | undefined): Kinds => {
  const { clusters: all, nodes } = useSnapshot();
  const isPartial = services !== undefined && services.counts.hosts > services.hosts.length;
  const { data = services } = useInfrastructure(
    isPartial ? { only: 'hosts', limit: MAX_HOSTS } : { limit: 5 },
  );
  const exporters = data?.hosts.flatMap(({ node }) => nodes.get(node ?? '')?.clusters ?? []) ?? [];
  return kindsOf(
    all,
    exporters.map(({ id }) => id),
  );
};
