import { z } from 'zod';

import { required } from '#lib/ingest/stores/store-reader.ts';
import type { ReadPath } from '#lib/ingest/stores/store-reader.ts';

import { instantOf } from '../formats/instant.ts';
import { LEVEL_LABEL, levelOfEntry, LEVELS } from '../level.ts';
import { createStreamList } from './found-lines.ts';
import type { FoundLine, LogQuery, LogRange, LogResult } from './logs.ts';
import { NO_STATS } from './store-api.ts';
import type { LogStoreApi } from './store-api.ts';

const LabelsSchema = z.record(z.string(), z.string());
/** Loki keeps what belongs to a line apart from its stream if it is asked to. */
const MoreSchema = z.object({
  structuredMetadata: LabelsSchema.optional(),
  parsed: LabelsSchema.optional(),
});
const ResultSchema = z.object({
  data: z.discriminatedUnion('resultType', [
    z.object({
      resultType: z.literal('streams'),
      result: z.array(
        z.object({
          stream: LabelsSchema,
          values: z.array(z.tuple([z.string(), z.string()]).rest(MoreSchema)),
        }),
      ),
    }),
    z.object({
      resultType: z.literal('matrix'),
      result: z.array(z.object({ metric: LabelsSchema, values: z.array(z.tuple([z.number(), z.string()])) })),
    }),
  ]),
});
const NamesSchema = z.object({ data: z.array(z.string()).nullish() });
const SeriesSchema = z.object({ data: z.array(LabelsSchema).nullish() });

const CATEGORIZED = { 'X-Loki-Response-Encoding-Flags': 'categorize-labels' };

const nanoseconds = (ms: number): string => `${Math.floor(ms * 1000)}000`;
const boundsOf = ({ from, to }: LogRange) => ({ start: nanoseconds(from), end: nanoseconds(to) });

/** Reads what an expression finds (Loki documentation, "Loki HTTP API"). */
const readRange = async (read: ReadPath, query: LogQuery): Promise<LogResult> => {
  const body = await read(
    '/loki/api/v1/query_range',
    {
      ...boundsOf(query),
      query: query.expression,
      limit: query.limit,
      direction: query.newestFirst ? 'backward' : 'forward',
      step: query.stepMs / 1000,
    },
    CATEGORIZED,
  );
  const { data } = ResultSchema.parse(JSON.parse(required(body).toString()));
  if (data.resultType === 'matrix')
    return {
      type: 'matrix',
      series: data.result.map(({ metric, values }) => ({
        labels: metric,
        points: values.map(([at, value]) => [at * 1000, Number(value)] as const),
      })),
      stats: NO_STATS,
    };
  const list = createStreamList();
  const lines = data.result.flatMap(({ stream, values }) =>
    values.flatMap(([time, line, more]): FoundLine[] => {
      const at = instantOf(time);
      const metadata = more?.structuredMetadata ?? {};
      return at === null
        ? []
        : [
            {
              ...at,
              line,
              metadata,
              parsed: more?.parsed ?? {},
              level: levelOfEntry({ line, labels: stream, metadata }),
              stream: list.idOf(stream),
            },
          ];
    }),
  );
  return {
    type: 'lines',
    streams: list.streams,
    lines,
    hasMore: lines.length >= query.limit,
    stats: NO_STATS,
  };
};

const readNames = async (read: ReadPath, path: string, range: LogRange, selector: string | null) => {
  const body = await read(path, { ...boundsOf(range), ...(selector === null ? {} : { query: selector }) });
  return NamesSchema.parse(JSON.parse(required(body).toString())).data ?? [];
};

/** Reads Loki, which gets expressions as they are. */
export const loki: LogStoreApi = {
  query: readRange,
  labels: (read, range, selector) => readNames(read, '/loki/api/v1/labels', range, selector),
  values: (read, label, range, selector) =>
    readNames(read, `/loki/api/v1/label/${encodeURIComponent(label)}/values`, range, selector),
  streams: async (read, range, selector) => {
    const body = await read('/loki/api/v1/series', { ...boundsOf(range), 'match[]': selector ?? '{}' });
    return SeriesSchema.parse(JSON.parse(required(body).toString())).data ?? [];
  },
  volume: async (read, { expression, from, to, stepMs }) => {
    if (to < from + stepMs) return [];
    const spanMs = Math.max(1, Math.round(stepMs));
    const result = await readRange(read, {
      from: from + stepMs,
      to,
      expression: `sum by (${LEVEL_LABEL}) (count_over_time(${expression} [${spanMs}ms]))`,
      limit: LEVELS.length,
      newestFirst: false,
      stepMs: spanMs,
    });
    return result.type === 'matrix' ? result.series : [];
  },
};
