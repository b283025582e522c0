import type { QueryAnswer, Series } from '../client/prometheus.ts';

const keyOf = ({ labels }: Series): string =>
  JSON.stringify(Object.entries(labels).toSorted(([a], [b]) => a.localeCompare(b)));

/** Continues the series of an answer with later points. Series that are new come last. */
export const appendAnswer = (earlier: QueryAnswer, later: QueryAnswer): QueryAnswer => {
  const series = new Map(earlier.series.map((each) => [keyOf(each), each]));
  for (const each of later.series) {
    const { points = [], histograms = [] } = series.get(keyOf(each)) ?? {};
    series.set(keyOf(each), {
      ...each,
      points: [...points, ...each.points],
      histograms: [...histograms, ...each.histograms],
    });
  }
  return {
    ...earlier,
    series: [...series.values()],
    result: earlier.result.length > 0 ? earlier.result : later.result, // the columns of a heat map are whole steps
    warnings: [...new Set([...earlier.warnings, ...later.warnings])],
  };
};
