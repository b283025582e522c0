/**
 * Why a system refuses writes, and whose word counts for it.
 * - `writer`: a member speaks for itself, so it only matters if clients write to that one.
 * - `all`: any member speaks for the whole cluster.
 * - `some`: the same, but only part of the data is affected.
 */
export const REFUSALS = {
  quota: 'writer',
  corrupt: 'writer',
  replicas: 'writer',
  memory: 'writer',
  saving: 'writer',
  loading: 'writer',
  readonly: 'writer',
  blocked: 'writer',
  flooded: 'writer',
  leaderless: 'writer',
  clusterdown: 'writer',
  resources: 'all',
  shard: 'some',
  lostshard: 'some',
  flood: 'some',
  creation: 'some',
  maxshards: 'some',
  slots: 'some',
  full: 'some',
  insync: 'some',
  unmanaged: 'some',
  vhost: 'some',
  majority: 'some',
} as const;
export type RefusalReason = keyof typeof REFUSALS;

export interface Refusal {
  readonly reason: RefusalReason;
  /** Which writes fail. */
  readonly writes: 'all' | 'some';
}

export const isRefusalReason = (value: unknown): value is RefusalReason =>
  typeof value === 'string' && Object.hasOwn(REFUSALS, value);
