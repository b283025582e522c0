import type { Labels } from '#lib/model/series/labels.ts';

/** Names that begin with two underscores are reserved in Prometheus, too. */
const PREFIX = '__start__:';

/** Whether a name is that of a start series: a hidden one, whose values are the start timestamps of its owner. */
export const isStartName = (name: string): boolean => name.startsWith(PREFIX);

/** The name of a metric's start series. */
export const startName = (name: string): string => PREFIX + name;

/** The name of the metric that a start series belongs to. Other names stay the same. */
export const ownerName = (name: string): string => (isStartName(name) ? name.slice(PREFIX.length) : name);

/** The labels of the start series of a series. */
export const startLabels = (labels: Labels): Labels => ({
  ...labels,
  __name__: startName(labels.__name__ ?? ''),
});

/** The labels of the series that a start series belongs to. */
export const ownerLabels = (labels: Labels): Labels => ({
  ...labels,
  __name__: ownerName(labels.__name__ ?? ''),
});
