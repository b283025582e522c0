import { formatGeneral } from '#lib/model/series/format-value.ts';
import { PromqlEvalError } from '#lib/model/series/query-error.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import { histogramIgnored } from './annotations.ts';
import type { Aggregate } from './ast.ts';
import { type Evaluation } from './evaluation.ts';
import type { Emit } from './evaluation.ts';
import { groupOfRow } from './groups.ts';
import { byValue } from './label-functions.ts';
import { HeldRows, type Row } from './row.ts';
import { sortTask, type Work } from './work.ts';

/** So many samples more than needed are collected before they are sorted. */
const MAX_UNSORTED = 50;

/** How many samples `topk`, `bottomk` and `limitk` may keep per group. */
const countOf = (count: number): number => {
  if (Number.isNaN(count)) throw new PromqlEvalError('Parameter value is NaN');
  if (Math.abs(count) >= 2 ** 63)
    throw new PromqlEvalError(
      `Scalar value ${formatGeneral(count)} ${count < 0 ? 'under' : 'over'}flows int64`,
    );
  return Math.max(0, Math.trunc(count));
};

type Order<T> = (a: T, b: T) => number;

/** The first items by an order, of which only about twice as many are ever sorted. */
function* firstOf<T>(items: readonly T[], count: number, order: Order<T>, work: Work): Task<T[]> {
  let best: T[] = [];
  let last: T | undefined;
  for (const item of items) {
    if (work.touch()) yield;
    if (last !== undefined && order(item, last) >= 0) continue;
    best.push(item);
    if (best.length < 2 * count + MAX_UNSORTED) continue;
    best = (yield* sortTask(best, order, work)).slice(0, count);
    last = best.at(-1);
  }
  return (yield* sortTask(best, order, work)).slice(0, count);
}

/** Keeps the first series of each group at each step, by an order of their values if there is one. */
function* firstRows(
  { work, notes }: Evaluation,
  node: Aggregate,
  rows: readonly Row[],
  counts: Float64Array,
  order: Order<number> | null,
): Task<Iterable<Row>> {
  const keyOfGroup = groupOfRow(node);
  const groups = new Map<string, Row[]>();
  for (const row of rows) {
    if (work.touch()) yield;
    const key = keyOfGroup(row);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [row]);
    else group.push(row);
  }
  const kept = new Map<Row, Uint8Array>();
  for (const [step, parameter] of counts.entries()) {
    const count = countOf(parameter);
    for (const group of count === 0 ? [] : groups.values()) {
      if (work.touch(group.length)) yield;
      const present = group.filter(({ has }) => has[step] === 1);
      const numbers = order === null ? present : present.filter(({ histograms }) => !histograms.has(step));
      if (numbers.length < present.length) notes.inform(histogramIgnored(node.op), node.place);
      const valueOf = ({ values }: Row): number => values[step] ?? Number.NaN;
      const first =
        order === null
          ? numbers.slice(0, count)
          : yield* firstOf(numbers, count, (a, b) => order(valueOf(a), valueOf(b)), work);
      for (const row of first) {
        const has = kept.get(row) ?? new Uint8Array(counts.length);
        has[step] = 1;
        kept.set(row, has);
      }
    }
  }
  return kept.entries().map(([row, has]) => ({ ...row, labels: row.labels, has }));
}

/** The aggregations that keep some series as they are, and the order in which they choose them. */
const FIRST: Readonly<Record<string, Order<number> | null>> = {
  topk: byValue(-1),
  bottomk: byValue(1),
  limitk: null,
};

/** Keeping more values than this in order takes too long. */
const MAX_RANKED = 1000;

/** Returns whether a series may still be among the first of its group at the only step, so that few are held. */
const createContest = (node: Aggregate, count: number, order: Order<number>): ((row: Row) => boolean) => {
  const keyOfGroup = groupOfRow(node);
  const groups = new Map<string, number[]>();
  return (row) => {
    if (row.has[0] === 0 || row.histograms.size > 0) return true;
    const key = keyOfGroup(row);
    const value = row.values[0] ?? Number.NaN;
    const best = groups.get(key) ?? [];
    if (best.length >= count && order(value, best[best.length - 1] ?? 0) >= 0) return false;
    const place = best.findIndex((other) => order(value, other) < 0);
    best.splice(place === -1 ? best.length : place, 0, value);
    if (best.length > count) best.pop();
    groups.set(key, best);
    return true;
  };
};

export const keepsFirst = ({ op }: Aggregate): boolean => op in FIRST;

/** Evaluates `topk`, `bottomk` or `limitk`. @param counts their parameter at each step */
export function* emitFirst(
  evaluation: Evaluation,
  node: Aggregate,
  times: readonly Ms[],
  counts: Float64Array,
  emit: Emit,
): Task<void> {
  const { work } = evaluation;
  const order = FIRST[node.op] ?? null;
  const count = Math.trunc(counts[0] ?? 0);
  const isRanked = order !== null && times.length === 1 && count >= 1 && count <= MAX_RANKED;
  const mayWin = isRanked ? createContest(node, count, order) : null;
  const held = new HeldRows(work);
  yield* evaluation.rows(node.expr, times, (row) => {
    work.spend(2); // to group and to compare
    if (mayWin?.(row) !== false) held.add(row);
  });
  for (const row of yield* firstRows(evaluation, node, held.all, counts, order)) {
    if (work.touch(times.length)) yield;
    emit(row);
  }
  held.release();
}
