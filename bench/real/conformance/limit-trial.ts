import { eventually } from '#bench/harness/wait.ts';
import type { Ms } from '#lib/model/time.ts';
import type { RisksDto } from '#lib/risks/api/schema.ts';

import { approach, BALLAST, FILL_MS, startExporter, useFirstShare } from './approach.ts';
import { withLimit } from './limit-outcome.ts';
import { isHealthy, outcomeOf } from './outcome.ts';
import type { Finding } from './outcome.ts';
import { becomesHealthy, say } from './scene.ts';
import type { Cluster, Scene, Watcher } from './scene.ts';
import { timelineOf } from './timeline.ts';
import { HEALTHY_MS, hold, victimsOf } from './trial.ts';
import type { Trial } from './trial.ts';

export const LIMIT_FAULT = {
  name: 'limit-approaches',
  meaning:
    'Within four minutes, the last 40 % of a limit are used: the quota of etcd, the memory of Redis, and otherwise a disk. A warning or a page must come before the first failed write. After the failure, the cause must name the limit, and the next step must be no restart.',
} as const;

/** Some systems work for a while in files that they have allocated before. */
const LONGEST_MS: Ms = FILL_MS + 90_000;
/** A write that fails this early has timed out on a busy machine. No system keeps a fifth of its limit free. */
const EARLIEST_MS: Ms = FILL_MS / 2;
const LOOK_MS: Ms = 2000;

/**
 * Approaches the limit of a system until a write or a member fails. The cluster is of no use afterwards.
 * @throws Error if that can't be staged
 */
export const runLimitTrial = async (cluster: Cluster): Promise<Trial> => {
  const { operator } = cluster;
  const { system, writes, members } = operator;
  const { limit = BALLAST } = system;
  await operator.awaitWrites();
  await limit.prepare?.(members, async () => {
    await Promise.all(members.map((member) => operator.shutDown(member)));
    await operator.restart(members);
  });
  await operator.awaitWrites();
  const victims = victimsOf({ on: limit.on ?? 'all' }, await operator.leaderFirst());
  await useFirstShare(limit, victims);
  const scrapeConfigs = limit.isReported === true ? [] : members.map((each) => startExporter(each, operator));

  const watchers: Watcher[] = [];
  const scene: Scene = { ...cluster, watchers, stops: [] };
  const began = Date.now();
  let stop: (() => Promise<unknown>) | undefined;
  try {
    for (const name of ['with', 'without'] as const)
      watchers.push(await cluster.watch(name, { keys: limit.keys, scrapeConfigs }));
    if (!(await becomesHealthy(scene, HEALTHY_MS)))
      throw new Error(`it isn’t healthy at first:\n${timelineOf(began, [], writes, watchers)}`);
    say(
      `${system.id} ${LIMIT_FAULT.name}: ${limit.resource} of ${victims.map(({ name }) => name).join(', ')}`,
    );

    const from = Date.now();
    stop = approach(limit, victims);
    const explanations = { with: new Set<string>(), without: new Set<string>() };
    const marks: { at: Ms; text: string }[] = [];
    const look = async ({ name, product }: Watcher): Promise<void> => {
      const risks = (await product.get<RisksDto>('/api/risks')).risks.filter(({ kind }) => kind === 'limit');
      for (const { why } of risks) if (why !== null) explanations[name].add(why.code);
      const text = risks.map(({ title, why }) => `${title.text} ${why?.text ?? ''}`).join(' ');
      if (name === 'with') marks.push({ at: Date.now(), text: `risks: ${text}` });
    };
    const firstFailure = (): Ms | undefined =>
      writes.find((write) => !write.isAccepted && write.from > from + EARLIEST_MS)?.from;
    // The others may make up for a member that fails.
    const firstTrouble = (): Ms | undefined =>
      watchers[0]?.verdicts.find((verdict) => verdict.at > from + FILL_MS && !isHealthy(verdict))?.at;
    const hasFailed = async (): Promise<Ms | undefined> => {
      await Promise.all(watchers.map(look));
      return firstFailure() ?? (victims.length < members.length ? firstTrouble() : undefined);
    };
    const failedAt = await eventually('a write or a member fails', hasFailed, LONGEST_MS, LOOK_MS).catch(
      () => null,
    );
    const lateMs = limit.resource === 'disk' ? (system.fullDiskLateMs ?? 0) : 0;
    if (failedAt !== null) await hold({}, Date.now(), lateMs, scene);
    console.error(timelineOf(from, marks, writes, watchers));
    if (failedAt === null) throw new Error('nothing fails at the limit');

    const course = {
      period: { from, to: Date.now() },
      writes,
      stops: [],
      failsInPart: false,
      lateMs,
      failoverMs: 0,
    };
    const outcome = outcomeOf({}, course, watchers);
    const findings = watchers.map((watcher): [string, Finding] => {
      const atLimit = { system: system.id, limit, failedAt, explanations: explanations[watcher.name] };
      return [watcher.name, withLimit(outcome[watcher.name], atLimit, watcher)];
    });
    return { outcome: { ...outcome, ...Object.fromEntries(findings) }, recording: null, isHealthy: false };
  } finally {
    await Promise.all([stop?.(), ...watchers.map((watcher) => watcher.stop())]);
  }
};
