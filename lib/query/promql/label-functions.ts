import { compileCaptures, expand } from '#lib/model/strings/captures.ts';
import type { Captures } from '#lib/model/strings/captures.ts';
import { compareLabels, isLabelName, labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { PromqlEvalError } from '#lib/model/series/query-error.ts';

import { SORT_IN_RANGE } from './annotations.ts';
import type { VectorFunction, VectorInput } from './call.ts';
import { dropNameLater, isNameDropped, METRIC_NAME, setLabel } from './label-set.ts';
import { sortTask } from './work.ts';

const compile = (pattern: string): Captures => {
  try {
    return compileCaptures(pattern);
  } catch {
    throw new PromqlEvalError(`invalid regular expression in label_replace(): ${pattern}`);
  }
};

/** Only queries that double a label again and again create longer ones. */
const MAX_CHARACTERS = 16_384;

/** Builds a label value from parts, and enforces the maximum length. */
const createValue = (functionName: string) => {
  const parts: string[] = [];
  let length = 0;
  return {
    add: (part: string): void => {
      length += part.length;
      if (length > MAX_CHARACTERS)
        throw new PromqlEvalError(
          `${functionName}() would make a label value of more than ${MAX_CHARACTERS} characters`,
        );
      parts.push(part);
    },
    text: (): string => parts.join(''),
  };
};

/** Returns the function that a call applies to the labels of each sample. @param strings the call's arguments */
type Relabel = (strings: readonly string[]) => (labels: Labels) => Labels;

/** Sets the label that a function computed. A new metric name is kept until the end of the query. */
export const setComputed = (labels: Labels, name: string, value: string): Labels => {
  const made = setLabel(labels, name, value);
  return name !== METRIC_NAME && isNameDropped(labels) ? dropNameLater(made) : made;
};

const labelReplace: Relabel = ([target = '', template = '', source = '', pattern = '']) => {
  const regex = compile(pattern);
  if (!isLabelName(target))
    throw new PromqlEvalError(`invalid destination label name in label_replace(): ${target}`);
  return (labels) => {
    const groupOf = regex(labelOf(labels, source));
    if (groupOf === null) return labels;
    const value = createValue('label_replace');
    for (const part of expand(template, groupOf)) value.add(part);
    return setComputed(labels, target, value.text());
  };
};

const labelJoin: Relabel = ([target = '', separator = '', ...sources]) => {
  const wrong = sources.find((name) => !isLabelName(name));
  if (wrong !== undefined) throw new PromqlEvalError(`invalid source label name in label_join(): ${wrong}`);
  if (!isLabelName(target))
    throw new PromqlEvalError(`invalid destination label name in label_join(): ${target}`);
  return (labels) => {
    const value = createValue('label_join');
    sources.forEach((name, index) => {
      if (index > 0) value.add(separator);
      value.add(labelOf(labels, name));
    });
    return setComputed(labels, target, value.text());
  };
};

/** Compares numbers within text by value: `n2` comes before `n10`. */
const naturalOrder = (a: string, b: string): number => {
  const left = a.match(/\d+|\D+/g) ?? [];
  const right = b.match(/\d+|\D+/g) ?? [];
  for (let i = 0; i < Math.min(left.length, right.length); i += 1) {
    const [x = '', y = ''] = [left[i], right[i]];
    const digits = /^\d/.test(x) && /^\d/.test(y);
    const order = digits ? Number(x) - Number(y) || x.length - y.length : x < y ? -1 : x > y ? 1 : 0;
    if (order !== 0) return order;
  }
  return left.length - right.length;
};

const warnInRange = ({ steps, notes, call }: VectorInput): void => {
  if (steps.from !== steps.to) notes.warn(SORT_IN_RANGE, call.place);
};

const sortByLabel =
  (direction: 1 | -1): VectorFunction =>
  (input, work) => {
    warnInRange(input);
    return sortTask(
      input.vector,
      (a, b) => {
        for (const name of input.strings) {
          const order = naturalOrder(labelOf(a.labels, name), labelOf(b.labels, name));
          if (order !== 0) return direction * order;
        }
        return direction * compareLabels(a.labels, b.labels);
      },
      work,
    );
  };

/** Compares numbers, with NaN last in both directions. */
export const byValue =
  (direction: 1 | -1) =>
  (a: number, b: number): number => {
    if (Number.isNaN(a)) return Number.isNaN(b) ? 0 : 1;
    if (Number.isNaN(b)) return -1;
    return a === b ? 0 : direction * (a - b);
  };

const sortByValue =
  (direction: 1 | -1): VectorFunction =>
  (input, work) => {
    warnInRange(input);
    const compare = byValue(direction);
    return sortTask(
      input.vector.filter(({ histogram }) => histogram === undefined),
      (a, b) => compare(a.value, b.value),
      work,
    );
  };

/** Functions that change labels. */
export const LABEL_FUNCTIONS: Readonly<Record<string, Relabel>> = {
  label_replace: labelReplace,
  label_join: labelJoin,
};

/** Functions that change the order of samples. */
export const SORT_FUNCTIONS: Readonly<Record<string, VectorFunction>> = {
  sort: sortByValue(1),
  sort_desc: sortByValue(-1),
  sort_by_label: sortByLabel(1),
  sort_by_label_desc: sortByLabel(-1),
};
