import { compareExpressions, compareRequests } from './prometheus/compatibility.ts';
import { compareExporters } from './prometheus/exporters.ts';
import { measureHeartbeats } from './prometheus/heartbeats.ts';
import { compareQueries } from './prometheus/queries.ts';
import { soak } from './prometheus/soak.ts';
import { measureStart } from './prometheus/start.ts';

/**
 * Compares what Quorate and an installed Prometheus cost for the same work, and what they respond: `node bench/prometheus.ts [PART [ARGUMENTS]]`. CPU is
 * what the operating system accounts to each process. `soak` takes an hour, so it only runs when it is named.
 */
const PARTS: Readonly<Record<string, (...args: string[]) => Promise<boolean>>> = {
  exporters: compareExporters,
  soak,
  queries: compareQueries,
  start: measureStart,
  heartbeats: measureHeartbeats,
  requests: compareRequests,
  expressions: compareExpressions,
};

const [, , only, ...args] = process.argv;
const names = Object.keys(PARTS).filter((name) => (only === undefined ? name !== 'soak' : name === only));
let areMet = names.length > 0;
for (const name of names) {
  console.log(`\n## ${name}\n`);
  areMet = (await PARTS[name]?.(...args)) === true && areMet;
}
process.exitCode = areMet ? 0 : 1;
