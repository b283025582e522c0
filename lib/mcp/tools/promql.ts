import { z } from 'zod';

import { iso } from '#lib/http/dto.ts';
import { TimeSchema } from '#lib/http/query.ts';
import { parsed } from '#lib/http/request.ts';
import type { MatrixSeriesDto, QueryResultDto } from '#lib/query/api/schema.ts';

import type { Fields } from '../answer.ts';
import { EXPRESSION, limit, time } from './arguments.ts';
import { labelsText } from './rows.ts';
import { tool } from './tool.ts';

const STEPS = 20;
const MAX_MINUTES = 366 * 24 * 60;

interface Envelope {
  readonly data: QueryResultDto;
  readonly warnings?: readonly string[];
  readonly infos?: readonly string[];
}

type Histogram = NonNullable<MatrixSeriesDto['histograms']>[number][1];

const valueText = (value: string | Histogram): string =>
  typeof value === 'string' ? value : `count=${value.count} sum=${value.sum}`;

const seriesRow = ({ metric, values = [], histograms = [] }: MatrixSeriesDto): Fields => ({
  labels: labelsText(metric),
  points: [...values, ...histograms]
    .toSorted(([a], [b]) => b - a)
    .map(([seconds, value]) => [iso(Math.round(seconds * 1000)), valueText(value)]),
});

const rowsOf = (data: QueryResultDto): Fields[] => {
  if (data.resultType === 'matrix') return data.result.map(seriesRow);
  if (data.resultType !== 'vector') return [{ value: data.result[1] }];
  return data.result.map(({ metric, value, histogram }) => ({
    labels: labelsText(metric),
    value: valueText((value ?? histogram)?.[1] ?? ''),
  }));
};

export const promqlTool = tool({
  name: 'query_metrics',
  title: 'PromQL',
  description: `Evaluates PromQL at one time, or in ${STEPS} steps over a range (newest point first). Aggregate, or use topk, to get few series. Quorate’s own series begin with quorate_, and have the labels cluster or node. To list names: count by (__name__) ({__name__=~"quorate_cluster.+"}).`,
  input: {
    query: EXPRESSION.min(1).describe('A PromQL expression.'),
    at: time('The time, or the end of the range. Absent: now.'),
    rangeMinutes: z.int().min(1).max(MAX_MINUTES).optional().describe('How far back. Absent: one time only.'),
    limit: limit(20),
  },
  run: async ({ query, at, rangeMinutes, limit: most }, { cluster, read, link }) => {
    const end = at === undefined ? Date.now() : parsed(TimeSchema, at, 'at');
    const spanMs = (rangeMinutes ?? 0) * 60_000;
    // One more than is shown tells whether there are more.
    const asked = { query, limit: most + 1 };
    const { data, warnings, infos } = await (spanMs === 0
      ? read<Envelope>('/api/v1/query', { ...asked, time: iso(end) })
      : read<Envelope>('/api/v1/query_range', {
          ...asked,
          start: iso(end - spanMs),
          end: iso(end),
          step: spanMs / STEPS / 1000,
        }));
    const rows = rowsOf(data);
    const view = rangeMinutes === undefined ? { view: 'table' } : { range: `${rangeMinutes}m` };
    return {
      data: {
        at: iso(end),
        url: link('/explore', { expr: query, at, ...view }),
        warnings,
        infos,
        series: rows.slice(0, most),
      },
      hasMore: { series: rows.length > most },
      notes: [cluster !== null && 'This token reads only the series with its cluster in the label cluster.'],
    };
  },
});
