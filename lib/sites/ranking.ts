import type { Level } from '#lib/model/clusters/node.ts';
import { compareNaturally } from '#lib/model/strings/natural.ts';

import type { Standing } from './contact.ts';
import { CountsSchema, sumOf } from './report.ts';
import type { Counts } from './report.ts';

export interface Site extends Standing {
  readonly name: string;
}

/** A site with what can be said of its present. */
export interface RatedSite extends Site {
  readonly level: Level;
  /** Only maintenance keeps it from being healthy. */
  readonly isPlanned?: true;
  readonly counts: Counts;
}

const WORST_FIRST: readonly Level[] = ['lost', 'at-risk', 'degraded', 'unknown', 'healthy'];
export const NO_COUNTS: Counts = CountsSchema.parse({ clusters: {}, nodes: {}, alerts: {} });

/** A site is as bad as its worst cluster. Unless it is current, all that it had is unknown. */
export const rated = (site: Site): RatedSite => {
  const counts = site.summary?.counts ?? NO_COUNTS;
  if (site.state === 'current') {
    const level = WORST_FIRST.find((each) => counts.clusters[each] > 0);
    const isExplained = (each: Level): boolean =>
      each === 'healthy' || counts.clusters[each] <= (counts.maintenance?.clusters[each] ?? 0);
    const isPlanned = (level === 'at-risk' || level === 'degraded') && WORST_FIRST.every(isExplained);
    return { ...site, level: level ?? 'unknown', ...(isPlanned && { isPlanned }), counts };
  }
  return {
    ...site,
    level: 'unknown',
    counts: {
      ...NO_COUNTS,
      clusters: { ...NO_COUNTS.clusters, unknown: sumOf(counts.clusters) },
      nodes: { ...NO_COUNTS.nodes, unknown: sumOf(counts.nodes) },
    },
  };
};

/** A site that has gone quiet may have lost everything, so it comes right after those that have. */
const rankOf = ({ state, level, isPlanned }: RatedSite): number => {
  if (state === 'silent' || state === 'stalled' || state === 'duplicated') return 0.5;
  return isPlanned === true ? WORST_FIRST.indexOf('healthy') - 0.5 : WORST_FIRST.indexOf(level);
};

/** The part of some counts that is in maintenance, which is added if there is none yet. */
export const maintenanceIn = (counts: Counts): NonNullable<Counts['maintenance']> =>
  (counts.maintenance ??= { clusters: { ...NO_COUNTS.clusters }, nodes: { ...NO_COUNTS.nodes } });

export const worstFirst = (sites: readonly RatedSite[]): RatedSite[] =>
  sites.toSorted(
    (a, b) =>
      rankOf(a) - rankOf(b) ||
      b.counts.alerts.critical - a.counts.alerts.critical ||
      b.counts.incidents - a.counts.incidents ||
      b.counts.alerts.warning - a.counts.alerts.warning ||
      compareNaturally(a.name, b.name),
  );

const add = <Key extends string>(total: Record<Key, number>, more: Record<Key, number>): void => {
  for (const key in total) total[key] += more[key];
};

export const totalOf = (sites: readonly RatedSite[]): Counts => {
  const total = structuredClone(NO_COUNTS);
  for (const { counts } of sites) {
    add(total.clusters, counts.clusters);
    add(total.nodes, counts.nodes);
    add(total.alerts, counts.alerts);
    total.incidents += counts.incidents;
    if (counts.maintenance === undefined) continue;
    add(maintenanceIn(total).clusters, counts.maintenance.clusters);
    add(maintenanceIn(total).nodes, counts.maintenance.nodes);
  }
  return total;
};
