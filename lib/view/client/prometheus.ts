import type { Ms } from '#lib/model/time.ts';
import type { MatrixSeriesDto } from '#lib/query/api/schema.ts';

import { fetchOwn } from './http.ts';

/** Requests to our own Prometheus API, with its texts converted to numbers. */

type Labels = Readonly<Record<string, string>>;
type Sample = readonly [seconds: number, value: string];
type HistogramSample = NonNullable<MatrixSeriesDto['histograms']>[number];

export interface Wire {
  readonly resultType: 'vector' | 'matrix' | 'scalar' | 'string';
  readonly result:
    | readonly (MatrixSeriesDto & { readonly value?: Sample; readonly histogram?: HistogramSample })[]
    | Sample;
  readonly stats?: {
    readonly timings: Readonly<Record<string, number>>;
    readonly samples: { readonly totalQueryableSamples: number };
  };
}

type Envelope<Data> =
  | {
      readonly status: 'success';
      readonly data: Data;
      readonly warnings?: readonly string[];
      readonly infos?: readonly string[];
    }
  | { readonly status: 'error'; readonly errorType: string; readonly error: string };

/** Why a query failed. Line and column start at 1, if the error is in the expression. */
export class QueryError extends Error {
  readonly place: { readonly line: number; readonly column: number } | null;

  constructor(text: string) {
    const [, line, column, message] = /^(?:invalid parameter "query": )?(\d+):(\d+): (.*)$/s.exec(text) ?? [];
    super(message ?? text);
    this.place = message === undefined ? null : { line: Number(line), column: Number(column) };
  }
}

export interface Series {
  readonly labels: Labels;
  readonly points: readonly { readonly at: Ms; readonly value: number }[];
  /** The points that are native histograms. */
  readonly histograms: readonly ({ readonly at: Ms } & HistogramSample[1])[];
}

export interface QueryAnswer {
  readonly series: readonly Series[];
  /** The response itself, from which histograms are drawn. */
  readonly result: readonly MatrixSeriesDto[];
  /** A text is shown as it is. */
  readonly text: string | null;
  readonly warnings: readonly string[];
  readonly elapsedMs: number;
  readonly samplesRead: number;
}

const INFINITE: Readonly<Record<string, number>> = { '+Inf': Infinity, '-Inf': -Infinity };
const numberOf = (text: string): number => INFINITE[text] ?? Number(text);
const pointOf = ([seconds, text]: Sample) => ({ at: Math.round(seconds * 1000), value: numberOf(text) });
const histogramOf = ([seconds, rest]: HistogramSample) => ({ at: Math.round(seconds * 1000), ...rest });

export type Success<Data> = Extract<Envelope<Data>, { status: 'success' }>;

/** @throws QueryError also if the response is a text, as while the samples are still loading */
export const successOf = async <Data>(response: Response): Promise<Success<Data>> => {
  if (response.headers.get('content-type')?.startsWith('application/json') !== true)
    throw new QueryError((await response.text()).trim() || `HTTP ${response.status}`);
  const body = (await response.json()) as Envelope<Data>; // same build on both ends
  if (body.status === 'error') throw new QueryError(body.error);
  return body;
};

const ask = async <Data>(
  path: string,
  parameters: Readonly<Record<string, string>>,
  signal: AbortSignal | null = null,
): Promise<Success<Data>> =>
  successOf(
    await fetchOwn(`/api/v1/${path}`, {
      method: 'POST',
      body: new URLSearchParams(parameters),
      signal,
    }),
  );

const isSample = (result: Wire['result']): result is Sample => typeof result[0] === 'number';

export const answerOf = ({ data, warnings = [], infos = [] }: Success<Wire>) => {
  const { result, resultType, stats } = data;
  const isText = resultType === 'string';
  const series = isSample(result)
    ? isText
      ? []
      : [{ labels: {}, points: [pointOf(result)], histograms: [] }]
    : result.map(({ metric, value, values, histogram, histograms }) => ({
        labels: metric,
        points: (values ?? (value === undefined ? [] : [value])).map(pointOf),
        histograms: (histograms ?? (histogram === undefined ? [] : [histogram])).map(histogramOf),
      }));
  return {
    series,
    result: isSample(result) ? [] : result,
    text: isText && isSample(result) ? result[1] : null,
    warnings: [...warnings, ...infos],
    elapsedMs: (stats?.timings.execTotalTime ?? 0) * 1000,
    samplesRead: stats?.samples.totalQueryableSamples ?? 0,
  };
};

/** `local` asks for this monitor's own samples; `default` for the metrics store, if there is one. */
export type Source = 'default' | 'local';

const sourceOf = (source?: Source): Record<string, string> => (source === 'local' ? { source } : {});

interface Question {
  readonly source?: Source;
  readonly expr: string;
  /** More series are left out, with a warning. */
  readonly limit: number;
}

/** Evaluates an expression at one time. Throws a `QueryError`. */
export const queryAt = async (
  { expr, limit, source, at }: Question & { readonly at: Ms },
  signal?: AbortSignal,
): Promise<QueryAnswer> =>
  answerOf(
    await ask<Wire>(
      'query',
      { query: expr, limit: String(limit), stats: 'true', time: String(at / 1000), ...sourceOf(source) },
      signal,
    ),
  );

/** Evaluates an expression at each step of a range. Throws a `QueryError`. */
export const queryRange = async (
  {
    expr,
    limit,
    source,
    from,
    to,
    stepMs,
  }: Question & { readonly from: Ms; readonly to: Ms; readonly stepMs: Ms },
  signal?: AbortSignal,
): Promise<QueryAnswer> =>
  answerOf(
    await ask<Wire>(
      'query_range',
      {
        query: expr,
        limit: String(limit),
        stats: 'true',
        start: String(from / 1000),
        end: String(to / 1000),
        step: String(stepMs / 1000),
        ...sourceOf(source),
      },
      signal,
    ),
  );

export interface Metric {
  readonly name: string;
  /** `counter`, `gauge`, `histogram`, `summary` or `unknown`. */
  readonly type: string;
  readonly help: string;
}

const SUFFIX = /_(?:bucket|sum|count|total|created|info)$/;

type Metadata = Record<string, readonly Readonly<Record<'type' | 'help' | 'unit', string>>[]>;

const readMetadata = (): Promise<Success<Metadata>> => fetchOwn('/api/v1/metadata').then(successOf<Metadata>);

/** The unit of each metric family that declares one. */
export const readUnits = async (): Promise<ReadonlyMap<string, string>> =>
  new Map(
    Object.entries((await readMetadata()).data).flatMap(([name, entries]) =>
      entries.filter(({ unit }) => unit !== '').map(({ unit }) => [name, unit]),
    ),
  );

/** All metrics that have series, with their types and descriptions. */
export const readMetrics = async (source?: Source): Promise<Metric[]> => {
  const [names, metadata] = await Promise.all([
    fetchOwn(`/api/v1/label/__name__/values${source === 'local' ? '?source=local' : ''}`).then(
      successOf<string[]>,
    ),
    readMetadata(),
  ]);
  return names.data.map((name) => {
    const known = (metadata.data[name] ?? metadata.data[name.replace(SUFFIX, '')])?.[0];
    return { name, type: known?.type ?? 'unknown', help: known?.help ?? '' };
  });
};

const readTexts = async (path: string, selector: string): Promise<readonly string[]> => {
  const query = new URLSearchParams({ source: 'local', ...(selector !== '' && { 'match[]': selector }) });
  return (await successOf<string[]>(await fetchOwn(`/api/v1/${path}?${query}`))).data;
};

/** The values of a label, of the local series that a selector finds; of all if it is empty. */
export const labelValues = (label: string, selector: string): Promise<readonly string[]> =>
  readTexts(`label/${encodeURIComponent(label)}/values`, selector);

/** The names of their labels. */
export const labelNames = (selector: string): Promise<readonly string[]> => readTexts('labels', selector);

/** A measured value with the trace in which it was measured. */
export interface Exemplar {
  readonly traceId: string;
  readonly at: Ms;
  readonly value: number;
  readonly series: Labels;
}

/** The exemplars of all series in an expression that name their trace, the highest values first. */
export const queryExemplars = async (expr: string, from: Ms, to: Ms): Promise<Exemplar[]> => {
  const { data } = await ask<
    | readonly {
        readonly seriesLabels: Labels;
        readonly exemplars: readonly {
          readonly labels: Labels;
          readonly value: string;
          readonly timestamp: number;
        }[];
      }[]
    | null
  >('query_exemplars', { query: expr, start: String(from / 1000), end: String(to / 1000) });
  return (data ?? [])
    .flatMap(({ seriesLabels, exemplars }) =>
      exemplars.flatMap(({ labels, value, timestamp }) => {
        const traceId = labels.trace_id ?? labels.traceID ?? labels.traceId;
        return traceId === undefined
          ? []
          : { traceId, at: Math.round(timestamp * 1000), value: numberOf(value), series: seriesLabels };
      }),
    )
    .toSorted((a, b) => b.value - a.value);
};
