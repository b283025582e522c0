import useSWR from 'swr';

import { queryAt, QueryError, queryRange } from '#lib/view/client/prometheus.ts';
import type { QueryAnswer } from '#lib/view/client/prometheus.ts';
import { timeGrid } from '#lib/model/time-grid.ts';
import type { TimeGrid } from '#lib/model/time-grid.ts';
import type { Ms } from '#lib/model/time.ts';

const REFRESH_MS = 10_000;
/** Nobody can distinguish more lines. */
const MAX_SERIES = 100;
/** A table of more rows is slow, and nobody reads it. */
const MAX_ROWS = 1000;

/** The result of one expression, or why there is none. */
export type Answered =
  | { readonly expr: string; readonly answer: QueryAnswer }
  | { readonly expr: string; readonly error: QueryError };

const eachOf = (
  expressions: readonly string[],
  ask: (expr: string) => Promise<QueryAnswer>,
): Promise<Answered[]> =>
  Promise.all(
    expressions.map(async (expr): Promise<Answered> => {
      try {
        return { expr, answer: await ask(expr) };
      } catch (cause) {
        if (cause instanceof QueryError) return { expr, error: cause };
        throw cause; // the server can't be reached
      }
    }),
  );

const OPTIONS = { keepPreviousData: true, revalidateOnFocus: false, shouldRetryOnError: true };

/** The expressions over a range. */
export const useRanges = (expressions: readonly string[], grid: TimeGrid | null) =>
  useSWR<Answered[], Error>(
    grid === null || expressions.length === 0 ? null : ['ranges', expressions, grid],
    () =>
      grid === null ? [] : eachOf(expressions, (expr) => queryRange({ expr, limit: MAX_SERIES, ...grid })),
    OPTIONS,
  );

/** Charts without older values show this range, because they would be nearly empty otherwise. */
const RECENT_MS = 15 * 60_000;

/** Whether there is nothing older. The newest values may still be missing, as they are later than the last step. */
const isRecent = (answers: readonly Answered[], now: Ms): boolean =>
  answers.every(
    (answered) =>
      'answer' in answered &&
      answered.answer.series.every(({ points, histograms }) =>
        [points[0], histograms[0]].every((first) => (first?.at ?? now) > now - RECENT_MS),
      ),
  );

const hasSeries = (answered: Answered): boolean => 'answer' in answered && answered.answer.series.length > 0;

/** The expressions over a range that ends at the page's time, or only over its last minutes if nothing is older. */
export const useChart = (expressions: readonly string[], now: Ms, spanMs: Ms) => {
  const grid = now === 0 ? null : timeGrid(now, spanMs);
  const { data, error } = useRanges(expressions, grid);
  const isNew = spanMs > 2 * RECENT_MS && data !== undefined && isRecent(data, now);
  const recentGrid = isNew ? timeGrid(now, RECENT_MS) : null;
  const recent = useRanges(expressions, recentGrid).data ?? [];
  return recentGrid !== null && recent.some(hasSeries)
    ? { data: recent, error, grid: recentGrid, spanMs: RECENT_MS }
    : { data, error, grid, spanMs };
};

/** The expressions at the page's time. They are read again every ten seconds, unless that is past. */
export const useValues = (expressions: readonly string[], now: Ms, isPast: boolean) => {
  const at = isPast ? now : Math.floor(now / REFRESH_MS) * REFRESH_MS;
  return useSWR<Answered[], Error>(
    now === 0 || expressions.length === 0 ? null : ['values', expressions, at],
    () => eachOf(expressions, (expr) => queryAt({ expr, limit: MAX_ROWS, at })),
    OPTIONS,
  );
};
