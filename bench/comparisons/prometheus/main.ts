import { compareExpressions, compareRequests } from './compatibility.ts';
import { compareExporters } from './exporters.ts';
import { measureHeartbeats } from './heartbeats.ts';
import { compareQueries } from './queries.ts';
import { soak } from './soak.ts';
import { measureStart } from './start.ts';

/**
 * Compares what Quorate and an installed Prometheus cost for the same work, and what they respond: `npm run prove -- prometheus [PART [ARGUMENTS]]`. CPU is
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
