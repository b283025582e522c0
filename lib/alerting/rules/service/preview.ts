import type { PreviewQuery, PreviewView } from '#lib/alerting/service/services.ts';
import type { FoundSeries } from '#lib/model/series/found-series.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Point } from '#lib/model/series/points.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Task } from '#lib/model/task.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { parsePromql, printExpr, rangeQuery } from '#lib/query/promql/promql.ts';
import type { EvalOptions, MatrixSeries, Queryable, QueryResult } from '#lib/query/promql/value.ts';
import type { RemoteRuleQueries } from '#lib/query/remote-store/service/rule-queries.ts';

import { backtest } from '../backtest.ts';
import type { Backtest, Band, ObservedRange, Steps } from '../backtest.ts';
import { conditionsOf } from '../conditions.ts';
import { splitComparison, withoutForecast } from '../expr.ts';
import { overlay, withoutName } from '../labelset.ts';
import { evaluateVariants } from '../overrides/variants.ts';
import type { Variants } from '../overrides/variants.ts';

const MAX_SERIES = 12;
/** More than a user looks at. Thousands would be copied between threads and sent. */
const MAX_BANDS = 100;
const MAX_POINTS = 11_000;
/** How many values can be evaluated in about a second. */
const MAX_EVALUATED = 500_000;
const ALIKE = 'vector contains metrics with the same labelset after applying rule labels';

const seriesOf = (value: QueryResult['value']): readonly MatrixSeries[] =>
  value.type === 'matrix' ? value.series : [];

/** The value at every step; null where there is none. */
const pointsOf = (
  series: MatrixSeries,
  { from, to, stepMs }: PreviewQuery,
): (readonly [Ms, number | null])[] => {
  const values = new Map(Array.from(series.points, ({ at, value }) => [at, value]));
  return Array.from({ length: Math.floor((to - from) / stepMs) + 1 }, (_, i) => {
    const value = values.get(from + i * stepMs);
    return [from + i * stepMs, value === undefined || !Number.isFinite(value) ? null : value] as const;
  });
};

const finite = (value: number | undefined): number | null =>
  value !== undefined && Number.isFinite(value) ? value : null;

/** The state of each series at the end of the time range, starting with those whose condition holds. */
function* nowOf(
  active: Iterable<Band>,
  conditions: readonly MatrixSeries[],
  quiet: readonly MatrixSeries[],
  labels: Labels,
  to: Ms,
): Task<PreviewView['now']> {
  const shownLabels = (series: MatrixSeries): Labels => overlay(withoutName(series.labels), labels);
  const valueOf = new Map<string, Point | undefined>();
  for (const series of [...quiet, ...conditions]) {
    const last = series.points.at(-1);
    if (last?.at === to) valueOf.set(labelsKey(shownLabels(series)), last);
    yield;
  }
  const now: PreviewView['now'][number][] = [];
  for (const band of active) {
    yield;
    const last = band.segments.at(-1);
    if (last === undefined) continue;
    const index = band.segments.findLastIndex((segment, i) => band.segments[i - 1]?.to !== segment.from);
    const value = finite(valueOf.get(labelsKey(band.labels))?.value);
    now.push({
      state: last.state,
      labels: band.labels,
      value,
      since: band.segments[index]?.from ?? last.from,
    });
  }
  const known = new Set(now.map((one) => labelsKey(one.labels)));
  for (const series of quiet) {
    yield;
    const shown = shownLabels(series);
    const last = series.points.at(-1);
    if (last?.at === to && !known.has(labelsKey(shown)))
      now.push({ state: 'quiet', labels: shown, value: finite(last.value), since: null });
  }
  return now;
}

/** Counts the series that a query reads. */
const counting = (queryable: Queryable) => {
  let series = 0;
  function* select(...selection: Parameters<Queryable['select']>): Generator<FoundSeries | null> {
    for (const found of queryable.select(...selection)) {
      if (found !== null) series += 1;
      yield found;
    }
  }
  return { queryable: { select }, seriesRead: () => series };
};

const assertSpan = ({ from, to, stepMs }: PreviewQuery): void => {
  if (to < from) throw refusal('bad-request', 'to: it must not be earlier than from');
  if ((to - from) / stepMs > MAX_POINTS)
    throw refusal(
      'bad-request',
      `stepMs: more than ${MAX_POINTS} steps; make the step longer or the span shorter`,
    );
};

type PreviewResult = Omit<PreviewView, 'at' | 'elapsedMs' | 'seriesRead'>;

/** Aligns the steps with the end of the time range, so that the current state is evaluated. */
const stepsOf = ({ from, to }: PreviewQuery, stepMs: Ms): Steps => ({
  from: to - Math.floor((to - from) / stepMs) * stepMs,
  to,
  stepMs,
});

/** The rule's own evaluation steps, or longer ones if there are too many series. */
const evaluationOf = (span: PreviewQuery, series: number): Steps => {
  const affordable = ((span.to - span.from) * Math.max(1, series)) / MAX_EVALUATED;
  const wanted = Math.max(span.intervalMs ?? span.stepMs, Math.ceil(affordable / 1000) * 1000);
  return stepsOf(span, Math.min(span.stepMs, wanted));
};

/** Evaluates an expression over the steps of a back-test. */
type Evaluate = (expr: string, steps: Steps) => Task<Pick<QueryResult, 'value'>>;

function* observe(span: PreviewQuery, steps: Steps, evaluate: Evaluate): Task<ObservedRange | null> {
  const conditions = conditionsOf(span.expr, span.annotations ?? {});
  if (conditions === null) return null;
  const { missingData, present, resolve } = conditions;
  return {
    missingData,
    present: seriesOf((yield* evaluate(present, steps)).value),
    resolving: resolve === null ? null : seriesOf((yield* evaluate(resolve, steps)).value),
  };
}

/** The back-tests of a rule's variants as one. */
function* backtestVariants(
  variants: Variants,
  series: readonly MatrixSeries[],
  steps: Steps,
  labels: Labels,
): Task<Backtest> {
  const parts: Backtest[] = [];
  for (const [variant, own] of Map.groupBy(series, (each) => variants.of(each.labels)))
    parts.push(yield* backtest(own, steps, variant, labels));
  return {
    bands: parts.flatMap(({ bands }) => bands),
    active: new Set(parts.flatMap(({ active }) => [...active])),
    fired: parts.reduce((sum, { fired }) => sum + fired, 0),
  };
}

/** Simulates an alerting rule. */
function* alerted(
  span: PreviewQuery,
  comparison: ReturnType<typeof splitComparison>,
  result: Pick<QueryResult, 'value' | 'alongside'>,
  evaluate: Evaluate,
  variants: Variants | null = null,
): Task<PreviewResult> {
  const drawnConditions = seriesOf(result.value);
  const drawn = comparison === null ? drawnConditions : result.alongside;
  const steps = evaluationOf(span, Math.max(drawn.length, drawnConditions.length));
  function* holding(expr: string): Task<readonly MatrixSeries[]> {
    const isDrawn = expr === span.expr && steps.stepMs === span.stepMs;
    return isDrawn ? drawnConditions : seriesOf((yield* evaluate(expr, steps)).value);
  }
  const conditions = yield* variants === null ? holding(span.expr) : evaluateVariants(variants, holding);
  const { bands, active, fired } = yield* variants === null
    ? backtest(conditions, steps, span, span.labels, yield* observe(span, steps, evaluate))
    : backtestVariants(variants, conditions, steps, span.labels);
  return {
    evaluatedEveryMs: steps.stepMs,
    now: yield* nowOf(active, conditions, drawn, span.labels, span.to),
    series: drawn
      .slice(0, MAX_SERIES)
      .map((series) => ({ labels: series.labels, points: pointsOf(series, span) })),
    limit: comparison === null ? null : { op: comparison.op, value: comparison.limit },
    bands: bands.slice(0, MAX_BANDS),
    bandCount: bands.length,
    fired,
    warnings: [],
  };
}

/** Simulates a recording rule. */
const recorded = (span: PreviewQuery, result: Pick<QueryResult, 'value'>): PreviewResult => {
  const made = seriesOf(result.value).map((series) => ({
    ...series,
    labels: overlay({ ...series.labels, __name__: span.name }, span.labels),
  }));
  const isAlike = new Set(made.map(({ labels }) => labelsKey(labels))).size < made.length;
  return {
    evaluatedEveryMs: span.stepMs,
    now: made.flatMap(({ labels, points }) => {
      const last = points.at(-1);
      return last?.at === span.to
        ? [{ state: 'recorded' as const, labels, value: finite(last.value), since: null }]
        : [];
    }),
    series: made
      .slice(0, MAX_SERIES)
      .map((series) => ({ labels: series.labels, points: pointsOf(series, span) })),
    limit: null,
    bands: [],
    bandCount: 0,
    fired: 0,
    warnings: isAlike ? [ALIKE] : [],
  };
};

/**
 * What a draft would have done over a time range, and its state at the end of it, as a cooperative task.
 * @throws PromqlError, PromqlEvalError
 */
export function* preview(
  query: PreviewQuery,
  queryable: Queryable,
  clock: Clock,
  options: Partial<EvalOptions>,
  variants: Variants | null = null,
): Task<PreviewView> {
  const began = clock.mono();
  assertSpan(query);
  const expr = parsePromql(query.expr);
  const comparison = query.kind === 'record' ? null : splitComparison(withoutForecast(expr, query.expr));
  const counted = counting(queryable);
  const span = { ...query, ...stepsOf(query, query.stepMs) };
  const answer = yield* rangeQuery(expr, counted.queryable, span.from, span.to, span.stepMs, {
    ...options,
    ...(comparison === null ? {} : { alongside: comparison.left }),
  });
  const result =
    query.kind === 'record'
      ? recorded(span, answer)
      : yield* alerted(
          span,
          comparison,
          answer,
          (text, steps) =>
            rangeQuery(parsePromql(text), queryable, steps.from, steps.to, steps.stepMs, options),
          variants,
        );
  return {
    ...result,
    at: span.to,
    elapsedMs: clock.mono() - began,
    seriesRead: counted.seriesRead(),
    warnings: [...answer.warnings, ...answer.infos, ...result.warnings],
  };
}

/**
 * The same for a group that reads the store. The time range ends where the rule would read now, at the latest.
 * `seriesRead` counts the series that the store returns.
 * @throws PromqlError, StoreError
 */
export function* remotePreview(
  query: PreviewQuery,
  store: RemoteRuleQueries,
  clock: Clock,
  bounds: Parameters<RemoteRuleQueries['range']>[2],
): Task<PreviewView> {
  const began = clock.mono();
  assertSpan(query);
  const comparison = query.kind === 'record' ? null : splitComparison(parsePromql(query.expr));
  const to = Math.min(query.to, Math.floor(store.newest() / 1000) * 1000);
  const span = { ...query, ...stepsOf({ ...query, from: Math.min(query.from, to), to }, query.stepMs) };
  const { series, warnings } = yield* store.range(query.expr, span, bounds);
  const alongside =
    comparison === null ? [] : (yield* store.range(printExpr(comparison.left), span, bounds)).series;
  const answer = { value: { type: 'matrix', series }, alongside } as const;
  const result =
    query.kind === 'record'
      ? recorded(span, answer)
      : yield* alerted(span, comparison, answer, function* (text, steps) {
          return { value: { type: 'matrix', series: (yield* store.range(text, steps, bounds)).series } };
        });
  return {
    ...result,
    at: to,
    elapsedMs: clock.mono() - began,
    seriesRead: Math.max(series.length, alongside.length),
    warnings: [...warnings, ...result.warnings],
  };
}
