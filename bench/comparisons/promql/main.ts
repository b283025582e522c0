import { runAgainstPlain } from './against-plain.ts';
import { runDifferential } from './differential.ts';
import { explain } from './explain.ts';
import { EXPERIMENTAL } from './generator.ts';
import type { Metrics } from './generator.ts';
import { hasPeer, knowsHistograms } from './peer.ts';

/**
 * Runs random queries on our evaluator and store, and compares the results with those of the plain evaluator, and of
 * Prometheus if it is installed: `npm run prove -- promql [COUNT [SEED [plain]]]`. `plain` leaves Prometheus out.
 */
const COUNT = Number(process.argv[2] ?? 5000);
const RUNS: readonly (readonly [metrics: Metrics, features: readonly string[]])[] = knowsHistograms()
  ? [
      ['numbers', []],
      ['all', []],
      ['numbers', EXPERIMENTAL],
      ['all', EXPERIMENTAL],
      ['all', [...EXPERIMENTAL, 'promql-delayed-name-removal']],
    ]
  : [
      ['numbers', []],
      ['numbers', []],
    ];
const SEED = Number(process.argv[3] ?? 1);

/** Each has series of its own. */
const PLAIN_RUNS = 10;

let unexplained = 0;
for (let i = 0; i < PLAIN_RUNS; i += 1) {
  const [seed, count] = [SEED + i, Math.ceil(COUNT / PLAIN_RUNS)];
  const metrics = i % 2 === 0 ? 'numbers' : 'all';
  const { equal, close, empty, refused, ambiguous, differences } = await runAgainstPlain(
    seed,
    count,
    metrics,
  );
  console.log(
    `seed ${seed}, plain evaluator, ${metrics === 'all' ? 'native histograms' : 'numbers'}: ${count} queries: ${equal} equal to the bit, ${close} within 1e-9, ${empty} empty in both, ${refused} refused by both, ${ambiguous} depend on the order of series, ${differences.length} different`,
  );
  for (const difference of differences.slice(0, 20)) console.log(`    ${difference}`);
  unexplained += differences.length;
}
const usesPeer = process.argv[4] !== 'plain' && hasPeer();
if (!usesPeer) console.log('not compared with Prometheus');
for (const [i, [metrics, features]] of (usesPeer ? RUNS : []).entries()) {
  const seed = SEED + i;
  const outcome = await runDifferential(seed, Math.ceil(COUNT / RUNS.length), metrics, features);
  const { peer, series, samples, compared, equal, close, rejected, empty, differences } = outcome;
  console.log(
    `seed ${seed}, Prometheus ${[peer, ...features].join(' ')}, ${metrics === 'all' ? 'native histograms' : 'numbers'}: ${series} series, ${samples} samples; ${compared} queries: ${equal} equal to the bit (${empty} of all are empty), ${close} within 1e-9, ${rejected} refused by both in the same words, ${differences.length} different`,
  );
  const grouped = Map.groupBy(differences, explain);
  for (const [reason, group] of grouped) {
    console.log(`  ${group.length} × ${reason ?? 'NOT EXPLAINED'}`);
    if (reason === null) unexplained += group.length;
    for (const { query, at, what } of group.slice(0, reason === null ? 20 : 2))
      console.log(`    ${query}\n      ${at}\n      ${what}`);
  }
}
console.log(
  unexplained === 0 ? '\nno difference is unexplained' : `\n${unexplained} differences are not explained`,
);
process.exitCode = unexplained === 0 ? 0 : 1;
