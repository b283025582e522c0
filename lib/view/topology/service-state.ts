import type { CallDto, WorkloadDto } from '#lib/infrastructure/api/schema.ts';
import type { Level } from '#lib/model/clusters/node.ts';

/** One workload, or a service that no workload responds for, with the calls that it is part of. */
export const serviceLevel = (
  { id, kind, ready, isDegraded }: WorkloadDto,
  calls: readonly CallDto[],
): Level => {
  if (isDegraded) return ready === 0 ? 'lost' : 'degraded';
  if (calls.some(({ to, isFailing }) => to.id === id && isFailing)) return 'degraded';
  if (kind !== null) return ready === null ? 'unknown' : 'healthy';
  const isActive = calls.some(
    ({ from, to, requestsPerSecond, isTransferring }) =>
      (from.id === id || to.id === id) && (isTransferring || (requestsPerSecond ?? 0) > 0),
  );
  return isActive ? 'healthy' : 'unknown';
};
