// Lets this build and another watch the same real etcd, Redis, Patroni and checks, and lists the messages that only one of
// them sends. It fails if this build has a false page that the other hasn't, or lacks one of its true ones.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';

import { enterNamespace, isInNamespace } from '#bench/harness/namespace.ts';
import { eventually } from '#bench/harness/wait.ts';
import { gapsIn } from '#bench/real/conformance/outcome.ts';
import { say } from '#bench/real/conformance/scene.ts';
import type { Ms } from '#lib/model/time.ts';

import { differencesOf } from './differences.ts';
import type { Sent } from './differences.ts';
import { STEPS } from './steps.ts';
import type { Step } from './steps.ts';
import { startWorld } from './world.ts';
import type { Pair, World } from './world.ts';

/** A cluster that was in trouble is asked at the fast pace for this long. */
const CALM_MS: Ms = 15_000;
const RECOVERY_MS: Ms = 150_000;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { step: { type: 'string', multiple: true } },
});
const checkout = path.resolve(positionals[0] ?? '');
const names = STEPS.map(({ name }) => name);
if (positionals.length !== 1 || !existsSync(path.join(checkout, 'dist')))
  throw new Error('Give the folder of another checkout, in which `npm ci && npm run build` has run.');
if (values.step?.some((name) => !names.includes(name))) throw new Error(`--step takes ${names.join(', ')}`);
enterNamespace(true);
if (!isInNamespace()) throw new Error('This needs network namespaces.');

/** @returns what still troubles an instance when the time is over */
const awaitCalm = async ({ instances }: World): Promise<string[]> => {
  let [troubles, troubledAt] = [[] as string[], Date.now()];
  const isCalm = async (): Promise<boolean> => {
    troubles = (await Promise.all(instances.map((each) => each.troubles()))).flat();
    if (troubles.length > 0) troubledAt = Date.now();
    return Date.now() - troubledAt > CALM_MS;
  };
  await eventually('all are calm', isCalm, RECOVERY_MS, 1000).catch(() => undefined);
  return [...new Set(troubles)];
};

const lineOf = ({ name, severity, cluster, node, summary, afterSeconds, isResolved }: Sent): string =>
  `\`${[name, cluster, node].filter(Boolean).join(' ')}\`, ${severity}, after ${afterSeconds} s${isResolved ? '' : ', still firing'}: ${summary}`;

/** The time to the first page about each cluster. */
const firstPages = (sent: readonly Sent[]): string =>
  [...Map.groupBy(sent, ({ severity, cluster }) => (severity === 'critical' ? cluster || 'Quorate' : ''))]
    .flatMap(([cluster, [first]]) => (cluster === '' ? [] : `${cluster} ${first?.afterSeconds} s`))
    .toSorted()
    .join(', ') || 'none';

/** For how long each cluster's own client couldn't write, which shows whether a page about writes was true. */
const longestGaps = ({ clusters }: World, from: Ms): string =>
  clusters
    .map(({ operator: { system, writes } }) => {
      const gaps = gapsIn(writes.filter(({ to }) => to > from));
      return `${system.id} ${Math.round(Math.max(0, ...gaps.map((gap) => gap.to - gap.from)) / 1000)} s`;
    })
    .join(', ');

/** Prints how a pair differed in a step. @returns the regressions */
const report = ({ kind }: Step, pair: Pair, from: Ms): readonly string[] => {
  const [ours, theirs] = [pair.ours.sentSince(from), pair.theirs.sentSince(from)];
  const { onlyOurs, onlyTheirs, regressions } = differencesOf(kind, ours, theirs);
  console.log(`- With ${pair.title}, both sent ${ours.length - onlyOurs.length} alerts.`);
  for (const line of [
    ...(ours.length + theirs.length > 0
      ? [`Pages of this build: ${firstPages(ours)}. Of the other: ${firstPages(theirs)}.`]
      : []),
    ...onlyOurs.map((each) => `Only this build: ${lineOf(each)}`),
    ...onlyTheirs.map((each) => `Only the other: ${lineOf(each)}`),
    ...regressions.map((each) => `**${each}**`),
  ])
    console.log(`  - ${line}`);
  return regressions;
};

const regressions: string[] = [];
{
  await using running = new AsyncDisposableStack();
  const world = await startWorld(checkout, running);
  const atFirst = await awaitCalm(world);
  if (atFirst.length > 0) throw new Error(`The clusters don’t become healthy: ${atFirst.join(' ')}`);
  for (const step of STEPS.filter(({ name }) => values.step?.includes(name) ?? true)) {
    say(step.name);
    const from = Date.now();
    const repair = await step.action(world);
    await pause(1000 * step.seconds);
    await repair?.();
    const troubles = await awaitCalm(world);
    console.log(`\n## ${step.name} (${step.kind})\n`);
    // The clients share Quorate's path.
    if (step.kind !== 'path') console.log(`- Longest gaps in writes: ${longestGaps(world, from)}.`);
    for (const pair of world.pairs)
      regressions.push(...report(step, pair, from).map((each) => `${step.name}, ${pair.title}: ${each}`));
    if (troubles.length > 0) console.log(`- Not calm again: ${troubles.join(' ')}`);
  }
}
console.log(`\n## Regressions\n\n${regressions.map((each) => `- ${each}`).join('\n') || 'None.'}`);
process.exit(regressions.length === 0 ? 0 : 1); // some clients keep trying to connect
