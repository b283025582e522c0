import type { IncidentDto } from '#lib/incidents/api/schema.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { renderText } from '#lib/messages/render.ts';
import { effectOf } from '#lib/model/clusters/finding.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';

import type { EmbedOf } from './schema.ts';

/** More rows fit no screen. */
export const MAX_CLUSTERS = 100;

/**
 * What a panel says about all clusters: the summary of the worst one, or of its incident.
 * @param clusters worst first
 * @param incidents the open ones
 */
export const headlineOf = (
  clusters: readonly ClusterRowDto[],
  lang: Lang,
  incidents: readonly IncidentDto[] = [],
): EmbedOf<'fleet'>['headline'] => {
  const [first] = clusters;
  const level = first?.verdict.level ?? 'unknown';
  const effect = first && effectOf(first.verdict);
  const worst =
    clusters.find(({ verdict }) => effectOf(verdict) === effect && verdict.diagnosis !== null) ??
    (level !== 'healthy' || clusters.length === 1 ? first : undefined);
  if (worst === undefined) {
    const hasChecks = clusters.some(({ system }) => system === 'heartbeats');
    const code =
      first === undefined ? 'ui.no-data' : hasChecks ? 'embed.all-healthy' : 'ui.heading.all-agree';
    const text = { code, params: { count: clusters.length } };
    return { level, title: { ...text, text: renderText(text, lang) }, cause: [], names: [] };
  }
  const incident = incidents.find((each) => each.clusters.some(({ id }) => id === worst.id));
  const { title, cause, subjects } = (incident ?? worst.verdict).summary;
  return { level, title, cause, names: subjects.map(({ name }) => name) };
};

export const briefCluster = ({
  id,
  name,
  verdict,
  quorum,
}: ClusterRowDto): Omit<EmbedOf<'fleet'>['rows'][number], 'cells'> => ({
  id,
  name,
  level: verdict.level,
  quorum:
    quorum === null || verdict.level === 'unknown' ? null : { margin: quorum.margin, voters: quorum.voters },
});

/** Only what the panel `overview` draws. */
export const briefOverview = (
  { clusters, ...rest }: EmbedOf<'overview'>,
  lang: Lang,
): EmbedOf<'brief-overview'> => ({
  ...rest,
  panel: 'brief-overview',
  headline: headlineOf(clusters, lang),
  total: clusters.length,
  healthy: clusters.filter(({ verdict }) => verdict.level === 'healthy').length,
  rows: clusters.slice(0, MAX_CLUSTERS).map((cluster) => ({
    ...briefCluster(cluster),
    leader: cluster.leader?.state === 'one' ? cluster.leader.node : null,
    strip: cluster.summary.strip,
  })),
});
