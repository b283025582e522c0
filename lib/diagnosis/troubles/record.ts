import { causesIn, isDirect } from '#lib/consensus/findings/stored.ts';
import type { ClusterStatus, IncidentStatus } from '#lib/events/projection.ts';
import { effectOf, findingsIn } from '#lib/model/clusters/finding.ts';
import type { Ms } from '#lib/model/time.ts';

/** What an incident keeps after it is over, besides its outages. Empty lists are left out. */
export type IncidentRecord = Pick<IncidentStatus, 'losses' | 'unseen' | 'causes'>;
export type RecordedCause = NonNullable<IncidentStatus['causes']>[number];

/** Each change stores the whole incident. */
const MAX_CAUSES = 20;

const distinctBy = <T>(all: readonly T[], keyOf: (each: T) => string): readonly T[] | undefined =>
  all.length === 0 ? undefined : [...Map.groupBy(all, keyOf).values()].flatMap((same) => same.slice(0, 1));

/** Both records as one. What is in both keeps its earliest entry. */
export const joinedRecords = (a: IncidentRecord, b: IncidentRecord): IncidentRecord => ({
  losses: distinctBy([...(a.losses ?? []), ...(b.losses ?? [])], ({ cluster, kind }) => `${cluster} ${kind}`),
  unseen: distinctBy([...(a.unseen ?? []), ...(b.unseen ?? [])], String),
  causes: distinctBy(
    [...(a.causes ?? []), ...(b.causes ?? [])].sort((x, y) => x.since - y.since),
    ({ key }) => key,
  )?.slice(0, MAX_CAUSES),
});

/** The cause that the verdict on a cluster names, if no event of a node would tell of it. */
const causeOf = (cluster: ClusterStatus, at: Ms): RecordedCause[] => {
  const { id, why, findings = [] } = cluster;
  const [first] =
    effectOf(cluster) === 'harms-data' ? findings : causesIn(cluster).slice(0, 1).filter(isDirect);
  if (first === undefined || why === null) return [];
  const since = findings.find(({ kind }) => kind === first.kind)?.since ?? at;
  return [{ key: `${id} ${first.kind}`, since, text: why }];
};

/** What there is to keep of the present verdicts on the clusters of an incident. */
export const recordOf = (clusters: readonly ClusterStatus[], at: Ms): IncidentRecord => ({
  losses: clusters.flatMap((cluster) =>
    findingsIn(cluster).flatMap(({ kind, effect }) =>
      effect === 'harms-data' ? { cluster: cluster.id, kind } : [],
    ),
  ),
  unseen: clusters.filter((cluster) => effectOf(cluster) === 'hides').map(({ id }) => id),
  causes: clusters.flatMap((cluster) => causeOf(cluster, at)),
});
