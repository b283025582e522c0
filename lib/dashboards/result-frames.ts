import type { Query } from './dashboard.ts';
import { fieldOf, sortRows } from './frame.ts';
import type { Field, Frame } from './frame.ts';
import { seriesText } from './source.ts';
import type { Labels, Result, Series } from './source.ts';
import { fillLegend } from './variables.ts';

/** A query with its result. */
export interface Answered extends Pick<Query, 'expr' | 'legend' | 'format'> {
  readonly ref: string;
  readonly unit: string;
  readonly result: Result;
}

const labelFields = (rows: readonly { readonly labels: Labels }[]): Field[] => {
  const names = new Set(
    [...new Set(rows.map(({ labels }) => labels))].flatMap((labels) => Object.keys(labels).sort()),
  );
  return [...names].map((name) =>
    fieldOf(
      name,
      'string',
      rows.map(({ labels }) => labels[name] ?? ''),
    ),
  );
};

const boundOf = ({ labels: { le = '' } }: Series): number => Number(le.replace('Inf', 'Infinity'));

/** Each bucket without the one below it. */
const separateBuckets = (all: readonly Series[]): Series[] =>
  [...Map.groupBy(all, ({ labels }) => seriesText({ ...labels, le: '' })).values()].flatMap((buckets) =>
    buckets
      .sort((a, b) => boundOf(a) - boundOf(b))
      .map(({ labels, points }, i) => {
        const below = new Map(buckets[i - 1]?.points.map(({ at, value }) => [at, value]));
        return {
          labels,
          points: points.map(({ at, value }) => ({ at, value: value - (below.get(at) ?? 0) })),
        };
      }),
  );

const seriesFrames = ({ expr, legend, format, unit, result }: Answered): Frame[] =>
  (format === 'heatmap' ? separateBuckets(result.series) : result.series).map(({ labels, points }) => {
    const values = Object.values(labels);
    const title =
      fillLegend(legend, labels) || (values.length > 1 ? seriesText(labels) : (values[0] ?? expr));
    return [
      fieldOf(
        'Time',
        'time',
        points.map(({ at }) => at),
      ),
      {
        ...fieldOf(
          'Value',
          'number',
          points.map(({ value }) => value),
        ),
        title,
        labels,
        unit,
      },
    ];
  });

const tableFrame = ({ result, unit }: Answered, name: string): Frame => {
  const rows = result.series.flatMap(({ labels, points }) => points.map((point) => ({ labels, ...point })));
  const values = {
    ...fieldOf(
      name,
      'number',
      rows.map(({ value }) => value),
    ),
    unit,
  };
  return sortRows(
    [
      fieldOf(
        'Time',
        'time',
        rows.map(({ at }) => at),
      ),
      ...labelFields(rows),
      values,
    ],
    'Time',
    false,
  );
};

const linesFrame = (lines: NonNullable<Result['lines']>): Frame => [
  fieldOf(
    'Time',
    'time',
    lines.map(({ at }) => at),
  ),
  fieldOf(
    'Line',
    'string',
    lines.map(({ line }) => line),
  ),
  fieldOf(
    'labels',
    'string',
    lines.map(({ labels }) => seriesText(labels)),
  ),
];

/** A frame for each series, or for each query in the format of a table, with the names that Grafana gives. */
export const framesOf = (answers: readonly Answered[]): Frame[] => {
  const tables = answers.filter(({ format }) => format === 'table').length;
  const framesFor = (answered: Answered): Frame[] => {
    if (answered.result.lines !== undefined) return [linesFrame(answered.result.lines)];
    if (answered.format !== 'table') return seriesFrames(answered);
    return [tableFrame(answered, tables > 1 ? `Value #${answered.ref}` : 'Value')];
  };
  return answers
    .flatMap((answered) =>
      framesFor(answered).map((frame) => frame.map((field) => ({ ...field, ref: answered.ref }))),
    )
    .filter(([time]) => time !== undefined && time.values.length > 0);
};
