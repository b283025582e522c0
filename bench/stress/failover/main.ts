import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';

import { enterNamespace, isInNamespace } from '#bench/harness/namespace.ts';
import { Random } from '#bench/harness/random.ts';
import { eventually } from '#bench/harness/wait.ts';

import { FAULTS } from './faults.ts';
import type { Fault } from './faults.ts';
import { PARTIAL_FAULTS } from './partial-faults.ts';
import { ip, PATIENCE_MS, startWorld } from './world.ts';
import type { World } from './world.ts';

/**
 * Breaks pairs of replicas, and judges what their receiver gets. As root:
 * `npm run prove -- failover [FAULTS] [WORLDS] [SEED] [--only NAME]...`. With `--only`, each such fault comes once by default.
 */
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { only: { type: 'string', multiple: true } },
});
const all = [...FAULTS, ...PARTIAL_FAULTS];
const chosen = values.only?.map((name) => {
  const fault = all.find((each) => each.name === name);
  if (fault === undefined)
    throw new Error(`no fault is called "${name}"; choose from: ${all.map((each) => each.name).join(', ')}`);
  return fault;
});
const [count = chosen?.length ?? 100, worlds = chosen === undefined ? 4 : 1, seed = 1] =
  positionals.map(Number);
const FAULT_MS = 10_000;
const TAKEOVER_MS = 10_000;
/** From the takeover on; `group_wait` is 0. */
const PAGE_MS = 3000;
/** For each replica, by docs/postgresql.md. */
const MAX_SESSIONS = 16;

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
const arrives = async ({ arrival }: World, subject: string, status: string): Promise<boolean> =>
  (await arrival(subject, status)) !== null;

/** The most sessions that one replica has on the server, until the signal aborts. */
const peakSessions = async ({ query }: World, signal: AbortSignal): Promise<number> => {
  const sessions = `select count(*) from pg_stat_activity where usename = 'quorate' group by client_addr`;
  let peak = 0;
  while (!signal.aborted) {
    const rows = await query(sessions).catch(() => []); // the fault may have stopped the server
    peak = Math.max(peak, ...rows.map((row) => Number(row.count)));
    await pause(500);
  }
  return peak;
};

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
const pages: number[] = [];
const totals: Record<string, Record<string, number>> = {};

const strike = async (world: World, fault: Fault, part: string): Promise<void> => {
  const { leader, standby } = await world.settled();
  const from = world.arrivals.length;
  const ended = new AbortController();
  const sessions = peakSessions(world, ended.signal);
  world.broken.set(part, fault.mustPageMeanwhile !== true);
  const heal = await fault.cause(world, leader, { standby, part, paged: (ms) => pages.push(ms) });
  const start = Date.now();
  world.broken.set(part, true);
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
  const [timely] = await Promise.all([
    world.arrival(part, 'firing'),
    fault.needsTakeover && takeover(),
    pause(fault.lastsMs ?? FAULT_MS),
  ]);
  await heal();
  await world.settled();
  const hasFired = await arrives(world, part, 'firing');
  let lost = Number(hasFired && timely === null && fault.mustPageMeanwhile === true);
  for (const each of world.broken.keys().filter((name) => new RegExp(`^${part}(?!\\d)`).test(name))) {
    lost += Number(!(await arrives(world, each, 'firing')));
    world.broken.set(each, false);
    lost += Number(!(await arrives(world, each, 'resolved')));
  }
  await pause(1500); // for repeats
  ended.abort();
  const peaks = { sessions: await sessions, slowestPageMs: Math.max(0, (timely?.at ?? Infinity) - start) };
  const writes = await world.query('delete from public.writes returning stale');
  const counts = {
    faults: 1,
    lost,
    onlyAfterwards: Number(hasFired && timely === null),
    ...judge(world, from),
    writes: writes.length,
    stale: writes.filter(({ stale }) => stale).length,
  };
  console.error(`${part}, ${fault.name}, ${leader.name}: ${JSON.stringify({ ...counts, ...peaks })}`);
  writeFileSync(
    path.join(folder, `${part}.jsonl`),
    world.arrivals
      .slice(from)
      .map((each) => `${JSON.stringify(each)}\n`)
      .join(''),
  );
  const row = (totals[fault.name] ??= {});
  for (const [name, value] of Object.entries(counts)) row[name] = (row[name] ?? 0) + value;
  for (const [name, value] of Object.entries(peaks)) row[name] = Math.max(row[name] ?? 0, value);
};

const random = new Random(seed);
const plan = Array.from({ length: count }, () => random.shuffled(chosen ?? all))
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
if (pages.length > 0)
  console.log(`Targets that died with the leader were paged ${pages.join(', ')} ms after the takeover`);
const isWrong = Object.values(totals).some(
  (row) =>
    row.lost ||
    row.falseResolved ||
    row.falseDown ||
    row.stale ||
    row.unlabelledDuplicates ||
    (row.sessions ?? 0) > MAX_SESSIONS,
);
process.exit(Number(isWrong || pages.some((ms) => ms > PAGE_MS) || quantile(0.99) > TAKEOVER_MS));
