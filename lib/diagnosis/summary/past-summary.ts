import type { NodeLookup } from '#lib/consensus/findings/safe-step.ts';
import type { IncidentStatus, Summary } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { PLACE_LABELS } from '#lib/model/clusters/failure-domain.ts';
import { listed } from '#lib/model/strings/listed.ts';
import type { Text } from '#lib/model/text.ts';

import { failedWrites, lossTexts, outageTexts } from './past-harm.ts';
import type { ClusterLookup } from './past-harm.ts';
import { inThePast } from './past-tense.ts';
import { concise, subjectsOf } from './sentences.ts';
import { pastServiceSummary } from './service-summary.ts';

/** For an incident of which only the clusters and the severity are known. */
export const plainTitle = (names: readonly string[], severity: IncidentStatus['severity']): Text => {
  const [name, other] = names;
  if (name === undefined) return message('headline.isolated');
  if (other !== undefined) return message('headline.were-affected', { count: names.length });
  return message(severity === 'critical' ? 'headline.had-outage' : 'headline.was-degraded', { name });
};

/** The whole of an incident that has ended. */
export const pastSummary = (
  incident: IncidentStatus,
  clusterOf: ClusterLookup,
  nodeOf: NodeLookup,
): Summary => {
  if (incident.service !== undefined) return pastServiceSummary(incident.service, incident);
  const {
    clusters,
    nodes,
    since,
    endedAt,
    worst,
    outages,
    losses,
    unseen = [],
    correction,
    news,
    severity,
  } = incident;
  const nameOf = (id: string): string => clusterOf(id)?.name ?? id;
  const ms = (endedAt ?? since) - since;
  const stops = [...lossTexts(losses, clusterOf), ...outageTexts(outages ?? [], clusterOf)];
  const harmed = new Set([...(outages ?? []), ...(losses ?? [])].map(({ cluster }) => cluster));
  const spared = outages === undefined ? [] : clusters.filter((id) => !harmed.has(id)).map(nameOf);
  const impact = [
    ...stops,
    ...(spared.length === 0
      ? []
      : [message('past.degraded', { names: listed(spared), count: spared.length, ms })]),
  ];
  const cause = inThePast(news, worst?.since ?? since);
  const [kind, ...words] = worst?.place?.split(' ') ?? [];
  const places = PLACE_LABELS.flatMap((each) =>
    each === kind ? { kind: each, id: words.join(' '), name: words.join(' ') } : [],
  );
  const failed = failedWrites(outages ?? [], clusterOf);
  const place = losses === undefined ? worst?.place : undefined;
  const state = worst?.isRunning === true ? 'running' : 'down';
  const isSpared = outages?.length === 0 && clusters.length > 0 && stops.length + unseen.length === 0;
  return concise({
    title:
      place === undefined
        ? (impact[0] ?? plainTitle(clusters.map(nameOf), severity))
        : failed === null
          ? message('past.place', { place, state })
          : message('past.place-outage', { place, state, ...failed }),
    impact: [
      ...impact,
      ...(unseen.length === 0 ? [] : [message('past.unseen', { names: listed(unseen.map(nameOf)) })]),
      ...(isSpared ? [message('past.no-outage')] : []),
    ],
    cause: correction === null ? cause : [...cause.slice(0, 2), correction],
    next: null,
    subjects: [
      ...places,
      ...subjectsOf(
        'cluster',
        clusters.map((id) => ({ id, name: nameOf(id) })),
      ),
      ...subjectsOf(
        'node',
        nodes.map((id) => nodeOf(id) ?? { id, name: id }),
      ),
    ],
  });
};
