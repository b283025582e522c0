import { z } from 'zod';

import { PointColumns } from '#lib/model/series/points.ts';
import type { Ms } from '#lib/model/time.ts';

import type { MatrixSeries } from '../promql/value.ts';

const INFINITE = new Map([
  ['+Inf', Infinity],
  ['-Inf', -Infinity],
]);
const numberOf = (text: string): number => INFINITE.get(text) ?? Number(text);

export const LabelsSchema = z.record(z.string(), z.string());
export const PointSchema = z.tuple([
  z.number(),
  z.string().refine((text) => text === 'NaN' || !Number.isNaN(numberOf(text))),
]);
const histogram = z.tuple([z.number(), z.looseObject({ count: z.string(), sum: z.string() })]);

/** An element of a vector or a matrix (Prometheus documentation, "HTTP API"), in one shape for both. */
export const StoreSeriesSchema = z
  .object({
    metric: LabelsSchema,
    value: PointSchema.optional(),
    values: z.array(PointSchema).nullish(),
    histogram: histogram.optional(),
    histograms: z.array(histogram).nullish(),
  })
  .transform((series) => ({
    metric: series.metric,
    values: series.value === undefined ? (series.values ?? []) : [series.value],
    histograms: series.histogram === undefined ? (series.histograms ?? []) : [series.histogram],
  }));
export type StoreSeries = z.infer<typeof StoreSeriesSchema>;

export interface Steps {
  readonly from: Ms;
  readonly to: Ms;
  readonly stepMs: Ms;
}

/**
 * The numbers of a series.
 * @param steps each point moves to the next of these, because a query frontend may round the range down to whole steps
 */
export const numbersOf = ({ metric, values }: StoreSeries, steps?: Steps): MatrixSeries => {
  const points = new PointColumns();
  for (const [seconds, text] of values) {
    let at = Math.round(seconds * 1000);
    if (steps !== undefined) at = steps.from + Math.ceil((at - steps.from) / steps.stepMs) * steps.stepMs;
    if (at <= (steps?.to ?? at)) points.push(at, numberOf(text));
  }
  return { labels: metric, points };
};

/** A series as an element of the API's `result`. */
export const seriesJson = ({ metric, values, histograms }: StoreSeries, type: 'vector' | 'matrix'): string =>
  JSON.stringify(
    type === 'vector'
      ? { metric, value: values[0], histogram: histograms[0] }
      : { metric, ...(values.length > 0 && { values }), ...(histograms.length > 0 && { histograms }) },
  );
