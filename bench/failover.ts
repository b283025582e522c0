import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { enterNamespace, isInNamespace } from './harness/namespace.ts';
import { eventually } from './harness/wait.ts';
import { FAULTS } from './failover/faults.ts';
import type { Fault } from './failover/faults.ts';
import { ip, startWorld } from './failover/world.ts';
import type { World } from './failover/world.ts';
import { Random } from './random.ts';

/** Breaks pairs of replicas, and judges what their receiver gets. As root: `node bench/failover.ts [FAULTS] [WORLDS] [SEED]`. */
const [count = 100, worlds = 4, seed = 1] = process.argv.slice(2).map(Number);
const FAULT_MS = 10_000;
const PATIENCE_MS = 20_000;
const TAKEOVER_MS = 10_000;

enterNamespace(true);
if (!isInNamespace()) throw new Error('this needs the right to create network namespaces');
ip('link set lo up');
const folder = mkdtempSync(path.join(tmpdir(), 'quorate-failover-'));
console.error(`The replicas’ output is in ${folder}.`);

const happens = (check: () => unknown): Promise<boolean> =>
  eventually('it', check, PATIENCE_MS).then(
    () => true,
    () => false,
  );
const arrives = ({ arrivals }: World, subject: string, status: string): Promise<boolean> =>
  happens(() => arrivals.some((each) => each.subject === subject && each.status === status));

/** Judges the messages from an index on. */
const judge = ({ arrivals }: World, from: number) => {
  const news = arrivals.slice(from);
  const repeats = news.flatMap((arrival, i) => {
    const earlier = arrivals.slice(0, from + i).findLast(({ subject }) => subject === arrival.subject);
    const isOurs = /^(?:part|Rising)/.test(arrival.subject);
    return isOurs && earlier?.status === arrival.status ? [earlier.isLabelled || arrival.isLabelled] : [];
  });
  return {
    falseResolved: news.filter(({ status, isBroken }) => status === 'resolved' && isBroken).length,
    falseDown: news.filter(({ status, subject }) => status === 'firing' && subject === 'NodeDown').length,
    labelledDuplicates: repeats.filter(Boolean).length,
    unlabelledDuplicates: repeats.filter((isLabelled) => !isLabelled).length,
  };
};

/** From the fault until the standby has the lease, has stored something and is ready. */
const takeovers: number[] = [];
const totals: Record<string, Record<string, number>> = {};

const strike = async (world: World, fault: Fault, part: string): Promise<void> => {
  const { leader, standby } = await world.settled();
  const [from, start] = [world.arrivals.length, Date.now()];
  world.broken.set(part, true);
  const heal = await fault.cause(world, leader);
  const takeover = async (): Promise<void> => {
    const stored = `select 1 from quorate.lease, quorate.event where name = '${standby.name}' and monitor = name and at > ${start} limit 1`;
    const isDone = await happens(
      async () =>
        (await pause(200, true)) &&
        (await world.query(stored)).length > 0 &&
        (await standby.ask('/-/ready')).ok,
    );
    takeovers.push(isDone ? Date.now() - start : Infinity);
  };
  const [isTimely] = await Promise.all([
    arrives(world, part, 'firing'),
    fault.needsTakeover && takeover(),
    pause(FAULT_MS),
  ]);
  await heal();
  await world.settled();
  const hasFired = await arrives(world, part, 'firing');
  world.broken.set(part, false);
  const hasResolved = await arrives(world, part, 'resolved');
  await pause(1500); // for repeats
  const writes = await world.query('delete from public.writes returning stale');
  const counts = {
    faults: 1,
    lost: Number(!hasFired) + Number(!hasResolved),
    onlyAfterwards: Number(hasFired && !isTimely),
    ...judge(world, from),
    writes: writes.length,
    stale: writes.filter(({ stale }) => stale).length,
  };
  console.error(`${part}, ${fault.name}, ${leader.name}: ${JSON.stringify(counts)}`);
  const row = (totals[fault.name] ??= {});
  for (const [name, value] of Object.entries(counts)) row[name] = (row[name] ?? 0) + value;
};

const random = new Random(seed);
const plan = Array.from({ length: count }, () => random.shuffled(FAULTS))
  .flat()
  .slice(0, count);
await Promise.all(
  Array.from({ length: worlds }, async (_, place) => {
    const world = await startWorld(place + 1, folder);
    if (!(await arrives(world, 'Rising', 'firing'))) throw new Error('the long-range rule never fired');
    await pause(1000);
    for (const [i, fault] of plan.entries()) if (i % worlds === place) await strike(world, fault, `part${i}`);
  }),
);
const quantile = (share: number): number =>
  takeovers.toSorted((a, b) => a - b)[Math.ceil(share * takeovers.length) - 1] ?? 0;
console.table(totals);
console.log(`${takeovers.length} takeovers: p50 ${quantile(0.5)} ms, p99 ${quantile(0.99)} ms`);
const isWrong = Object.values(totals).some(
  (row) => row.lost || row.falseResolved || row.falseDown || row.stale || row.unlabelledDuplicates,
);
process.exit(Number(isWrong || quantile(0.99) > TAKEOVER_MS));
