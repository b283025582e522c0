import type { ClusterStatus, IncidentStatus, Projection } from '#lib/events/projection.ts';
import { effectOf, stopsWrites } from '#lib/model/clusters/finding.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Trouble } from '../troubles/troubles.ts';

type Outage = NonNullable<IncidentStatus['outages']>[number];

/** The outage that a cluster is in, without its times; null: its writes work, or that is unknown. */
const outageOf = (cluster: ClusterStatus | null | undefined): Outage | null => {
  if (cluster == null || !stopsWrites(effectOf(cluster))) return null;
  const isPartial = effectOf(cluster) === 'stops-some-writes';
  return { cluster: cluster.id, ms: 0, since: null, ...(isPartial && { isPartial }) };
};

const keyOf = ({ cluster, isPartial }: Outage): string => `${cluster} ${isPartial}`;

/** Adds the time since the last evaluation to the outages of an incident. */
export const continuedOutages = (
  known: IncidentStatus['outages'],
  troubles: readonly Trouble[],
  { clusters }: Projection,
  at: Ms,
): Outage[] => {
  const all = [...(known ?? []), ...troubles.flatMap(({ cluster }) => outageOf(cluster) ?? [])];
  return [...Map.groupBy(all, keyOf)].flatMap(([key, [outage]]) => {
    if (outage === undefined) return [];
    const { ms, since } = outage;
    const cluster = clusters.get(outage.cluster);
    const changedAt = cluster?.since ?? at;
    const present = outageOf(cluster);
    if (present !== null && keyOf(present) === key) return { ...outage, since: since ?? changedAt };
    if (since === null) return outage;
    const lastMs = Math.max(0, changedAt - since);
    return { ...outage, ms: ms + lastMs, lastMs, since: null };
  });
};
