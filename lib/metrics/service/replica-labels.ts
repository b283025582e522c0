import type { Labels } from '#lib/model/series/labels.ts';

import { GROUP_LABEL } from '../config/metric-store.ts';
import type { MetricStore } from '../config/metric-store.ts';

/** A monitor that writes to a store beside its replicas. */
export interface Writer {
  readonly monitor: string;
  /** `peer`: the replicas share no database, so each of them does everything. */
  readonly role: 'leader' | 'standby' | 'peer';
  /** Whether every replica has a series, as it has the scraped ones. */
  readonly isShared: (series: Labels) => boolean;
}

/**
 * The labels by which the store recognizes a replica's copy of a series. VictoriaMetrics needs equal labels instead.
 * Mimir drops all labelled requests but those of one replica, which needn't be the leader. So what a standby may lack
 * goes there without the labels, and only from the leader.
 * @param destination the name of an entry of `remote_write`
 * @returns null if this replica must not send the series
 */
export const replicaLabels = (
  store: MetricStore | null,
  destination: string,
  { monitor, role, isShared }: Writer,
  series: Labels,
): Labels | null => {
  if (store === null || store.replicaGroup === null || !store.writtenBy.includes(destination)) return {};
  if (store.type === 'victoriametrics') return {};
  const replica = { [store.replicaLabel]: monitor };
  if (store.type === 'thanos') return replica;
  if (series.monitor === monitor) return {};
  if (role === 'peer' || isShared(series)) return { ...replica, [GROUP_LABEL]: store.replicaGroup };
  return role === 'leader' ? {} : null;
};
