import { compareExpressions, compareRequests } from './prometheus/compatibility.ts';
import { compareDisk } from './prometheus/disk.ts';
import { measureHeartbeats } from './prometheus/heartbeats.ts';
import { measureIdle } from './prometheus/idle.ts';
import { compareQueries } from './prometheus/queries.ts';
import { compareRemoteWrite } from './prometheus/remote-write.ts';
import { compareScraping } from './prometheus/scraping.ts';
import { measureStart } from './prometheus/start.ts';

/**
 * Compares what Quorate and an installed Prometheus cost for the same work, and what they respond: `node bench/prometheus.ts [PART]`. CPU is
 * what the operating system accounts to each process.
 */
const PARTS: Readonly<Record<string, () => Promise<boolean>>> = {
  scraping: compareScraping,
  queries: compareQueries,
  disk: compareDisk,
  'remote-write': compareRemoteWrite,
  start: measureStart,
  idle: measureIdle,
  heartbeats: measureHeartbeats,
  requests: compareRequests,
  expressions: compareExpressions,
};

const [, , only] = process.argv;
const names = Object.keys(PARTS).filter((name) => only === undefined || name === only);
let areMet = names.length > 0;
for (const name of names) {
  console.log(`\n## ${name}\n`);
  areMet = (await PARTS[name]?.()) === true && areMet;
}
process.exitCode = areMet ? 0 : 1;
