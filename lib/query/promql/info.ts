import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { matcherTest } from '#lib/model/series/matcher.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import { PromqlEvalError } from '#lib/model/series/query-error.ts';
import type { Task } from '#lib/model/task.ts';

import {
  chainOf,
  type Call,
  type DurationExpr,
  type Expr,
  type Subquery,
  type TimeShift,
  type VectorSelector,
} from './ast.ts';
import { typeOf } from './check.ts';
import { durationMs, fold, isConstant } from './duration.ts';
import { dropNameLater, isDescribing, isNameDropped, METRIC_NAME, printLabels } from './label-set.ts';
import type { VectorSample } from './value.ts';
import type { Work } from './work.ts';

type Vector = readonly VectorSample[];

/** The labels by which a series and its info series belong together. */
const IDENTIFYING = ['instance', 'job'];

const partsOf = (expr: Expr): readonly Expr[] => {
  switch (expr.kind) {
    case 'paren':
    case 'unary':
    case 'subquery':
      return [expr.expr];
    case 'binary': {
      const { first, operations } = chainOf(expr);
      return [first, ...operations.map(({ right }) => right)];
    }
    case 'aggregate':
      return expr.param === null ? [expr.expr] : [expr.expr, expr.param];
    case 'call':
      return expr.name === 'info' ? expr.args.slice(0, 1) : expr.args;
    case 'matrix':
      return [expr.selector];
    default:
      return [];
  }
};

const added = (a: DurationExpr | null, b: DurationExpr | null): DurationExpr | null =>
  a === null || b === null ? (a ?? b) : fold({ kind: 'operation', op: '+', left: a, right: b });

/** The time that a selector reads: its own modifiers, and those of the subqueries around it up to the first `@`. */
const shiftOf = (selector: VectorSelector, around: readonly Subquery[]): TimeShift => {
  let { at, offset } = selector;
  for (const subquery of around.toReversed()) {
    if (at !== null) break;
    offset = added(offset, subquery.offset);
    at = subquery.at;
  }
  if (at === null || typeof at === 'string' || offset === null || !isConstant(offset)) return { at, offset };
  return { at: { at: at.at - durationMs(offset, { stepMs: 0, rangeMs: 0 }) }, offset: null };
};

/**
 * The times that the selectors of an expression read. Includes the evaluation time if a part of the expression has no
 * selector.
 */
const shiftsOf = (expr: Expr, around: readonly Subquery[] = []): TimeShift[] => {
  if (typeOf(expr) === 'scalar' || typeOf(expr) === 'string') return [];
  if (expr.kind === 'selector') return [shiftOf(expr, around)];
  const inside = expr.kind === 'subquery' ? [...around, expr] : around;
  const found = partsOf(expr).flatMap((part) => shiftsOf(part, inside));
  return found.length > 0 ? found : [{ at: null, offset: null }];
};

/** The shift that all selectors of an expression share, or else none. */
const commonShift = (expr: Expr): TimeShift => {
  const [first, ...others] = shiftsOf(expr);
  const isCommon = others.every((other) => JSON.stringify(other) === JSON.stringify(first));
  return first === undefined || !isCommon ? { at: null, offset: null } : first;
};

/** Which info metrics a call uses: `target_info` by default, and any `_info` if it only excludes some. */
const nameMatchers = (given: readonly Matcher[]): readonly Matcher[] => {
  const names = given.filter(({ name }) => name === METRIC_NAME);
  if (names.some(({ op }) => op === '=' || op === '=~')) return names;
  if (names.length === 0) return [{ name: METRIC_NAME, op: '=', value: 'target_info' }];
  return [{ name: METRIC_NAME, op: '=~', value: '.+_info' }, ...names];
};

const matchersOf = ({ args }: Call): readonly Matcher[] => {
  const labels = args[1];
  return labels?.kind === 'selector' ? labels.matchers : [];
};

const selectors = new WeakMap<Call, VectorSelector>();

/** The selector of the info series that a call of `info` reads, at the same time as its first argument. */
export const infoSelector = (call: Call): VectorSelector => {
  const known = selectors.get(call);
  if (known !== undefined) return known;
  const given = matchersOf(call);
  const [base] = call.args;
  const selector: VectorSelector = {
    kind: 'selector',
    place: call.place,
    name: '',
    matchers: [...nameMatchers(given), ...given.filter(({ name }) => name !== METRIC_NAME)],
    extended: null,
    ...(base === undefined ? { at: null, offset: null } : commonShift(base)),
  };
  selectors.set(call, selector);
  return selector;
};

const identityOf = (labels: Labels): string =>
  JSON.stringify(IDENTIFYING.map((name) => labelOf(labels, name)));
const NOBODY = identityOf({});

/** The newest info series of each metric, by the identity of their target. */
function* byTarget(info: Vector, work: Work): Task<Map<string, Map<string, VectorSample[]>>> {
  const targets = new Map<string, Map<string, VectorSample[]>>();
  for (const sample of info) {
    if (work.touch()) yield;
    const identity = identityOf(sample.labels);
    const name = labelOf(sample.labels, METRIC_NAME);
    const metrics = targets.get(identity) ?? new Map<string, VectorSample[]>();
    targets.set(identity, metrics);
    const newest = metrics.get(name) ?? [];
    const [other] = newest;
    if (other === undefined || sample.at > other.at) metrics.set(name, [sample]);
    else if (sample.at === other.at) newest.push(sample);
  }
  return targets;
}

const onlyOne = ([first, second]: readonly VectorSample[]): VectorSample | undefined => {
  if (first?.histogram !== undefined)
    throw new PromqlEvalError(
      `this should be an info metric, with float samples: ${printLabels(first.labels)}`,
    );
  if (first !== undefined && second !== undefined)
    throw new PromqlEvalError(
      `found duplicate series for info metric: existing ${printLabels(first.labels)} @ ${first.at}, new ${printLabels(second.labels)} @ ${second.at}`,
    );
  return first;
};

/**
 * `info`: adds the labels of info series such as `target_info` to the series of the same target (Prometheus
 * documentation, "Functions": `info`).
 * @throws PromqlEvalError if info series contradict each other
 */
export function* withInfo(call: Call, base: Vector, info: Vector, work: Work): Task<VectorSample[]> {
  const given = matchersOf(call);
  const data = given.filter(({ name }) => name !== METRIC_NAME);
  const wanted = new Set(data.map(({ name }) => name));
  const isOptional = data.every((matcher) => matcherTest(matcher)(''));
  const nameTests = nameMatchers(given).map(matcherTest);
  const targets = yield* byTarget(info, work);
  const results: VectorSample[] = [];
  for (const sample of base) {
    if (work.touch()) yield;
    const { labels } = sample;
    if (nameTests.every((test) => test(labelOf(labels, METRIC_NAME)))) {
      results.push(sample);
      continue;
    }
    const identity = identityOf(labels);
    const metrics = identity === NOBODY ? undefined : targets.get(identity);
    if (metrics === undefined) {
      if (isOptional) results.push(sample);
      continue;
    }
    const found = new Map<string, string>();
    for (const newest of metrics.values())
      for (const [name, value] of Object.entries(onlyOne(newest)?.labels ?? {})) {
        if (isDescribing(name) || (wanted.size > 0 && !wanted.has(name))) continue;
        if ((found.get(name) ?? value) !== value) throw new PromqlEvalError(`conflicting label: ${name}`);
        if (!Object.hasOwn(labels, name)) found.set(name, value);
      }
    const enriched = { ...labels, ...Object.fromEntries(found) };
    results.push({ ...sample, labels: isNameDropped(labels) ? dropNameLater(enriched) : enriched });
  }
  return results;
}
