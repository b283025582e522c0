import { raft } from '#lib/systems/generic/generic.ts';

import { quantile } from './measure.ts';
import type { Finding } from './measure.ts';
import { FAULTS, playTruncation, playTwoLeaders } from './replicated.ts';
import type { TruncationOutcome } from './replicated.ts';

const ROUND_MS = raft.endpoints.status?.intervalMs ?? Number.NaN;
const MAX_ROUNDS = 2;

type Count = Exclude<keyof TruncationOutcome, 'isTwoReported' | 'lingeredMs'>;

const sum = (outcomes: readonly TruncationOutcome[], name: Count): number =>
  outcomes.reduce((total, each) => total + each[name], 0);

const seedsFrom = (first: number, count: number): number[] =>
  Array.from({ length: count }, (_, i) => first + i);

const measurePredicted = async (subject: string, seeds: number, unreported: readonly string[]) => {
  const byFault = await Array.fromAsync(Object.entries(FAULTS), async ([name, fault], i) => ({
    name,
    outcomes: await Array.fromAsync(seedsFrom(1 + i * seeds, seeds), (seed) =>
      playTruncation(seed, fault, unreported),
    ),
  }));
  const all = byFault.flatMap(({ outcomes }) => outcomes);
  const [predicted, truncations] = [sum(all, 'predicted'), sum(all, 'truncations')];
  const parts = byFault.map(
    ({ name, outcomes }) => `${name}: ${sum(outcomes, 'predicted')} of ${sum(outcomes, 'truncations')}`,
  );
  const finding: Finding = {
    subject,
    wanted: '100% are shown before the member discards the entries',
    measured: `${Math.floor((100 * predicted) / truncations)}%, ${predicted} of ${truncations} in ${all.length} cases (${parts.join('; ')})`,
    isReached: truncations > 0 && predicted === truncations,
  };
  return { finding, all };
};

const measureFalse = (all: readonly TruncationOutcome[]): Finding => ({
  subject: 'false predictions',
  wanted: 'none',
  measured: `${sum(all, 'falsePredictions')} of ${sum(all, 'predictions')}, of which ${sum(all, 'exactPredictions')} gave the exact number and the others a lower bound. A prediction stays until the member’s next response: at most ${Math.max(...all.map(({ lingeredMs }) => lingeredMs))} ms after the entries were gone`,
  isReached: sum(all, 'falsePredictions') === 0,
});

const measureTwoLeaders = async (seeds: number, without: readonly TruncationOutcome[]): Promise<Finding> => {
  const rounds = (await Array.fromAsync(seedsFrom(1, seeds), playTwoLeaders))
    .filter((ms) => ms !== null)
    .map((ms) => ms / ROUND_MS);
  const inTime = rounds.filter((each) => each <= MAX_ROUNDS).length;
  const wrong = without.filter(({ isTwoReported }) => isTwoReported).length;
  return {
    subject: 'two leaders in a term',
    wanted: `reported after ≤ ${MAX_ROUNDS} rounds of probes`,
    measured: `${inTime} of ${rounds.length} in time: the cluster’s status had both claims after ${quantile(rounds, 0.5).toFixed(1)} rounds of ${ROUND_MS} ms in the median, ${Math.max(...rounds).toFixed(1)} at most. Falsely in ${wrong} of the ${without.length} cases above`,
    isReached: rounds.length > 0 && inTime === rounds.length && wrong === 0,
  };
};

/**
 * Measures what the monitor says about diverging logs and rival leaders.
 * @param seeds how many cases of each fault are simulated
 */
export const measureReplicatedLog = async (seeds: number): Promise<readonly Finding[]> => {
  const full = await measurePredicted('truncations, if members report where terms start', seeds, []);
  const sparse = await measurePredicted('truncations, if they only report their last entry’s term', seeds, [
    'termStarts',
  ]);
  const all = [...full.all, ...sparse.all];
  return [full.finding, sparse.finding, measureFalse(all), await measureTwoLeaders(4 * seeds, all)];
};
