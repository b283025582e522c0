import { textDto } from '#lib/http/dto.ts';
import { readIncidents } from '#lib/incidents/api/incidents.ts';
import { isMaintained } from '#lib/model/clusters/node.ts';
import { isPlanned } from '#lib/model/clusters/shown.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';
import { clusterRowDto } from '#lib/status/dto.ts';
import { whyUnhealthy } from '#lib/status/health.ts';
import { readStatus, sortClusters } from '#lib/status/read.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';
import { live } from '#lib/status/services.ts';
import { snapshot } from '#lib/status/snapshot.ts';

import { maintenanceIn, NO_COUNTS } from '../ranking.ts';
import { baseUrlOf, LISTED, shortened } from '../report.ts';
import type { Item, Summary } from '../report.ts';

/** A summary whose ages are still to be computed from times on this machine's clock. */
export type OwnSummary = (ageOf: (since: Ms) => Ms) => Summary;

const translated = (...texts: readonly Text[]): Item['text'] => ({
  en: shortened(texts.map((text) => textDto(text, 'en').text).join(' ')),
  zh: shortened(texts.map((text) => textDto(text, 'zh').text).join('')),
});

/** Titles have no durations, so they stay the same while nothing happens. Causes may, apart from maintenance. */
const textOf = ({ verdict }: ClusterRowDto): Item['text'] => {
  const { level, diagnosis, summary } = verdict;
  if (level === 'healthy' && diagnosis === null) return { en: '' };
  return translated(summary.title, ...(isPlanned(verdict) ? summary.cause : []));
};

/** What this instance knows; null: its detection or alerting doesn't work. @throws if a thread doesn't respond */
export const readOwnSummary = async (): Promise<OwnSummary | null> => {
  const engine = live();
  const now = snapshot(engine, null);
  const [status, state, firing, open] = await Promise.all([
    readStatus({ lang: 'en' }),
    now.subjects(),
    now.alerts({
      ids: null,
      cluster: null,
      incident: null,
      states: ['firing'],
      filter: '',
      externalLabels: {},
      limit: LISTED.alerts,
      whole: 0,
    }),
    readIncidents({
      lang: 'en',
      at: null,
      state: ['open'],
      cluster: null,
      q: null,
      limit: Infinity,
      cursor: null,
    }),
  ]);
  if (whyUnhealthy(status, Infinity) !== null || status.monitor.isolated !== null) return null;
  const { critical, warning, pending, suppressed } = firing.counts;
  const counts = {
    ...structuredClone(NO_COUNTS),
    alerts: { critical, warning, pending, suppressed },
    incidents: open.counts.open,
  };
  for (const { status: cluster } of state.clusters.values()) {
    counts.clusters[cluster.level] += 1;
    if (isPlanned(cluster)) maintenanceIn(counts).clusters[cluster.level] += 1;
  }
  for (const { status: node } of state.nodes.values()) {
    counts.nodes[node.state] += 1;
    if (isMaintained(node)) maintenanceIn(counts).nodes[node.state] += 1;
  }
  const clusters = sortClusters(state)
    .slice(0, LISTED.clusters)
    .map((cluster) => clusterRowDto(cluster, { ...state, strips: new Map() }, 'en'));
  const incidents = open.incidents
    .toSorted((a, b) => Number(b.severity === 'critical') - Number(a.severity === 'critical'))
    .slice(0, LISTED.incidents);
  return (ageOf) => ({
    version: engine.version,
    url: baseUrlOf(engine.externalUrl()),
    counts,
    clusters: clusters.map((cluster) => ({
      id: shortened(cluster.id),
      name: shortened(cluster.title ?? cluster.name),
      status: cluster.status,
      level: cluster.verdict.level,
      ...(isPlanned(cluster.verdict) && { isPlanned: true }),
      text: textOf(cluster),
      ageMs: ageOf(Date.parse(cluster.verdict.since)),
    })),
    alerts: firing.alerts.map(({ status: { id, rule, severity, annotations, firedAt, since } }) => ({
      id: shortened(id),
      name: shortened(rule),
      severity,
      text: { en: shortened(annotations.summary ?? '') },
      ageMs: ageOf(firedAt ?? since),
    })),
    incidents: incidents.map(({ id, severity, title, since }) => ({
      id,
      name: `#${id}`,
      severity,
      text: translated(title),
      ageMs: ageOf(Date.parse(since)),
    })),
  });
};
