import { formatPlain } from '#lib/model/series/format-value.ts';
import { isLabelName } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { PromqlEvalError } from '#lib/model/series/query-error.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import { histogramIgnored, invalidQuantile, invalidRatio, type Annotations } from './annotations.ts';
import type { Aggregate } from './ast.ts';
import { typeOf } from './check.ts';
import { eachStep, heldRows, stringOf, type Emit, type Evaluation } from './evaluation.ts';
import { emitFirst, keepsFirst } from './first-rows.ts';
import { quoteText } from './go-quote.ts';
import { groupKey, sharedLabels } from './grouping.ts';
import { groupedBy, Groups, totalsOf } from './groups.ts';
import { histogramText } from './histogram-buckets.ts';
import { offsetOf } from './label-hash.ts';
import { computedLabels, isNameDropped, keyOf, setLabel } from './label-set.ts';
import { isQuantile, quantileOf } from './quantile.ts';
import { vectorAt } from './row.ts';
import type { VectorSample } from './value.ts';
import { type Work } from './work.ts';

/** An aggregation that needs all samples of a group at once, with its operand and parameter at one time. */
interface AggregateInput {
  readonly node: Aggregate;
  readonly at: Ms;
  readonly vector: readonly VectorSample[];
  readonly parameter: number | string;
  /** Returns the labels of a sample's group, always the same object for the same group. */
  readonly groupOf: (labels: Labels) => Labels;
  readonly notes: Annotations;
  readonly work: Work;
}

function* groupsOf({ vector, groupOf, work }: AggregateInput): Task<Map<Labels, VectorSample[]>> {
  const groups = new Map<Labels, VectorSample[]>();
  for (const sample of vector) {
    if (work.touch()) yield;
    const labels = groupOf(sample.labels);
    const group = groups.get(labels);
    if (group === undefined) groups.set(labels, [sample]);
    else group.push(sample);
  }
  return groups;
}

const isNumber = ({ histogram }: VectorSample): boolean => histogram === undefined;

function* quantile(input: AggregateInput): Task<VectorSample[]> {
  const { node, at, notes, work } = input;
  const wanted = Number(input.parameter);
  if (!isQuantile(wanted) && input.vector.length > 0)
    notes.warn(invalidQuantile(wanted), node.param?.place ?? node.place);
  const results: VectorSample[] = [];
  for (const [labels, samples] of yield* groupsOf(input)) {
    if (work.touch(samples.length)) yield;
    const numbers = samples.filter(isNumber);
    if (numbers.length < samples.length) notes.inform(histogramIgnored(node.op), node.expr.place);
    const isDropped = samples.some((sample) => isNameDropped(sample.labels));
    const value = quantileOf(
      wanted,
      numbers.map((sample) => sample.value),
    );
    if (numbers.length > 0) results.push({ labels: isDropped ? computedLabels(labels) : labels, at, value });
  }
  return results;
}

const textOf = ({ value, histogram }: VectorSample): string =>
  histogram === undefined ? formatPlain(value) : histogramText(histogram);

function* countValues(input: AggregateInput): Task<VectorSample[]> {
  const label = String(input.parameter);
  if (!isLabelName(label)) throw new PromqlEvalError(`invalid label name ${quoteText(label)}`);
  const { without, grouping: names } = input.node;
  const isGone = without && names.includes(label);
  const counts = new Map<string, { readonly labels: Labels; count: number }>();
  for (const sample of input.vector) {
    if (input.work.touch()) yield;
    const labels = setLabel(input.groupOf(sample.labels), label, isGone ? '' : textOf(sample));
    const key = keyOf(labels);
    const entry = counts.get(key) ?? { labels, count: 0 };
    entry.count += 1;
    counts.set(key, entry);
  }
  return [...counts.values()].map(({ labels, count }) => ({ labels, at: input.at, value: count }));
}

/**
 * Selects a share of the series by their labels. A negative ratio selects the series that `1 + ratio` leaves out.
 */
function* limitRatio(input: AggregateInput): Task<VectorSample[]> {
  const parameter = Number(input.parameter);
  if (Number.isNaN(parameter)) throw new PromqlEvalError('Ratio value is NaN');
  const ratio = Math.max(-1, Math.min(1, parameter));
  if (ratio !== parameter)
    input.notes.warn(invalidRatio(parameter, ratio), input.node.param?.place ?? input.node.place);
  const kept: VectorSample[] = [];
  for (const sample of input.vector) {
    if (input.work.touch(keyOf(sample.labels).length)) yield; // hashing takes time for each byte
    const place = offsetOf(sample.labels);
    if (ratio >= 0 ? place < ratio : place >= 1 + ratio) kept.push(sample);
  }
  return kept;
}

/**
 * Returns one value per group, or some samples of each group (Prometheus documentation, "Operators": aggregation
 * operators).
 */
const aggregate = (input: AggregateInput): Task<readonly VectorSample[]> => {
  switch (input.node.op) {
    case 'limit_ratio':
      return limitRatio(input);
    case 'quantile':
      return quantile(input);
    case 'count_values':
      return countValues(input);
    default:
      throw new Error(`no aggregation ${input.node.op}`);
  }
};

/** Returns the labels of a series' group, the same object for all of its series. */
const createGroups = (node: Aggregate): ((labels: Labels) => Labels) => {
  const by = groupedBy(node);
  const keyOfGroup = groupKey(by);
  const groups = new Map<string, Labels>();
  const known = new Map<Labels, Labels>();
  return (labels) => {
    let group = known.get(labels);
    if (group === undefined) {
      const key = keyOfGroup(labels);
      group = groups.get(key) ?? sharedLabels(by, labels);
      groups.set(key, group);
      known.set(labels, group);
    }
    return group;
  };
};

/** Evaluates an aggregation: in one pass over the series if possible, otherwise one step after another. */
export function* aggregation(
  evaluation: Evaluation,
  node: Aggregate,
  times: readonly Ms[],
  emit: Emit,
): Task<void> {
  const { work, notes } = evaluation;
  const totals = totalsOf(node);
  if (totals !== null) {
    const groups = new Groups(node, totals, times.length, notes, work);
    yield* evaluation.rows(node.expr, times, (row) => {
      work.spend(times.length);
      groups.add(row);
    });
    return yield* groups.results(emit);
  }
  const { param } = node;
  const isScalar = param !== null && typeOf(param) === 'scalar';
  const parameters = isScalar ? yield* evaluation.scalar(param, times) : null;
  const text = param === null ? '' : stringOf(param);
  if (keepsFirst(node) && parameters !== null)
    return yield* emitFirst(evaluation, node, times, parameters, emit);
  const held = yield* heldRows(evaluation, node.expr, times);
  const groupOf = createGroups(node);
  function* calculate(step: number, at: Ms): Task<readonly VectorSample[]> {
    const vector = yield* vectorAt(held.all, step, at, work);
    const parameter = parameters?.[step] ?? text;
    return yield* aggregate({ node, at, vector, parameter, groupOf, notes, work });
  }
  yield* eachStep(evaluation, times, calculate, emit);
  held.release();
}
