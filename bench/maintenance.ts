// Restarts three hosts with real etcd, ZooKeeper and Kafka by `quorate maintenance run`, while clients write.
import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';

import { IncidentsSchema } from '#lib/incidents/api/schema.ts';
import type { Ms } from '#lib/model/time.ts';

import { enterNamespace } from './harness/namespace.ts';
import { awaitWhole, restartAll, restartWithDeadMember } from './maintenance/scenes.ts';
import { Site } from './maintenance/site.ts';
import { allSystems } from './maintenance/systems.ts';
import { versionOf } from './real/cluster.ts';

const DOWN_MS: Ms = 1000 * Number(process.argv[2] ?? 20);
/** An election, and the timeout of the write that it interrupts. */
const LONGEST_GAP_MS: Ms = 15_000;

enterNamespace(true);
const site = await Site.create(allSystems);
const problems: string[] = [];

const reportWrites = (from: Ms): void => {
  for (const { id } of site.systems) {
    const writes = site.writes.filter((write) => write.system === id && write.to >= from);
    const accepted = writes.flatMap(({ isAccepted, to }) => (isAccepted ? to : []));
    const gapMs = Math.max(...[...accepted, Date.now()].map((at, i) => at - (accepted[i - 1] ?? from)));
    console.log(
      `${id}: ${accepted.length} of ${writes.length} writes accepted, at most ${(gapMs / 1000).toFixed(1)} s apart`,
    );
    if (gapMs > LONGEST_GAP_MS) problems.push(`${id} accepted no writes for too long`);
  }
};

/** @param expected the pages that are right; null: none, and no incident */
const play = async (
  title: string,
  expected: RegExp | null,
  scene: () => Promise<string[]>,
): Promise<void> => {
  const before = site.paged.length;
  await awaitWhole(site);
  const from = Date.now();
  console.log(`\n== ${title}\n`);
  console.log((await scene()).join('\n'));
  console.log(`All hosts were restarted in ${Math.round((Date.now() - from) / 1000)} s.`);
  await pause(DOWN_MS); // for late alerts
  reportWrites(from);
  const paged = site.paged.slice(before);
  const { incidents } = IncidentsSchema.parse(await site.get('/api/incidents'));
  console.log(`Paged: ${paged.join(', ') || 'nobody'}. Incidents: ${incidents.length}.`);
  problems.push(...paged.filter((each) => expected?.test(each) !== true).map((each) => `paged ${each}`));
  if (incidents.length > (expected === null ? 0 : 1)) problems.push('a maintenance opened an incident');
};

try {
  assert.ok(site.missing.length === 0, `it needs ${site.missing.join(', ')}`);
  console.log(site.systems.map((system) => `${system.id} ${versionOf(system)}`).join(', '));
  await site.begin();
  await play('Three scripts at once, and a kill -9 of Quorate', null, () => restartAll(site, DOWN_MS));
  for (const system of site.systems.slice(0, 1))
    await play('A member of etcd was killed before', /^(?:NodeDown e1|QuorumAtRisk etcd)$/, () =>
      restartWithDeadMember(site, system, DOWN_MS),
    );
} finally {
  await site.end();
}
for (const problem of problems) console.log(`Wrong: ${problem}`);
process.exit(problems.length === 0 ? 0 : 1);
