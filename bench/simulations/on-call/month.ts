import { withoutCalm } from './calendar.ts';
import type { Episode } from './calendar.ts';
import { CLUSTERS, CONFIG } from './company.ts';
import type { Job } from './run.ts';

/**
 * Checks and clusters share no address, so each kind gets its own Quorate. That halves the work, and lets two cores
 * share it.
 */
export const partsOf = (calendar: readonly Episode[]): Job['part'][] => {
  const { heartbeats, clusters } = CONFIG;
  const isOfCluster = ({ subjects }: Episode): boolean =>
    CLUSTERS.some(({ name }) => subjects.includes(name));
  return [
    { file: { heartbeats }, episodes: withoutCalm(calendar.filter((episode) => !isOfCluster(episode))) },
    { file: { clusters }, episodes: withoutCalm(calendar.filter(isOfCluster)) },
  ].filter(({ episodes }) => episodes.length > 0);
};
