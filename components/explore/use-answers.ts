import { useRef, useState } from 'react';

import { useLatest } from '#components/charts/use-latest.ts';
import { useInstant } from '#components/shell/instant.tsx';
import { useNow } from '#components/shell/use-now.ts';
import { appendAnswer } from '#lib/view/query/append.ts';
import { queryAt, QueryError, queryRange } from '#lib/view/client/prometheus.ts';
import type { QueryAnswer, Source } from '#lib/view/client/prometheus.ts';
import type { TimeGrid } from '#lib/model/time-grid.ts';
import type { Ms } from '#lib/model/time.ts';

const REFRESH_MS = 10_000;
/** Long steps are read again this often, for samples that arrive late. */
const REREAD_MS = 60_000;
/** A chart that reads so many samples, as one of thousands of nodes does, would keep the server busy at each short step. */
const HEAVY = { samples: 1_000_000, refreshMs: 30_000 };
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

/**
 * The expressions over a range, up to the page's time. Draw them on the `grid` that is returned: it is the one that
 * they were read for. Between two long steps, only the newest value is read, so that a long range is current and cheap.
 * @param source local unless given, because other sites may have nodes and clusters of the same names
 */
export const useRanges = (
  expressions: readonly string[],
  steps: TimeGrid | null,
  source: Source = 'local',
) => {
  const now = useNow();
  const { isPast } = useInstant();
  const kept = useRef({ key: '', answers: new Map<string, QueryAnswer>() });
  const [isHeavy, setHeavy] = useState(false);
  const { from = 0, to = 0, stepMs = 1 } = steps ?? {};
  const end = isPast || stepMs > REFRESH_MS ? Math.min(Math.max(to, now), to + stepMs) : to;
  const ask = async (expr: string): Promise<QueryAnswer> => {
    const key = [source, from, to, stepMs, Math.floor(now / REREAD_MS)].join();
    if (kept.current.key !== key) kept.current = { key, answers: new Map() };
    const { answers } = kept.current;
    const [whole, newest] = await Promise.all([
      answers.get(expr) ?? queryRange({ expr, source, limit: MAX_SERIES, from, to, stepMs }),
      end > to ? queryRange({ expr, source, limit: MAX_SERIES, from: end, to: end, stepMs }) : null,
    ]);
    answers.set(expr, whole);
    return newest === null ? whole : appendAnswer(whole, newest);
  };
  const { data, ...state } = useLatest(
    steps === null || now === 0 || expressions.length === 0
      ? null
      : ['ranges', source, expressions, to - from, stepMs],
    Math.floor(now / (isHeavy && stepMs < HEAVY.refreshMs ? HEAVY.refreshMs : Math.min(stepMs, REFRESH_MS))),
    async () => {
      const answers = await eachOf(expressions, ask);
      setHeavy(answers.some((each) => 'answer' in each && each.answer.samplesRead >= HEAVY.samples));
      return { answers, grid: { from, to: end, stepMs } };
    },
  );
  return { ...state, data: data?.answers, grid: data?.grid ?? null };
};

/** The expressions at the page's time. They are read again every ten seconds, unless that is past. */
export const useValues = (
  expressions: readonly string[],
  now: Ms,
  isPast: boolean,
  source: Source = 'local',
) =>
  useLatest(
    now === 0 || expressions.length === 0 ? null : ['values', source, expressions],
    isPast ? now : Math.floor(now / REFRESH_MS),
    () => eachOf(expressions, (expr) => queryAt({ expr, source, limit: MAX_ROWS, at: now })),
  );
