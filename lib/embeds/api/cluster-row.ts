import { readClusters } from '#lib/status/read.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';

import type { EmbedOptions } from './options.ts';
import { embedProblem } from './options.ts';

/** The cluster named in the URL. The name is optional if there is only one cluster. */
export const rowOf = async (options: EmbedOptions): Promise<ClusterRowDto> => {
  const { clusters } = await readClusters(options, (id) => id === (options.cluster ?? id));
  const id = options.cluster ?? (clusters.length === 1 ? clusters[0]?.id : undefined);
  if (id === undefined) throw embedProblem('bad-request', 'name-cluster', {}, options.lang, 'cluster');
  const row = clusters.find((cluster) => cluster.id === id);
  if (row === undefined)
    throw embedProblem('not-found', 'unknown-cluster', { name: id }, options.lang, 'cluster');
  return row;
};
