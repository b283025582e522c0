import { Random } from '#bench/harness/random.ts';
import { enableFeatures } from '#lib/model/series/features.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import type { SeriesPoints } from '#lib/model/series/sample.ts';
import { parsePromql, PromqlError } from '#lib/query/promql/promql.ts';

import { compareAnswers } from './compare.ts';
import { FROM, makeDataSet, makeHistograms, onEdges, TO } from './data-set.ts';
import { EXPERIMENTAL, QueryGenerator } from './generator.ts';
import type { Metrics } from './generator.ts';
import { plainAnswer } from './plain/answer.ts';
import type { Query } from './plain/selection.ts';
import { openStore } from './store.ts';
import type { Store } from './store.ts';

/** How many queries had each outcome. */
export interface PlainOutcome {
  /** Identical to the bit, and not empty. */
  equal: number;
  /** Every value within 1e-9. */
  close: number;
  empty: number;
  /** Refused by both, or by the parser. */
  refused: number;
  /** The plain evaluator's own result depends on the order of the series, which PromQL leaves open. */
  ambiguous: number;
  readonly differences: string[];
}

type Kind = Exclude<keyof PlainOutcome, 'differences'>;

/** Samples and queries are on this grid, so many samples are exactly on the edge of a window. */
const GRID_MS = 5000;
const STEPS_MS = [5000, 15_000, 37_000, 60_000, 400_000];
const OTHER_ORDERS = 8;

const judge = async (
  store: Store,
  text: string,
  query: Query,
  orders: readonly (readonly SeriesPoints[])[],
): Promise<Kind | { readonly what: string }> => {
  const { from, to, stepMs } = query;
  const expr = parsePromql(text);
  const steps = stepMs === 0 ? { at: from } : { from, to, stepMs };
  const fast = await store.send({ text, lookbackMs: null, timeoutMs: 60_000, ...steps });
  const plain = plainAnswer(query, expr);
  // Which of several errors is found first depends on the order of evaluation.
  if (fast.status === 'error' && plain.status === 'error') return 'refused';
  const verdict = compareAnswers(fast, plain, false);
  if (verdict.kind === 'different') {
    const isAmbiguous = orders.some(
      (series) => compareAnswers(plain, plainAnswer({ ...query, series }, expr), false).kind === 'different',
    );
    return isAmbiguous ? 'ambiguous' : verdict;
  }
  if (fast.status === 'success' && JSON.stringify(fast.data.result) === '[]') return 'empty';
  return verdict.kind === 'close' ? 'close' : 'equal';
};

/**
 * Runs random queries on our store and evaluator, and on the plain evaluator with the same samples in arrays. Half of
 * them are range queries. In differences, "ours" is the fast evaluator.
 */
export const runAgainstPlain = async (
  seed: number,
  count: number,
  metrics: Metrics,
): Promise<PlainOutcome> => {
  enableFeatures(EXPERIMENTAL);
  const random = new Random(seed);
  const made = [...makeDataSet(random), ...(metrics === 'all' ? makeHistograms(random) : [])].map((series) =>
    onEdges(random, series, GRID_MS),
  );
  const store = await openStore(made);
  const stored = store.all.map(({ labels }) => labelsKey(labels));
  const series = made.toSorted(
    (a, b) => stored.indexOf(labelsKey(a.labels)) - stored.indexOf(labelsKey(b.labels)),
  );
  const orders = Array.from({ length: OTHER_ORDERS }, () => random.shuffled(series));
  const instant = (): number =>
    FROM + random.below((TO - FROM) / GRID_MS) * GRID_MS + random.pick([0, 0, 0, 1, -1]);
  const outcome: PlainOutcome = { equal: 0, close: 0, empty: 0, refused: 0, ambiguous: 0, differences: [] };
  try {
    for (let i = 0; i < count; i += 1) {
      const text = new QueryGenerator(random, (instant() / 1000).toFixed(3), metrics, true).query();
      const [from, stepMs] = [instant(), random.chance(0.5) ? 0 : random.pick(STEPS_MS)];
      const to = from + stepMs * random.below(20);
      const verdict = await judge(store, text, { series, from, to, stepMs }, orders).catch((cause: unknown) =>
        cause instanceof PromqlError ? ('refused' as const) : { what: String(cause) },
      );
      if (typeof verdict === 'string') outcome[verdict] += 1;
      else outcome.differences.push(`${text} from ${from} to ${to} every ${stepMs} ms: ${verdict.what}`);
    }
  } finally {
    store.close();
  }
  return outcome;
};
