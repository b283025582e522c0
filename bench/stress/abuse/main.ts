import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Worker } from 'node:worker_threads';

import { enterNamespace, isInNamespace, ownEveryAddress } from '#bench/harness/namespace.ts';
import { startProduct } from '#bench/harness/product.ts';
import { Random } from '#bench/harness/random.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { TargetsDto } from '#lib/metrics/api/schema.ts';
import type { HeartbeatTargetsDto } from '#lib/status/schema.ts';

import { disguises } from './addresses.ts';
import { cleanUp } from './clean-up.ts';
import { configurationOf, SILENT_NODE } from './configuration.ts';
import { DOORS, startDecoy, tryDoors } from './doors.ts';
import { floodInRounds, note } from './flood.ts';
import type { Faults } from './flood.ts';
import {
  brokenThreads,
  memoryAfterRest,
  memoryOf,
  nodesThatLeftUp,
  scrapesOf,
  wasHeard,
  watchMemory,
} from './measure.ts';
import { createGenerator, OpenApiSchema } from './requests.ts';
import { countReachable, setTrap } from './trap.ts';

/**
 * Sends hostile requests, tries blocked addresses and runs misbehaving targets next to good ones. Nothing from
 * outside may stop Quorate, forge a heartbeat or read a secret.
 */
const REQUESTS = Number(process.argv[2] ?? 5000);
const SEED = Number(process.argv[3] ?? 1);
const WARM_UP_SHARE = 0.05;
const GOOD = 50;
const INTERVAL_SECONDS = 2;
const MAX_MS = 40 * 60_000;
const MAX_MEMORY_MB = 2048;
const MEMORY_SHARE = 1.2;
const REST_MS = 120_000;
const CLEAN_UP_MS = 300_000;
const LONG_REQUESTS = 5000;
const ROUND = 5000;
const STOP_MS = 5000;
const PROGRESS_EVERY = 1000;

/** Shows progress to the person waiting. Written to stderr to keep it out of the report. */
const progress = (text: string): void => console.error(`${new Date().toISOString().slice(11, 19)} ${text}`);

enterNamespace();
if (!isInNamespace())
  throw new Error('This test tries blocked addresses, so it needs permission to create a network namespace.');
const folder = mkdtempSync(path.join(tmpdir(), 'quorate-abuse-'));
ownEveryAddress(folder);

const reachable = await countReachable();
const trap = await setTrap([...DOORS, 'redirect', 'request']);
const decoy = await startDecoy(trap);
const startThread = async <T>(file: string, workerData: unknown): Promise<readonly [Worker, T]> => {
  const worker = new Worker(new URL(file, import.meta.url), { workerData });
  const [ready] = await once(worker, 'message');
  return [worker, ready as T]; // the message that the file posts first
};
const [goodTargets, goodPorts] = await startThread<number[]>('./good-targets-thread.ts', GOOD);
const [badTarget, bad] = await startThread<{ port: number; paths: string[] }>(
  './misbehaving-target-thread.ts',
  `http://169.254.169.254:${trap.portOf('redirect')}/`,
);

const secret = `secret-${randomUUID()}`;
const tokenFile = path.join(folder, 'token');
writeFileSync(tokenFile, secret);
const product = await startProduct({
  demo: true,
  config: configurationOf({
    goodPorts,
    badPort: bad.port,
    badPaths: bad.paths,
    intervalSeconds: INTERVAL_SECONDS,
    secret,
    tokenFile,
  }),
});
for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => {
    product.process.kill('SIGKILL');
    process.exit(1);
  });
const faults: Faults = new Map();
try {
  const pid = product.process.pid ?? 0;
  const port = Number(new URL(product.url).port);
  await product.get('/api/demo'); // fails when the sample cluster did not start
  progress('waiting for the good targets');
  const goodNodes = await eventually('every good node is up and scraped', async () => {
    const heartbeats = (await product.get<HeartbeatTargetsDto>('/api/heartbeat-targets')).targets;
    const scrapes = (await product.get<TargetsDto>('/api/v1/targets')).data.activeTargets;
    const up = heartbeats.filter(({ job, state }) => job === 'good' && state === 'up');
    const scraped = scrapes.filter(({ labels, health }) => labels.job === 'good' && health === 'up');
    return up.length === GOOD && scraped.length === GOOD && new Set(up.map(({ node }) => node));
  });

  const ids = [...goodNodes].slice(0, 5).concat('kv-1', 'kv', SILENT_NODE);
  const next = createGenerator({
    document: OpenApiSchema.parse(await product.get('/api/openapi.json')),
    random: new Random(SEED),
    host: `127.0.0.1:${port}`,
    openPort: decoy.port,
    trapPort: trap.portOf('request'),
    ids,
  });
  let answers = 0;
  const learn = ({ status, text }: { status: number | null; text: string }): void => {
    answers += 1;
    if (answers % PROGRESS_EVERY === 0) progress(`${answers} answers, ${memoryOf(pid)} MB`);
    const id = status === 201 ? /"id":"([^"]+)"/.exec(text)?.[1] : undefined;
    if (id !== undefined) ids.push(id);
  };
  const signal = AbortSignal.timeout(MAX_MS);
  const deleteAll = () => eventually('everything is deleted', () => cleanUp(product), CLEAN_UP_MS);
  const send = (count: number) =>
    floodInRounds({ port, count, signal, secret, next, faults, learn }, ROUND, deleteAll);

  // Caches and compiled code from the first requests aren't leaks, so warm up before measuring.
  progress('warming up');
  const warmUp = await send(REQUESTS * WARM_UP_SHARE);
  const before = memoryOf(pid);
  const since = new Date();
  const stopWatching = watchMemory(pid);

  progress('trying blocked addresses');
  await tryDoors(product, decoy.port, trap);
  progress('sending hostile requests');
  const sent = await send(REQUESTS - warmUp.sent);
  await eventually('every door was used', () => decoy.unopened().length === 0).catch(() => undefined);

  progress('counting');
  const span = (Date.now() - since.getTime()) / 1000;
  const scrapes = await scrapesOf(product, 'good', span, INTERVAL_SECONDS);
  for (const line of scrapes.lost) note(faults, 'a scrape of a good target was lost', line);
  if (scrapes.targets !== GOOD)
    note(faults, 'a scrape of a good target was lost', `${scrapes.targets} of ${GOOD} targets are there`);
  for (const line of await nodesThatLeftUp(product, goodNodes, since.toISOString()))
    note(faults, 'a good node left up', line);
  if (await wasHeard(product, SILENT_NODE)) note(faults, 'a heartbeat was forged', SILENT_NODE);
  for (const line of await brokenThreads(product)) note(faults, 'a thread died', line);
  progress('resting');
  const peak = stopWatching();
  // A few hundred requests after startup are too few to show a leak.
  const isLong = REQUESTS >= LONG_REQUESTS;
  const after = await memoryAfterRest(pid, before * MEMORY_SHARE, isLong ? REST_MS : 0);
  if (peak > MAX_MEMORY_MB) note(faults, 'memory is not bounded', `${peak} MB`);
  if (isLong && after > before * MEMORY_SHARE)
    note(faults, 'memory did not come back', `${before} MB before, ${after} MB after a rest`);
  for (const [line] of trap.caught) note(faults, 'a blocked address was contacted', line);
  for (const door of decoy.unopened()) note(faults, 'an allowed address was not contacted', door);
  if (sent.sent + warmUp.sent < REQUESTS) note(faults, 'there was no time for every request', `${sent.sent}`);

  const stopping = performance.now();
  const code = await product.stop();
  const stoppedMs = Math.round(performance.now() - stopping);
  if (stoppedMs > STOP_MS || code !== 0)
    note(faults, 'SIGTERM did not end it', `code ${code} after ${stoppedMs} ms`);

  console.log(
    `seed ${SEED}: ${sent.sent + warmUp.sent} requests, ${Math.round(sent.sent / sent.seconds)} a second, the slowest answered after ${Math.round(sent.slowestMs)} ms; the slowest rule preview, which may take 30 s, after ${Math.round(sent.slowestPreviewMs)} ms`,
  );
  console.log(
    `answers: ${Object.entries(sent.statuses)
      .map(([status, count]) => `${count} × ${status}`)
      .join(', ')}`,
  );
  console.log(
    `${disguises.length} disguises of blocked addresses, ${reachable} of them reachable without a guard: ${[...trap.caught.values()].reduce((a, b) => a + b, 0)} connections`,
  );
  console.log(
    `${bad.paths.length} kinds of misbehaving targets beside ${GOOD} good ones: ${scrapes.samples} scrapes in ${Math.round(span)} s, ${scrapes.lost.length} targets with gaps, ${scrapes.late} scrapes over ${INTERVAL_SECONDS / 2} s late`,
  );
  console.log(
    `memory: ${before} MB before, ${peak} MB at most, ${after} MB after a rest; SIGTERM took ${stoppedMs} ms`,
  );
} catch (cause) {
  note(faults, 'the proof could not go on', cause instanceof Error ? cause.message : String(cause));
  console.error(cause, product.output().slice(-5000));
} finally {
  await product.stop();
  await Promise.all([goodTargets.terminate(), badTarget.terminate()]);
  trap.close();
  decoy.close();
  rmSync(folder, { recursive: true, force: true });
}
for (const [fault, lines] of faults) {
  console.log(`\nFAULT: ${fault}`);
  const worst = [...lines].toSorted(([, a], [, b]) => b - a);
  for (const [line, count] of worst.slice(0, 40)) console.log(`  ${count} × ${line}`);
  if (worst.length > 40) console.log(`  and ${worst.length - 40} more`);
}
console.log(faults.size === 0 ? '\nno fault was found' : `\n${faults.size} kinds of faults`);
process.exitCode = faults.size === 0 ? 0 : 1;
