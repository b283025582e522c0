import type { Lang } from '#lib/messages/lang.ts';
import type { Level } from '#lib/model/clusters/node.ts';
import { withAlerts } from '#lib/model/status.ts';
import type { Status } from '#lib/model/status.ts';

import { NO_COUNTS, totalOf } from '../ranking.ts';
import type { RatedSite } from '../ranking.ts';
import { sumOf } from '../report.ts';
import type { Item } from '../report.ts';
import type { SiteDto, SiteRowDto, SitesDto } from './schema.ts';

const CLUSTERS_IN_ROW = 3;
const MOST_URGENT = 10;
const SEVERITY_RANK = { critical: 0, warning: 1, info: 2 } as const;

const PAGES = {
  clusters: ({ id }: Item) => `/clusters/${encodeURIComponent(id)}`,
  alerts: ({ id }: Item) => `/alerts?alert=${encodeURIComponent(id)}`,
  incidents: ({ id }: Item) => `/incidents/${encodeURIComponent(id)}`,
};

const itemDto = <T extends Item>(site: RatedSite, kind: keyof typeof PAGES, item: T, lang: Lang) => {
  const { text, ...rest } = item;
  return {
    ...rest,
    site: site.name,
    text: text[lang] ?? text.en,
    ageMs: Math.round(item.ageMs + site.heldMs),
    url: site.url === null ? null : site.url + PAGES[kind](item),
  };
};

/** For a site, and for the clusters of one whose release reports no status. */
const statusOfLevel = ({ level, isPlanned }: { level: Level; isPlanned?: boolean | undefined }): Status =>
  isPlanned === true ? 'maintenance' : level;

export const siteRowDto = (site: RatedSite, lang: Lang, clusters = CLUSTERS_IN_ROW): SiteRowDto => {
  const { name, state, level, url, counts, summary } = site;
  const ageMs = site.ageMs === null ? null : Math.round(site.ageMs);
  const own = state === 'current' ? (summary?.clusters ?? []) : [];
  // Beside a fault, the count may be of the alerts that only repeat it.
  const isCritical =
    own.some(({ status }) => status === 'critical') || (level === 'healthy' && counts.alerts.critical > 0);
  return {
    name,
    state,
    status: withAlerts(statusOfLevel(site), isCritical).status,
    level,
    ...(site.isPlanned && { isPlanned: true }),
    ageMs,
    url,
    version: summary?.version ?? null,
    counts,
    clusters: (summary?.clusters ?? []).slice(0, clusters).map((cluster) => ({
      ...itemDto(site, 'clusters', cluster, lang),
      status: state === 'current' ? (cluster.status ?? statusOfLevel(cluster)) : 'unknown',
      ...(state === 'current' ? {} : { level, isPlanned: false, ageMs: ageMs ?? 0 }),
    })),
  };
};

export const siteDto = (site: RatedSite, lang: Lang): SiteDto => {
  const { counts = NO_COUNTS, clusters = [], alerts = [], incidents = [] } = site.summary ?? {};
  return {
    ...siteRowDto(site, lang, Infinity),
    alerts: alerts.map((alert) => itemDto(site, 'alerts', alert, lang)),
    incidents: incidents.map((incident) => itemDto(site, 'incidents', incident, lang)),
    omitted: {
      clusters: Math.max(0, sumOf(counts.clusters) - clusters.length),
      alerts: Math.max(0, counts.alerts.critical + counts.alerts.warning - alerts.length),
      incidents: Math.max(0, counts.incidents - incidents.length),
    },
  };
};

/** Within a severity, sites take turns, so that one with many alerts doesn't hide the others. */
const mostUrgent = (
  sites: readonly RatedSite[],
  kind: 'alerts' | 'incidents',
  lang: Lang,
): SitesDto['alerts'] =>
  sites
    .filter(({ state }) => state === 'current')
    .flatMap((site) =>
      (site.summary?.[kind] ?? []).slice(0, MOST_URGENT).map((item, turn) => ({ site, item, turn })),
    )
    .sort((a, b) => SEVERITY_RANK[a.item.severity] - SEVERITY_RANK[b.item.severity] || a.turn - b.turn)
    .slice(0, MOST_URGENT)
    .map(({ site, item }) => itemDto(site, kind, item, lang));

/** @param sites all, the worst first */
export const overallDto = (
  sites: readonly RatedSite[],
  lang: Lang,
): Pick<SitesDto, 'counts' | 'worst' | 'alerts' | 'incidents'> => {
  const byLevel = { ...NO_COUNTS.clusters };
  for (const { level } of sites) byLevel[level] += 1;
  return {
    counts: {
      ...totalOf(sites),
      sites: byLevel,
      plannedSites: sites.filter(({ isPlanned }) => isPlanned).length,
    },
    worst: sites[0] === undefined ? null : siteRowDto(sites[0], lang),
    alerts: mostUrgent(sites, 'alerts', lang),
    incidents: mostUrgent(sites, 'incidents', lang),
  };
};
