import { isDeepStrictEqual, parseArgs } from 'node:util';

import { missingFor, startCluster, versionOf } from '#bench/harness/cluster/cluster.ts';
import { startQuorate } from '#bench/harness/cluster/quorate.ts';
import { enterNamespace } from '#bench/harness/namespace.ts';

import { failOver } from './fail-over.ts';
import type { LeaderFault } from './fail-over.ts';
import { etcdWith } from '../systems/plain/etcd.ts';
import { system as zookeeper } from '../systems/plain/zookeeper.ts';

/**
 * Deposes the leaders of real clusters, and compares the elections that Quorate records with those in the members' logs:
 * `node bench/real/elections/main.ts [etcd-1s|etcd-5s|zookeeper] [--failovers 30] [--built]`.
 */
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { failovers: { type: 'string', default: '30' }, built: { type: 'boolean', default: false } },
});
const SYSTEMS = new Map(Object.entries({ 'etcd-1s': etcdWith(1000), 'etcd-5s': etcdWith(5000), zookeeper }));
const TURNS: readonly LeaderFault[] = ['kill', 'kill', 'freeze', 'kill', 'kill', 'isolate'];
const AWAY_MS = 4000;
/** A second, less the time by which we may learn of an election late. */
const MAX_SHOWN_MS = 800;

enterNamespace(true);

const faults = Array.from({ length: Number(values.failovers) }, (_, i) => TURNS[i % TURNS.length] ?? 'kill');
for (const name of positionals.length === 0 ? SYSTEMS.keys() : positionals) {
  const system = SYSTEMS.get(name);
  if (system === undefined) throw new Error(`${name} isn’t one of ${[...SYSTEMS.keys()].join(', ')}`);
  if (missingFor(system).length > 0) throw new Error(`${name} needs ${missingFor(system).join(', ')}`);
  await using running = new AsyncDisposableStack();
  const cluster = running.adopt(await startCluster(system), (each) => each.stop());
  const product = await startQuorate([cluster], values.built);
  running.defer(async () => void (await product.stop()));
  const { logged, recorded, lost, shownAfterMs, timeline } = await failOver(
    cluster,
    product,
    faults,
    AWAY_MS,
  );
  console.error(timeline.join('\n'));
  const areEqual = isDeepStrictEqual(logged, recorded);
  console.log(
    `${name} ${versionOf(system)}: ${faults.length} failovers, ${logged.length} elections in its log, ${recorded.length} recorded with ${lost.length} losses: ${areEqual ? 'equal' : 'DIFFERENT'}`,
  );
  console.log(`  killed leaders' successors were shown after ${shownAfterMs.join(', ')} ms`);
  if (shownAfterMs.some((ms) => ms > MAX_SHOWN_MS)) process.exitCode = 1;
  if (!areEqual) {
    console.log(`  its log:  ${logged.join(', ')}\n  recorded: ${recorded.join(', ')}`);
    process.exitCode = 1;
  }
}
