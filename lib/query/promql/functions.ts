import { hasFeature } from '#lib/model/series/features.ts';
import { formatPlain } from '#lib/model/series/format-value.ts';
import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { PromqlEvalError } from '#lib/model/series/query-error.ts';

import { invalidQuantile, invalidStrategy, notCounterType, possibleNonCounter } from './annotations.ts';
import { type Expr, unwrapParens } from './ast.ts';
import { CALENDAR_FUNCTIONS } from './calendar.ts';
import type { CallInput, NumberFunction, RangeFunction, VectorFunction } from './call.ts';
import { HISTOGRAM_FUNCTIONS } from './histogram-functions.ts';
import { valueOfWindow } from './histogram-windows.ts';
import { SORT_FUNCTIONS } from './label-functions.ts';
import { isDescribing, METRIC_NAME } from './label-set.ts';
import { larger, NUMBER_FUNCTIONS, roundTo, smaller } from './math.ts';
import { WINDOW_FUNCTIONS } from './over-time.ts';
import { isQuantile, quantileOf } from './quantile.ts';
import { fitLine, integrate, isIntegralStrategy, smooth } from './regression.ts';
import type { Window } from './window.ts';

const COUNTER_NAME = /_(?:total|sum|count|bucket)$/;
const OF_COUNTERS: ReadonlySet<string> = new Set(['rate', 'increase']);

/** Why a metric may not be a counter: its type, or without type labels its name. Null if it seems to be one. */
const counterDoubt = (name: string, labels: Labels): string | null => {
  if (!hasFeature('type-and-unit-labels')) return COUNTER_NAME.test(name) ? null : possibleNonCounter(name);
  const type = labelOf(labels, '__type__');
  return type === 'counter' || type === 'histogram' ? null : notCounterType(name, type);
};

/** Adds an annotation if `rate` or `increase` returned numbers for a series that doesn't seem to be a counter. */
export const noteCounter = ({ call, notes }: Pick<CallInput, 'call' | 'notes'>, labels: Labels): void => {
  const name = labels[METRIC_NAME] ?? '';
  const text = name === '' || !OF_COUNTERS.has(call.name) ? null : counterDoubt(name, labels);
  if (text !== null) notes.inform(text, call.args[0]?.place ?? call.place);
};

/** The labels of a missing series, from the equality matchers of its selector. */
export const labelsOfAbsent = (argument: Expr | undefined): Labels => {
  const inner = argument === undefined ? undefined : unwrapParens(argument);
  const selector = inner?.kind === 'matrix' ? inner.selector : inner;
  if (selector?.kind !== 'selector') return {};
  const labels = new Map<string, string>();
  const seen = new Set<string>();
  for (const { name, op, value } of selector.matchers) {
    if (isDescribing(name)) continue;
    if (op === '=' && !seen.has(name)) {
      seen.add(name);
      if (value !== '') labels.set(name, value);
    } else labels.delete(name);
  }
  return Object.fromEntries(labels);
};

const fixed = (value: number): string =>
  Number.isFinite(value) && Math.abs(value) < 1e21 ? value.toFixed(6) : formatPlain(value);

/** Functions of a range that have more arguments. */
const CONFIGURED: Readonly<Record<string, (window: Window, input: CallInput) => number | null>> = {
  quantile_over_time: (window, { call, notes, scalars: [quantile = Number.NaN] }) => {
    if (window.count > 0 && !isQuantile(quantile))
      notes.warn(invalidQuantile(quantile), call.args[0]?.place ?? call.place);
    return quantileOf(quantile, window.values);
  },
  predict_linear: (window, { at, scalars: [seconds = 0] }) => {
    if (window.count < 2) return null;
    const { slope, intercept } = fitLine(window, at);
    return slope * seconds + intercept;
  },
  double_exponential_smoothing: ({ values }, { scalars: [smoothing = 0, trend = 0] }) => {
    if (!(smoothing > 0 && smoothing < 1))
      throw new PromqlEvalError(`invalid smoothing factor. Expected: 0 < sf < 1, got: ${fixed(smoothing)}`);
    if (!(trend > 0 && trend < 1))
      throw new PromqlEvalError(`invalid trend factor. Expected: 0 < tf < 1, got: ${fixed(trend)}`);
    return smooth(values, smoothing, trend);
  },
  integral: (window, { call, notes, scalars: [strategy = 2] }) => {
    if (isIntegralStrategy(strategy)) return integrate(window, strategy);
    notes.warn(invalidStrategy(strategy), call.args[1]?.place ?? call.place);
    return integrate(window, 2);
  },
};

/** Functions that process the range of each series independently (Prometheus documentation, "Functions"). */
export const RANGE_FUNCTIONS: Readonly<Record<string, RangeFunction>> = Object.fromEntries([
  ...Object.entries(WINDOW_FUNCTIONS).map(([name, calculate]): [string, RangeFunction] => [
    name,
    (window, input) => valueOfWindow(name, calculate, window, input),
  ]),
  ...Object.entries(CONFIGURED).map(([name, calculate]): [string, RangeFunction] => [
    name,
    (window, input) => valueOfWindow(name, (of) => calculate(of, input), window, input),
  ]),
]);

/** Functions that process each number independently. */
export const VALUE_FUNCTIONS: Readonly<Record<string, NumberFunction>> = {
  ...NUMBER_FUNCTIONS,
  ...CALENDAR_FUNCTIONS,
  round: (value, { scalars: [multiple = 1] }) => roundTo(value, multiple),
  clamp: (value, { scalars: [min = 0, max = 0] }) => (min > max ? null : larger(min, smaller(max, value))),
  clamp_min: (value, { scalars: [min = 0] }) => larger(min, value),
  clamp_max: (value, { scalars: [max = 0] }) => smaller(max, value),
};

/** Functions that need all series at once. */
export const VECTOR_FUNCTIONS: Readonly<Record<string, VectorFunction>> = {
  ...HISTOGRAM_FUNCTIONS,
  ...SORT_FUNCTIONS,
};

/** Functions of numbers only. */
export const SCALAR_FUNCTIONS: Readonly<Record<string, (input: CallInput) => number>> = {
  time: (input) => input.at / 1000,
  pi: () => Math.PI,
  start: ({ steps }) => steps.from / 1000,
  end: ({ steps }) => steps.to / 1000,
  range: ({ steps }) => (steps.to - steps.from) / 1000,
  step: ({ steps }) => steps.stepMs / 1000,
  min_of: ({ scalars: [a = Number.NaN, b = Number.NaN] }) => smaller(a, b),
  max_of: ({ scalars: [a = Number.NaN, b = Number.NaN] }) => larger(a, b),
};
