import type { Labels } from '#lib/model/series/labels.ts';
import { PromqlEvalError } from '#lib/model/series/query-error.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import { ALL_STEPS_FUNCTIONS } from './all-steps.ts';
import { type Call, type Expr, unwrapParens } from './ast.ts';
import type { CallInput, HistogramFunction, RangeFunction } from './call.ts';
import { typeOf } from './check.ts';
import { eachStep, heldRows, stringOf, type Emit, type Evaluation } from './evaluation.ts';
import {
  labelsOfAbsent,
  noteCounter,
  RANGE_FUNCTIONS,
  SCALAR_FUNCTIONS,
  VALUE_FUNCTIONS,
  VECTOR_FUNCTIONS,
} from './functions.ts';
import { NATIVE_HISTOGRAM_FUNCTIONS } from './histogram-functions.ts';
import { infoSelector, withInfo } from './info.ts';
import { LABEL_FUNCTIONS } from './label-functions.ts';
import { computedLabels, nameOf } from './label-set.ts';
import { KEEPS_NAME } from './over-time.ts';
import { endComputed, HeldRows, NO_HISTOGRAMS, RowWriter, type Row, Uniqueness, vectorAt } from './row.ts';
import { startSelector } from './start-timestamps.ts';
import type { VectorSample } from './value.ts';
import type { Window } from './window.ts';
import { samplesOf } from './work.ts';

const vectorArgument = ({ name, args }: Call): Expr => {
  const found = args.find((argument) => typeOf(argument).endsWith('vector'));
  if (found === undefined) throw new Error(`${name} without a vector`);
  return found;
};

/** The functions that may use samples outside of their range. */
const EXTENDED_FUNCTIONS = {
  anchored: ['changes', 'delta', 'increase', 'rate', 'resets'],
  smoothed: ['delta', 'increase', 'rate'],
} as const;

const rejectExtended = (name: string, argument: Expr): void => {
  const inner = unwrapParens(argument);
  const extended = inner.kind === 'matrix' ? inner.selector.extended : null;
  if (extended === null) return;
  const allowed: readonly string[] = EXTENDED_FUNCTIONS[extended];
  if (!allowed.includes(name))
    throw new PromqlEvalError(
      `${extended} modifier can only be used with: ${allowed.join(', ')} - not with ${name}`,
    );
};

/** The numbers and strings of a call at each step. */
function* inputsOf(evaluation: Evaluation, call: Call, times: readonly Ms[]): Task<CallInput[]> {
  const { steps, notes } = evaluation;
  const numbers: Float64Array[] = [];
  const strings: string[] = [];
  for (const argument of call.args)
    if (typeOf(argument) === 'scalar') numbers.push(yield* evaluation.scalar(argument, times));
    else if (typeOf(argument) === 'string') strings.push(stringOf(argument));
  return times.map((at, step) => {
    const scalars = numbers.map((values) => values[step] ?? Number.NaN);
    return { call, at, steps, scalars, strings, notes };
  });
}

/** The value of the only series at each step, or else NaN. */
function* onlyValues(evaluation: Evaluation, expr: Expr, times: readonly Ms[]): Task<Float64Array> {
  const values = new Float64Array(times.length).fill(Number.NaN);
  const found = new Uint8Array(times.length);
  yield* evaluation.rows(expr, times, (row) => {
    for (let step = 0; step < times.length; step += 1) {
      if (row.has[step] === 0 || row.histograms.has(step)) continue;
      values[step] = found[step] === 0 ? (row.values[step] ?? Number.NaN) : Number.NaN;
      found[step] = 1;
    }
  });
  return values;
}

/** Evaluates a call that returns a scalar. */
export function* scalarCall(evaluation: Evaluation, call: Call, times: readonly Ms[]): Task<Float64Array> {
  if (call.name === 'scalar') return yield* onlyValues(evaluation, vectorArgument(call), times);
  const calculate = SCALAR_FUNCTIONS[call.name];
  if (calculate === undefined) throw new Error(`${call.name} returns no scalar`);
  return Float64Array.from(yield* inputsOf(evaluation, call, times), calculate);
}

/** Calculates each value by itself. The results lose their metric name. */
export function* mapped(
  evaluation: Evaluation,
  expr: Expr,
  times: readonly Ms[],
  ofNumber: ((value: number, step: number) => number | null) | null,
  ofHistogram: HistogramFunction | null,
  emit: Emit,
): Task<void> {
  const writer = new RowWriter(times.length);
  const unique = new Uniqueness(computedLabels);
  yield* evaluation.rows(expr, times, ({ labels, has, values, histograms }) => {
    for (let step = 0; step < has.length; step += 1) {
      if (has[step] === 0) continue;
      const histogram = histograms.get(step);
      const value =
        histogram === undefined
          ? (ofNumber?.(values[step] ?? Number.NaN, step) ?? null)
          : (ofHistogram?.(histogram) ?? null);
      if (value !== null) writer.setAny(step, value);
    }
    evaluation.work.spend(has.length);
    const row = endComputed(writer, labels);
    if (row === null) return;
    unique.add(labels, row.has, nameOf(labels));
    emit(row);
  });
  yield* unique.check(evaluation.work);
}

/** Emits one series without labels. */
const emitSingle = (values: readonly (number | null | undefined)[], emit: Emit): void => {
  const writer = new RowWriter(values.length);
  for (const [step, value] of values.entries()) if (typeof value === 'number') writer.set(step, value);
  const row = writer.end({});
  if (row !== null) emit(row);
};

const hasNumber = ({ has, histograms }: Row): boolean =>
  histograms.size === 0 || has.some((one, step) => one === 1 && !histograms.has(step));

function* overRanges(
  evaluation: Evaluation,
  call: Call,
  times: readonly Ms[],
  calculate: RangeFunction,
  inputAt: (step: number) => CallInput,
  emit: Emit,
): Task<void> {
  const argument = vectorArgument(call);
  rejectExtended(call.name, argument);
  const keepsName = KEEPS_NAME.has(call.name);
  const writer = new RowWriter(times.length);
  const unique = new Uniqueness(computedLabels);
  const ofAll = ALL_STEPS_FUNCTIONS[call.name];
  let noted: string | null = null;
  yield* evaluation.windows(
    argument,
    times,
    (window, step) => {
      const value = calculate(window, inputAt(step));
      if (value !== null) writer.setAny(step, value);
    },
    (labels) => {
      const row = keepsName ? writer.end(labels) : endComputed(writer, labels);
      if (row === null) return;
      const name = nameOf(labels);
      if (name !== noted && hasNumber(row)) {
        noteCounter({ call, notes: evaluation.notes }, labels);
        noted = name;
      }
      if (!keepsName) unique.add(labels, row.has, name);
      emit(row);
    },
    ofAll === undefined ? undefined : (points, windows) => ofAll(points, windows, writer),
  );
  yield* unique.check(evaluation.work);
}

function* relabelled(
  evaluation: Evaluation,
  argument: Expr,
  times: readonly Ms[],
  labelsOf: (labels: Labels) => Labels,
  emit: Emit,
): Task<void> {
  const { work } = evaluation;
  const unique = new Uniqueness((labels) => labels);
  yield* evaluation.rows(argument, times, ({ labels: before, has, values, histograms }) => {
    const labels = labelsOf(before);
    work.spend(1 + samplesOf(labels));
    unique.add(labels, has, null);
    emit({ labels, has, values, histograms });
  });
  yield* unique.check(work);
}

/** Samples of a selector keep their own timestamps. Computed values have the time of their step. */
function* timestamps(evaluation: Evaluation, call: Call, times: readonly Ms[], emit: Emit): Task<void> {
  const argument = unwrapParens(vectorArgument(call));
  const unique = new Uniqueness(computedLabels);
  const convert: Emit = ({ labels, has, instants }) => {
    const values = Float64Array.from(instants ?? times, (at) => at / 1000);
    const row = { labels: computedLabels(labels), has, values, histograms: NO_HISTOGRAMS };
    unique.add(labels, has, nameOf(labels));
    emit(row);
  };
  yield* argument.kind === 'selector'
    ? evaluation.instants(argument, times, convert, true)
    : evaluation.rows(argument, times, convert);
  yield* unique.check(evaluation.work);
}

/** Only the samples of a selector have start timestamps, which it returns instead of their values. */
const startTimestamps = (
  evaluation: Evaluation,
  call: Call,
  times: readonly Ms[],
  emit: Emit,
): Task<void> => {
  const selector = startSelector(call);
  return selector === null
    ? mapped(evaluation, vectorArgument(call), times, null, null, emit)
    : mapped(evaluation, selector, times, (seconds) => seconds, null, emit);
};

function* absent(evaluation: Evaluation, call: Call, times: readonly Ms[], emit: Emit): Task<void> {
  const argument = vectorArgument(call);
  const values: (number | null)[] = times.map(() => 1);
  if (typeOf(argument) === 'instant vector')
    yield* evaluation.rows(argument, times, ({ has }) => {
      for (const [step, one] of has.entries()) if (one === 1) values[step] = null;
    });
  else {
    rejectExtended(call.name, argument);
    const visit = (_window: Window, step: number): void => void (values[step] = null);
    yield* evaluation.windows(argument, times, visit, () => undefined);
  }
  emitSingle(values, (row) => emit({ ...row, labels: labelsOfAbsent(call.args[0]) }));
}

function* info(evaluation: Evaluation, call: Call, times: readonly Ms[], emit: Emit): Task<void> {
  const { work } = evaluation;
  const base = yield* heldRows(evaluation, vectorArgument(call), times);
  const found = new HeldRows(work);
  yield* evaluation.instants(infoSelector(call), times, (row) => found.add(row), true);
  function* calculate(step: number, at: Ms): Task<readonly VectorSample[]> {
    const vector = yield* vectorAt(base.all, step, at, work);
    return yield* withInfo(call, vector, yield* vectorAt(found.all, step, at, work), work);
  }
  yield* eachStep(evaluation, times, calculate, emit);
  base.release();
  found.release();
}

/** The functions that read their arguments in a way of their own. */
const SPECIAL: Readonly<Record<string, typeof info>> = {
  absent,
  absent_over_time: absent,
  info,
  start_timestamp: startTimestamps,
  timestamp: timestamps,
};

/** Evaluates a call that returns an instant vector. */
export function* vectorCall(
  evaluation: Evaluation,
  call: Call,
  times: readonly Ms[],
  emit: Emit,
): Task<void> {
  const { name, args } = call;
  const special = SPECIAL[name];
  if (special !== undefined) return yield* special(evaluation, call, times, emit);
  const relabel = LABEL_FUNCTIONS[name];
  if (relabel !== undefined) {
    const strings = args.filter((argument) => typeOf(argument) === 'string').map(stringOf);
    return yield* relabelled(evaluation, vectorArgument(call), times, relabel(strings), emit);
  }
  const inputs = yield* inputsOf(evaluation, call, times);
  const inputAt = (step: number): CallInput => {
    const input = inputs[step];
    if (input === undefined) throw new Error(`${name} has no step ${step}`);
    return input;
  };
  if (name === 'vector')
    return emitSingle(
      inputs.map(({ scalars }) => scalars[0]),
      emit,
    );
  const ofValue = VALUE_FUNCTIONS[name];
  if (ofValue !== undefined && args.length === 0)
    return emitSingle(
      inputs.map((input) => ofValue(input.at / 1000, input)),
      emit,
    );
  const ofRange = RANGE_FUNCTIONS[name];
  if (ofRange !== undefined) return yield* overRanges(evaluation, call, times, ofRange, inputAt, emit);
  const argument = vectorArgument(call);
  const ofHistogram = NATIVE_HISTOGRAM_FUNCTIONS[name];
  if (ofValue !== undefined || ofHistogram !== undefined) {
    const ofNumber =
      ofValue === undefined ? null : (value: number, step: number) => ofValue(value, inputAt(step));
    return yield* mapped(evaluation, argument, times, ofNumber, ofHistogram ?? null, emit);
  }
  const ofVector = VECTOR_FUNCTIONS[name];
  if (ofVector === undefined) throw new Error(`no function ${name}`);
  const held = yield* heldRows(evaluation, argument, times);
  const { work } = evaluation;
  const calculate = function* (step: number, at: Ms): Task<readonly VectorSample[]> {
    const vector = yield* vectorAt(held.all, step, at, work);
    return yield* ofVector({ ...inputAt(step), vector }, work);
  };
  yield* eachStep(evaluation, times, calculate, emit);
  held.release();
}
