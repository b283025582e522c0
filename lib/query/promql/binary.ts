import { hasFeature } from '#lib/model/series/features.ts';
import type { SampleValue } from '#lib/model/series/histogram.ts';
import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { PromqlEvalError } from '#lib/model/series/query-error.ts';
import type { Task } from '#lib/model/task.ts';

import type { Annotations } from './annotations.ts';
import {
  isComparison,
  isTrimOp,
  type ArithmeticOp,
  type Binary,
  type ComparisonOp,
  type SetOp,
  type TrimOp,
  type VectorMatching,
} from './ast.ts';
import { groupKey, sharedLabels, type GroupedBy } from './grouping.ts';
import { operateHistogram, type OperatorNote } from './histogram-operators.ts';
import {
  computedLabels,
  isNameDropped,
  keyOf,
  omitLabels,
  pickLabels,
  printLabels,
  setLabel,
  withoutName,
} from './label-set.ts';
import { power } from './math.ts';
import { HeldRows, NO_HISTOGRAMS, RowWriter, type Row, type StepValues } from './row.ts';
import type { Work } from './work.ts';

const ARITHMETIC: Readonly<Record<ArithmeticOp, (left: number, right: number) => number>> = {
  '+': (left, right) => left + right,
  '-': (left, right) => left - right,
  '*': (left, right) => left * right,
  '/': (left, right) => left / right,
  '%': (left, right) => left % right,
  '^': power,
  atan2: Math.atan2,
};

export const COMPARE: Readonly<Record<ComparisonOp, (left: number, right: number) => boolean>> = {
  '==': (left, right) => left === right,
  '!=': (left, right) => left !== right,
  '>': (left, right) => left > right,
  '<': (left, right) => left < right,
  '>=': (left, right) => left >= right,
  '<=': (left, right) => left <= right,
};

type ValueOp = ArithmeticOp | ComparisonOp | TrimOp;

/** Applies an operator to two numbers. Comparisons return 1 or 0. */
export const operateNumbers = (op: ValueOp, left: number, right: number): number => {
  if (isTrimOp(op)) throw new PromqlEvalError(`operator "${op}" not allowed for Scalar operations`);
  return isComparison(op) ? Number(COMPARE[op](left, right)) : ARITHMETIC[op](left, right);
};

/** An operation on many samples. Of the annotations at each step, only the last one is kept, as in Prometheus. */
export class Operation {
  readonly node: Binary;
  readonly op: ValueOp;
  readonly #writer: RowWriter;
  readonly #notes = new Map<number, OperatorNote>();
  /** What the operator does with two numbers. One of them at most isn't null. */
  readonly #calculate: ((left: number, right: number) => number) | null;
  readonly #compare: ((left: number, right: number) => boolean) | null;

  /** @param length the number of steps */
  constructor(node: Binary, op: ValueOp, length: number) {
    this.node = node;
    this.op = op;
    this.#writer = new RowWriter(length);
    this.#calculate = isComparison(op) || isTrimOp(op) ? null : ARITHMETIC[op];
    this.#compare = isComparison(op) ? COMPARE[op] : null;
  }

  /** Arithmetic drops the metric name, and so do comparisons that return 0 or 1. */
  get keepsName(): boolean {
    return !(this.op in ARITHMETIC) && !this.node.bool;
  }

  /**
   * Applies the operator to two series.
   * @param has 1 at the steps where there is something to calculate
   * @param kept what a comparison returns where it holds
   * @param onUndefined called with each step at which the operator isn't defined for the values
   * @returns null if there is no result: a comparison filters everything out, or the operator isn't defined for it
   */
  apply(
    left: StepValues,
    right: StepValues,
    has: Uint8Array,
    kept: StepValues,
    labels: Labels,
    onUndefined?: (step: number) => void,
  ): Row | null {
    const isPlain = left.histograms.size + right.histograms.size === 0;
    const calculate = isPlain ? this.#calculate : null;
    const compare = isPlain ? this.#compare : null;
    for (let step = 0; step < has.length; step += 1) {
      if (has[step] !== 1) continue;
      const x = left.values[step] ?? Number.NaN;
      const y = right.values[step] ?? Number.NaN;
      if (calculate !== null) this.#writer.set(step, calculate(x, y));
      else if (compare !== null) this.#compared(step, compare(x, y), kept);
      else if (!this.#applyAny(left.histograms.get(step) ?? x, right.histograms.get(step) ?? y, step, kept))
        onUndefined?.(step);
    }
    return this.#writer.end(labels);
  }

  #compared(step: number, holds: boolean, { values, histograms }: StepValues): void {
    if (this.node.bool) this.#writer.set(step, Number(holds));
    else if (holds) this.#writer.setAny(step, histograms.get(step) ?? values[step] ?? Number.NaN);
  }

  /** Applies the operator where one side may be a histogram. @returns whether it is defined for the values */
  #applyAny(x: SampleValue, y: SampleValue, step: number, kept: StepValues): boolean {
    const { op } = this;
    if (typeof x === 'number' && typeof y === 'number' && !isTrimOp(op)) {
      if (isComparison(op)) this.#compared(step, COMPARE[op](x, y), kept);
      else this.#writer.set(step, ARITHMETIC[op](x, y));
      return true;
    }
    const { value, holds, note } = operateHistogram(op, x, y);
    if (note !== null) this.#notes.set(step, note);
    if (value === null) return false;
    if (isComparison(op)) this.#compared(step, holds, kept);
    else this.#writer.setAny(step, value);
    return true;
  }

  annotate(notes: Annotations): void {
    for (const { kind, text } of this.#notes.values()) notes[kind](text, this.node.place);
  }
}

/** The same number at every step. */
const constant = (value: number, length: number): StepValues => ({
  values: new Float64Array(length).fill(value),
  histograms: NO_HISTOGRAMS,
});

const matchedBy = ({ on, labels }: VectorMatching): GroupedBy => ({ names: labels, isWithout: !on });

/** Marks the steps where a series has a value. @returns the first one that was marked already; without any, −1 */
const mark = (marked: Uint8Array, has: Uint8Array): number => {
  let twice = -1;
  for (let step = has.length - 1; step >= 0; step -= 1)
    if (has[step] === 1) {
      if (marked[step] === 1) twice = step;
      marked[step] = 1;
    }
  return twice;
};

/** The steps of `has` at which `others` has a value, or where it has none. */
const steps = (has: Uint8Array, others: Uint8Array, isPresent: boolean): Uint8Array => {
  const left = new Uint8Array(has.length);
  for (let step = 0; step < has.length; step += 1)
    if (has[step] === 1 && (others[step] === 1) === isPresent) left[step] = 1;
  return left;
};

/** Applies `and`, `or` or `unless`. */
export function* operateSets(
  { matching }: Binary,
  op: SetOp,
  left: readonly Row[],
  right: readonly Row[],
  length: number,
  work: Work,
): Task<HeldRows> {
  const keyOfMatch = groupKey(matchedBy(matching));
  const [tested, others] = op === 'or' ? [right, left] : [left, right];
  const present = new Map<string, Uint8Array>();
  const nowhere = new Uint8Array(length);
  for (const row of others) {
    if (work.touch(length)) yield;
    const key = keyOfMatch(row.labels);
    const marked = present.get(key) ?? new Uint8Array(length);
    mark(marked, row.has);
    present.set(key, marked);
  }
  const results = new HeldRows(work);
  if (op === 'or') for (const row of left) results.add(row);
  for (const row of tested) {
    if (work.touch(length)) yield;
    const has = steps(row.has, present.get(keyOfMatch(row.labels)) ?? nowhere, op === 'and');
    if (has.includes(1)) results.add({ ...row, labels: row.labels, has });
  }
  return results;
}

/** The series of both sides whose matching labels are equal. */
interface Match {
  readonly labels: Labels;
  /** Those of the "one" side. There are several only if they have values at different steps. */
  readonly ones: Row[];
  /** Where a series of the "one" side has a value. */
  readonly hasOne: Uint8Array;
  /** Where the operator was defined for a series of each side. Only needed to fill the "many" side. */
  readonly hasMatched: Uint8Array;
  /** Where there is a result, by its labels. Results that a comparison filters out count, too. */
  readonly results: Map<string, Uint8Array>;
}

const NO_STEPS = new Uint8Array();

const duplicateText = ({ labels }: Match, series: readonly Row[], side: 'left' | 'right'): string => {
  const found = series.map((each) => printLabels(each.labels)).sort();
  return (
    `found duplicate series for the match group ${printLabels(labels)} on the ${side} hand-side of the operation: ` +
    `[${found.join(', ')}];many-to-many matching not allowed: matching labels must be unique on one side`
  );
};

/**
 * The labels of a result: those that matched, or all of the "many" side plus the included ones of the other side.
 */
const pairLabels = (operation: Operation, many: Labels, one: Labels): Labels => {
  const { node } = operation;
  const { matching } = node;
  const isLater = node.bool && hasFeature('promql-delayed-name-removal');
  const base = operation.op in ARITHMETIC || (node.bool && !isLater) ? withoutName(many) : many;
  const labels =
    matching.many === null
      ? matching.on
        ? pickLabels(base, matching.labels)
        : omitLabels(base, matching.labels)
      : matching.include.reduce((made, name) => setLabel(made, name, labelOf(one, name)), base);
  if (isLater) return computedLabels(labels);
  return isNameDropped(labels) ? { ...labels } : labels; // a filter keeps the name of what it compares
};

/** The error of the first step that has one, as if all steps were calculated one after another. */
class FirstError {
  #step = Number.POSITIVE_INFINITY;
  #text = '';

  /** @param step that of the error; −1: there is none */
  add(step: number, text: () => string): void {
    if (step < 0 || step >= this.#step) return;
    this.#step = step;
    this.#text = text();
  }

  /** @throws PromqlEvalError if there was one */
  raise(): void {
    if (this.#text !== '') throw new PromqlEvalError(this.#text);
  }
}

/**
 * Applies an operator to two vectors, matched by labels (Prometheus documentation, "Operators": vector matching).
 * @throws PromqlEvalError if a match isn't unique
 */
export function* operateVectors(
  operation: Operation,
  left: readonly Row[],
  right: readonly Row[],
  length: number,
  work: Work,
): Task<HeldRows> {
  const { matching } = operation.node;
  const by = matchedBy(matching);
  const keyOfMatch = groupKey(by);
  const swapped = matching.many === 'right';
  const [many, one] = swapped ? [right, left] : [left, right];
  const { fill } = matching;
  const [manyFill, oneFill] = swapped ? [fill.right, fill.left] : [fill.left, fill.right];

  /** Where there may be results. At other steps, ambiguous series don't matter. */
  const isNeeded = new Uint8Array(length);
  if (manyFill === null && oneFill === null) for (const row of many) mark(isNeeded, row.has);
  else isNeeded.fill(1);
  const isAlwaysNeeded = !isNeeded.includes(0);
  const error = new FirstError();

  const matches = new Map<string, Match>();
  const matchOf = (labels: Labels): Match => {
    const key = keyOfMatch(labels);
    let match = matches.get(key);
    if (match === undefined) {
      const hasOne = new Uint8Array(length);
      const hasMatched = manyFill === null ? NO_STEPS : new Uint8Array(length);
      match = { labels: sharedLabels(by, labels), ones: [], hasOne, hasMatched, results: new Map() };
      matches.set(key, match);
    }
    return match;
  };
  for (const row of one) {
    if (work.touch(length)) yield;
    const match = matchOf(row.labels);
    const twice = mark(match.hasOne, isAlwaysNeeded ? row.has : steps(row.has, isNeeded, true));
    error.add(twice, () => {
      const others = match.ones.filter(({ has }) => has[twice] === 1);
      return duplicateText(match, [row, ...others.slice(0, 1)], swapped ? 'left' : 'right');
    });
    match.ones.push(row);
  }

  const results = new HeldRows(work);
  const operate = (match: Match, ofMany: Operand, ofOne: Operand, has: Uint8Array): void => {
    if (!has.includes(1)) return;
    const labels = pairLabels(operation, ofMany.labels, ofOne.labels);
    const [x, y] = swapped ? [ofOne, ofMany] : [ofMany, ofOne];
    const row = operation.apply(x, y, has, x, labels, (step) => (has[step] = 0));
    if (manyFill !== null) mark(match.hasMatched, has);
    const key = matching.many === null ? '' : keyOf(labels);
    const known = match.results.get(key);
    if (known === undefined) match.results.set(key, has);
    else
      error.add(mark(known, has), () =>
        matching.many === null
          ? 'multiple matches for labels: many-to-one matching must be explicit (group_left/group_right)'
          : 'multiple matches for labels: grouping labels must ensure unique matches',
      );
    if (row !== null) results.add(row);
  };
  const filled = constant(oneFill ?? 0, length);
  for (const row of many) {
    if (work.touch(length)) yield;
    const match = matchOf(row.labels);
    for (const other of match.ones) operate(match, row, other, steps(row.has, other.has, true));
    if (oneFill !== null)
      operate(match, row, { ...filled, labels: match.labels }, steps(row.has, match.hasOne, false));
  }
  const missing = constant(manyFill ?? 0, length);
  for (const match of manyFill === null ? [] : matches.values())
    for (const row of match.ones) {
      if (work.touch(length)) yield;
      operate(match, { ...missing, labels: match.labels }, row, steps(row.has, match.hasMatched, false));
    }
  error.raise();
  return results;
}

type Operand = StepValues & Pick<Row, 'labels'>;
