// Lets this build and another watch the same real etcd, Redis, Patroni, PostgreSQL and checks, and lists the messages that only
// one of them sends. It fails if this build has a false page that the other hasn't, or lacks one of its true ones.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';

import { enterNamespace, isInNamespace } from '#bench/harness/namespace.ts';
import { eventually } from '#bench/harness/wait.ts';
import { ALERT_MS, gapsIn } from '#bench/real/conformance/outcome.ts';
import type { Period } from '#bench/real/conformance/outcome.ts';
import { say } from '#bench/real/conformance/scene.ts';
import { USUAL_SETTINGS } from '#lib/model/alerts/route-settings.ts';
import type { Ms } from '#lib/model/time.ts';

import { differencesOf } from './differences.ts';
import type { Sent } from './differences.ts';
import type { ReceiverName } from './instance.ts';
import { STEPS } from './steps.ts';
import type { Step } from './steps.ts';
import { SETUPS, startWorld } from './world.ts';
import type { Pair, World } from './world.ts';

/** A cluster that was in trouble is asked at the fast pace for this long. */
const CALM_MS: Ms = 15_000;
const RECOVERY_MS: Ms = 150_000;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { step: { type: 'string', multiple: true }, only: { type: 'string' } },
});
const checkout = path.resolve(positionals[0] ?? '');
const names = STEPS.map(({ name }) => name);
if (positionals.length !== 1 || !existsSync(path.join(checkout, 'dist')))
  throw new Error('Give the folder of another checkout, in which `npm ci && npm run build` has run.');
if (values.step?.some((name) => !names.includes(name))) throw new Error(`--step takes ${names.join(', ')}`);
const setups = SETUPS.filter((name) => name === (values.only ?? name));
if (setups.length === 0) throw new Error(`--only takes ${SETUPS.join(' or ')}`);
enterNamespace(true);
if (!isInNamespace()) throw new Error('This needs network namespaces.');

const troublesOf = async ({ title, ours, theirs }: Pair): Promise<string[]> => [
  ...(await ours.troubles()).map((each) => `This build, with ${title}: ${each}`),
  ...(await theirs.troubles()).map((each) => `The other, with ${title}: ${each}`),
];

/** @returns what still troubles an instance when the time is over */
const awaitCalm = async ({ pairs }: World): Promise<string[]> => {
  let [troubles, troubledAt] = [[] as string[], Date.now()];
  const isCalm = async (): Promise<boolean> => {
    troubles = (await Promise.all(pairs.map(troublesOf))).flat();
    if (troubles.length > 0) troubledAt = Date.now();
    return Date.now() - troubledAt > CALM_MS;
  };
  await eventually('all are calm', isCalm, RECOVERY_MS, 1000).catch(() => undefined);
  return [...new Set(troubles)];
};

/** From its third outage in ten minutes on, an alert stays firing, and would hide the next steps. A restart ends that count. */
const forgetOutages = async (world: World, step: Period): Promise<void> => {
  const sent = world.pairs.flatMap(({ ours }) => ours.sentIn(step, 'prompt'));
  if (!sent.some(({ severity }) => severity === 'critical')) return;
  await Promise.all(world.instances.map((each) => each.restart('SIGTERM')));
  await awaitCalm(world);
};

const lineOf = ({ name, severity, cluster, node, summary, afterSeconds, isResolved }: Sent): string =>
  `\`${[name, cluster, node].filter(Boolean).join(' ')}\`, ${severity}, after ${afterSeconds} s${isResolved ? '' : ', still firing'}: ${summary}`;

/** The first page about each cluster. It also shows a false page that both builds sent. */
const firstPages = (sent: readonly Sent[]): string =>
  [...Map.groupBy(sent, ({ severity, cluster }) => (severity === 'critical' ? cluster || 'Quorate' : ''))]
    .flatMap(([cluster, [first]]) =>
      cluster === '' ? [] : `${cluster} ${first?.name} ${first?.afterSeconds} s`,
    )
    .toSorted()
    .join(', ') || 'none';

/** A step that has been taken. */
interface Taken extends Period {
  readonly step: Step;
  /** For how long each cluster's own client couldn't write, which shows whether a page about writes was true. */
  readonly gaps: readonly (readonly [cluster: string, Ms])[];
}

const longestGaps = ({ clusters }: World, from: Ms): Taken['gaps'] =>
  clusters.map(({ operator: { system, writes } }) => {
    const gaps = gapsIn(writes.filter(({ to }) => to > from));
    return [system.id, Math.max(0, ...gaps.map((gap) => gap.to - gap.from))];
  });

/** Prints how a pair differed in a step. @returns the regressions */
const reportPair = (taken: Taken, pair: Pair, receiver: ReceiverName): readonly string[] => {
  const [ours, theirs] = [pair.ours.sentIn(taken, receiver), pair.theirs.sentIn(taken, receiver)];
  const { onlyOurs, onlyTheirs, regressions } = differencesOf(taken.step.kind, ours, theirs, {
    failed: taken.gaps.flatMap(([cluster, ms]) => (ms >= ALERT_MS ? cluster : [])),
    waits: receiver === 'form',
  });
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

/** Prints what a receiver has got in a step. @returns the regressions */
const report = ({ pairs }: World, taken: Taken, receiver: ReceiverName): string[] => {
  const { step, gaps } = taken;
  console.log(`\n### ${step.name} (${step.kind})\n`);
  if (gaps.length > 0)
    console.log(
      `- Longest gaps in writes: ${gaps.map(([id, ms]) => `${id} ${Math.round(ms / 1000)} s`).join(', ')}.`,
    );
  return pairs.flatMap((pair) =>
    reportPair(taken, pair, receiver).map((each) => `${step.name}, ${pair.title}, ${receiver}: ${each}`),
  );
};

const regressions: string[] = [];
{
  await using running = new AsyncDisposableStack();
  const world = await startWorld(checkout, setups, running);
  const atFirst = await awaitCalm(world);
  if (atFirst.length > 0) throw new Error(`The clusters don’t become healthy:\n${atFirst.join('\n')}`);
  console.log('## A receiver that gets each alert at once');
  const all: Taken[] = [];
  for (const step of STEPS.filter(({ name }) => values.step?.includes(name) ?? true)) {
    say(step.name);
    const from = Date.now();
    const repair = await step.action(world);
    await pause(1000 * step.seconds);
    await repair?.();
    const troubles = await awaitCalm(world);
    // The clients share Quorate's path.
    const taken = { step, from, to: Date.now(), gaps: step.kind === 'path' ? [] : longestGaps(world, from) };
    all.push(taken);
    regressions.push(...report(world, taken, 'prompt'));
    if (troubles.length > 0) console.log(`- Not calm again: ${troubles.join(' ')}`);
    await forgetOutages(world, taken);
  }
  say('waiting for the last messages');
  await pause(USUAL_SETTINGS.groupIntervalMs);
  console.log('\n## A receiver with the defaults of the form');
  regressions.push(...all.flatMap((taken) => report(world, taken, 'form')));
}
console.log(`\n## Regressions\n\n${regressions.map((each) => `- ${each}`).join('\n') || 'None.'}`);
process.exit(regressions.length === 0 ? 0 : 1); // some clients keep trying to connect
