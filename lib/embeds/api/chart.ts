import 'server-only';

import { LRUCache } from 'lru-cache';
import { z } from 'zod';

import { iso } from '#lib/http/dto.ts';
import { timeGrid, valuesOn } from '#lib/model/time-grid.ts';
import { MatrixSeriesSchema } from '#lib/query/api/schema.ts';
import type { ChartAnswer, QueryRejection } from '#lib/query/service/queries.ts';

import { embedProblem, frameOf } from './options.ts';
import type { EmbedOptions } from './options.ts';
import type { EmbedOf } from './schema.ts';
import { live } from './services.ts';

const MAX_SERIES = 12;
/** Classic histograms have one series for each bucket. */
const MAX_BUCKETS = 200;
const TIMEOUT_MS = 8000;

/** Whether series are native histograms, or several buckets of classic ones. */
const areHistograms = (series: Extract<ChartAnswer, { ok: true }>['series']): boolean =>
  series.some(({ points }) => points.some(({ histogram }) => histogram !== undefined)) ||
  (series.length > 1 && series.every(({ labels }) => labels['le'] !== undefined));

const MatrixSchema = z.object({ result: z.array(MatrixSeriesSchema) });

/** Panels poll every few seconds, but reading the metadata parses the last response of every target. */
const declaredUnits = new LRUCache<'all', readonly (readonly [metric: string, unit: string])[]>({
  max: 1,
  ttl: 5 * 60_000,
  fetchMethod: async () =>
    (await live().queries.metadata('')).flatMap(({ metric, unit }) => (unit === '' ? [] : [[metric, unit]])),
});

/** The units of the metric families that an expression names. */
export const unitsIn = async (query: string): Promise<Record<string, string>> =>
  Object.fromEntries((await declaredUnits.fetch('all'))?.filter(([metric]) => query.includes(metric)) ?? []);

/** Readers of an embed learn the name of a store that fails, but not its address. */
export const problemFor = ({ store, message }: QueryRejection, lang: EmbedOptions['lang']): Error =>
  store === undefined
    ? embedProblem('bad-request', 'bad-query', { error: message }, lang, 'query')
    : embedProblem('unavailable', 'store-failed', { store }, lang, 'query');

/** Evaluates a PromQL expression over the panel's range. Returns at most 12 series, sorted by their labels. */
export const readChart = async (options: EmbedOptions): Promise<EmbedOf<'chart'>> => {
  const { query, lang } = options;
  if (query === null) throw embedProblem('bad-request', 'name-query', {}, lang, 'query');
  const at = options.at ?? Date.now();
  const grid = timeGrid(at, options.rangeMs);
  const routing = { source: null, isConfined: false };
  const request = { routing, text: query, lookbackMs: null, timeoutMs: TIMEOUT_MS, ...grid };
  const { queries } = live();
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const answer = await queries.chart(request, MAX_SERIES, signal);
  if (!answer.ok) throw problemFor(answer, lang);
  const buckets =
    answer.omitsHistograms === true || areHistograms(answer.series)
      ? await queries.query(request, { limit: MAX_BUCKETS, stats: 'none' }, signal)
      : null;
  if (buckets?.ok === false && buckets.store !== undefined) throw problemFor(buckets, lang);
  const histograms =
    buckets?.ok === true ? MatrixSchema.parse(JSON.parse(Buffer.concat(buckets.json).toString())).result : [];
  const units = answer.total === 0 ? {} : await unitsIn(query);
  const steps = Math.round((grid.to - grid.from) / grid.stepMs) + 1;
  return {
    panel: 'chart',
    ...frameOf(options, iso(at)),
    query,
    title: options.title,
    unit: options.unit,
    stepMs: grid.stepMs,
    instants: Array.from({ length: steps }, (_, i) => iso(grid.from + i * grid.stepMs)),
    series:
      histograms.length > 0
        ? []
        : answer.series.map(({ labels, points }) => ({
            labels: { ...labels },
            values: valuesOn(grid, points),
          })),
    histograms,
    units,
    total: answer.total,
    warnings: [...answer.warnings],
  };
};
