import { isSameHistogram } from '#lib/model/series/histogram.ts';
import type { Histogram, SampleValue } from '#lib/model/series/histogram.ts';

import { boundsReconciled, incompatibleBuckets, incompatibleTypes } from './annotations.ts';
import type { BinaryOp } from './ast.ts';
import { combined, divided, hasDifferentBounds, multiplied } from './histogram-math.ts';
import { trimmed } from './histogram-trim.ts';

/** An annotation of an operator. */
export interface OperatorNote {
  readonly kind: 'warn' | 'inform';
  readonly text: string;
}

/** The result of an operator with a histogram on at least one side. */
export interface Operated {
  /** Null: the operator isn't defined for these operands. */
  readonly value: SampleValue | null;
  /** Whether a comparison holds. */
  readonly holds: boolean;
  readonly note: OperatorNote | null;
}

const result = (value: Histogram): Operated => ({ value, holds: true, note: null });

const refused = (op: BinaryOp, left: SampleValue, right: SampleValue): Operated => {
  const nameOf = (value: SampleValue): string => (typeof value === 'object' ? 'histogram' : 'float');
  return {
    value: null,
    holds: false,
    note: { kind: 'inform', text: incompatibleTypes(op, nameOf(left), nameOf(right)) },
  };
};

const added = (op: '+' | '-', left: Histogram, right: Histogram): Operated => {
  const operation = op === '+' ? 'addition' : 'subtraction';
  const sum = combined([
    { histogram: left, sign: 1 },
    { histogram: right, sign: op === '+' ? 1 : -1 },
  ]);
  if (sum === null)
    return { value: null, holds: false, note: { kind: 'warn', text: incompatibleBuckets(op) } };
  const note = hasDifferentBounds([left, right])
    ? ({ kind: 'inform', text: boundsReconciled(operation) } as const)
    : null;
  return { value: op === '+' ? sum : { ...sum, isGauge: true }, holds: true, note };
};

/** Applies an operator if one of its operands is a histogram (Prometheus documentation, "Operators"). */
export const operateHistogram = (op: BinaryOp, left: SampleValue, right: SampleValue): Operated => {
  if (typeof left === 'number' || typeof right === 'number') {
    if (typeof left === 'object' && typeof right === 'number') {
      if (op === '*') return result(multiplied(left, right));
      if (op === '/') return result(divided(left, right));
      if (op === '</' || op === '>/') return result(trimmed(left, right, op === '</'));
    }
    if (typeof right === 'object' && typeof left === 'number' && op === '*')
      return result(multiplied(right, left));
    return refused(op, left, right);
  }
  if (op === '+' || op === '-') return added(op, left, right);
  if (op === '==' || op === '!=')
    return { value: left, holds: isSameHistogram(left, right) === (op === '=='), note: null };
  return refused(op, left, right);
};
