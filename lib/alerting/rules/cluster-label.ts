import type { Labels } from '#lib/model/series/labels.ts';

import type { Alert } from './rule.ts';

const CLUSTER_ID = /^[a-z0-9][a-z0-9._-]{0,62}$/;

/** The cluster in an alert's `cluster` label, if the label is a valid cluster id. */
export const clusterOf = (labels: Labels): string | null =>
  labels.cluster !== undefined && CLUSTER_ID.test(labels.cluster) ? labels.cluster : null;

/** The labels with which an alert of our own rules is sent. One that names a node also names the node's first cluster. */
export const sentLabels = (
  { labels, clusters: [cluster] = [] }: Pick<Alert, 'labels' | 'clusters'>,
  externalLabels: Labels,
): Labels => ({
  ...(cluster === undefined || labels.node === undefined ? {} : { cluster }),
  ...externalLabels,
  ...labels,
});
