import { Random } from '#bench/harness/random.ts';
import { enableFeatures } from '#lib/model/series/features.ts';

import { compareAnswers } from './compare.ts';
import { FROM, makeDataSet, makeHistograms, TO } from './data-set.ts';
import { differsByExtrapolation } from './extrapolation.ts';
import { QueryGenerator } from './generator.ts';
import type { Metrics } from './generator.ts';
import { startPeer } from './peer.ts';
import type { PeerAnswer } from './peer.ts';
import { openStore } from './store.ts';

export interface Difference {
  /** The version of the installed Prometheus, and its features. */
  readonly peer: string;
  readonly query: string;
  readonly at: string;
  readonly what: string;
  /** Each side's `rate` or `increase` is correct by the extrapolation rule of its version. */
  readonly byExtrapolation: boolean;
}

export interface Outcome {
  readonly peer: string;
  readonly series: number;
  readonly samples: number;
  readonly compared: number;
  /** Identical to the bit. */
  readonly equal: number;
  /** Every value within 1e-9. */
  readonly close: number;
  /** Rejected by both with the same error. */
  readonly rejected: number;
  /** Queries for which Prometheus returned an empty result. */
  readonly empty: number;
  readonly differences: readonly Difference[];
}

const OFF_GRID_MS = 3;
const TIMEOUT_MS = 60_000;
const seconds = (ms: number): string => (ms / 1000).toFixed(3);

/** The timestamp at which two responses first differ. */
const instantOf = (what: string): string | undefined => / @(\d+(?:\.\d+)?) /.exec(what)?.[1];

/**
 * Fills our store, writes its contents to an installed Prometheus, and runs the same random queries on both, at
 * timestamps off the samples' grid. Half of them are range queries.
 * @param features optional parts of PromQL to enable on both sides
 */
export const runDifferential = async (
  seed: number,
  count: number,
  metrics: Metrics,
  features: readonly string[] = [],
): Promise<Outcome> => {
  enableFeatures(features);
  // Prometheus leaves some experimental selectors out of its statistics.
  const comparesWork = metrics === 'numbers' && features.length === 0;
  const random = new Random(seed);
  const made = [...makeDataSet(random), ...(metrics === 'all' ? makeHistograms(random) : [])];
  const { all, send, close } = await openStore(made);
  const peer = await startPeer(null, undefined, features);
  await peer.write(all);
  const sendOurs = (text: string, at: string): Promise<PeerAnswer> =>
    send({ text, at: Math.round(Number(at) * 1000), lookbackMs: null, timeoutMs: TIMEOUT_MS });
  const sendTheirs = (query: string, time: string): Promise<PeerAnswer> =>
    peer.send('query', { query, time, stats: 'all' });
  const tally = { equal: 0, close: 0, rejected: 0, empty: 0 };
  const differences: Difference[] = [];
  try {
    for (let i = 0; i < count; i += 1) {
      const from = FROM + Math.floor(random.below(TO - FROM) / 10) * 10 + OFF_GRID_MS;
      const pin = seconds(FROM + Math.floor(random.below(TO - FROM) / 10) * 10 + OFF_GRID_MS);
      const text = new QueryGenerator(random, pin, metrics, features.length > 0).query();
      const settings = { text, lookbackMs: null, timeoutMs: TIMEOUT_MS };
      const isRange = random.chance(0.5);
      const stepMs = random.pick([15_000, 37_000, 60_000, 130_250]);
      const to = from + stepMs * random.below(30);
      const parameters = isRange
        ? { query: text, stats: 'all', start: seconds(from), end: seconds(to), step: seconds(stepMs) }
        : { query: text, stats: 'all', time: seconds(from) };
      const theirs = await peer.send(isRange ? 'query_range' : 'query', parameters);
      const ours = isRange
        ? await send({ ...settings, from, to, stepMs })
        : await sendOurs(text, seconds(from));
      const verdict = compareAnswers(ours, theirs, comparesWork);
      if (verdict.kind === 'different')
        differences.push({
          peer: [peer.version, ...features].join(' '),
          query: text,
          at: JSON.stringify(parameters),
          what: verdict.what,
          byExtrapolation:
            ours.status === 'success' &&
            (await differsByExtrapolation(
              text,
              instantOf(verdict.what) ?? seconds(from),
              sendOurs,
              sendTheirs,
            )),
        });
      else if (verdict.kind === 'both-refuse') tally.rejected += 1;
      else tally[verdict.kind] += 1;
      if (theirs.status === 'success' && JSON.stringify(theirs.data.result) === '[]') tally.empty += 1;
    }
  } finally {
    await peer.stop();
    close();
  }
  return {
    peer: peer.version,
    series: all.length,
    samples: all.reduce((sum, one) => sum + one.samples.length, 0),
    compared: count,
    ...tally,
    differences,
  };
};
