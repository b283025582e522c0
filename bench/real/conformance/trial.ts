import { setTimeout as pause } from 'node:timers/promises';

import type { Member } from '#bench/harness/cluster/system.ts';
import { eventually } from '#bench/harness/wait.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { systemOf } from '#lib/systems/registry.ts';

import type { Fault } from './faults.ts';
import { ALERT_MS, firstCritical, gapsIn, isAboutCertificate, outcomeOf } from './outcome.ts';
import type { Expectations, Outcome } from './outcome.ts';
import { startRecorder } from './recorder.ts';
import type { Recording } from './recording.ts';
import { becomesHealthy, configOf, say } from './scene.ts';
import type { Cluster, Scene, Watcher } from './scene.ts';
import { killIfPromised, restartWhenAllowed } from './stops.ts';
import { timelineOf } from './timeline.ts';

export interface Trial {
  readonly outcome: Outcome;
  /** Null: it wasn't asked for. */
  readonly recording: Recording | null;
  /** Whether the cluster is healthy again, and can take the next fault. */
  readonly isHealthy: boolean;
}

const FAULT_MS: Ms = 25_000;
/** How long Quorate may take without the write check, or for a warning. */
const LONGEST_MS: Ms = 45_000;
export const HEALTHY_MS: Ms = 75_000;

export const sayVictims = ({ name }: Fault, { operator }: Scene, victims: readonly Member[]): void =>
  say(`${operator.system.id} ${name}: ${victims.map((each) => `${each.name} (${each.address})`).join(', ')}`);

export const victimsOf = ({ on }: Pick<Fault, 'on'>, members: readonly Member[]): readonly Member[] =>
  ({
    leader: members.slice(0, 1),
    follower: members.slice(1, 2),
    majority: members.slice(0, Math.floor(members.length / 2) + 1),
    all: members,
    none: [],
  })[on];

/** Keeps a fault up until it is clear whether it causes an outage, and whether that is reported. */
export const hold = async (
  fault: Expectations,
  from: Ms,
  lateMs: Ms,
  { operator, watchers }: Scene,
): Promise<void> => {
  await pause(FAULT_MS + lateMs);
  const isClear = (): boolean => {
    const now = Date.now();
    if (operator.writes.at(-1)?.isAccepted === true)
      return (
        fault.mustWarn === undefined ||
        now - from > LONGEST_MS ||
        watchers.every(({ notices }) => notices().some(({ name }) => name === fault.mustWarn))
      );
    const gap = gapsIn(operator.writes).at(-1) ?? { from: now, to: now };
    const isReported = watchers.every(
      ({ notices }) =>
        firstCritical(
          notices().filter((notice) => !isAboutCertificate(notice)),
          gap,
        ) !== undefined,
    );
    return gap.to - gap.from > (isReported ? ALERT_MS + 2000 : LONGEST_MS);
  };
  await eventually('the outcome is clear', isClear);
};

/** The members at which a client fails, although others serve it. Only where any member takes writes. */
export const failingAmong = async (
  members: readonly Member[],
  { operator }: Scene,
): Promise<readonly Member[]> => {
  const { system } = operator;
  if (systemOf(system.id)?.clients?.writers !== 'any') return [];
  const results = await Promise.allSettled(members.map((member) => system.write([member])));
  const failing = members.filter((_, i) => results[i]?.status === 'rejected');
  return failing.length < members.length ? failing : [];
};

/**
 * Injects one fault. Two Quorates that share nothing monitor the cluster, one with the write check and one without. Whatever
 * they allow to stop is stopped, both during the fault and right after its repair.
 * @throws Error if the fault can't be staged
 */
export const runTrial = async (fault: Fault, cluster: Cluster, isRecorded: boolean): Promise<Trial> => {
  const { operator } = cluster;
  const { system, writes } = operator;
  await fault.prepare?.(operator);
  await operator.awaitWrites();
  const watchers: Watcher[] = [];
  const scene: Scene = { ...cluster, watchers, stops: [] };
  const recorder = isRecorded ? startRecorder(configOf(operator, { write_check: cluster.writeCheck })) : null;
  const began = Date.now();
  try {
    for (const name of ['with', 'without'] as const) watchers.push(await cluster.watch(name));
    if (!(await becomesHealthy(scene, HEALTHY_MS)))
      throw new Error(`it isn’t healthy at first:\n${timelineOf(began, [], writes, watchers)}`);
    const members = await operator.leaderFirst();
    const victims = victimsOf(fault, members);
    const others = members.filter((member) => !victims.includes(member));
    sayVictims(fault, scene, victims);

    await recorder?.awaitBaseline();
    await fault.awaitBeginning?.(operator);
    const from = Date.now();
    const repair = await fault.inject(victims, scene);
    const lateMs = fault.fillsDisk === true ? (system.fullDiskLateMs ?? 0) : 0;
    if (scene.stops.length === 0) await hold(fault, Date.now(), lateMs, scene);
    const period = { from, to: Date.now() };
    const recording = (await recorder?.finish(period, cluster)) ?? null;

    const failing = await failingAmong(operator.running(), scene);

    const isPlanned = fault.mayOnlyPage !== undefined;
    const killed = isPlanned ? null : await killIfPromised(others, scene);
    const repairedAt = Date.now();
    await repair?.();
    if (killed !== null && repair !== null) await operator.restart([killed]);
    const isHealthy =
      repair !== null &&
      (await (
        isPlanned ? Promise.resolve() : restartWhenAllowed(others.length > 0 ? others : members, scene)
      ).then(
        () => becomesHealthy(scene, HEALTHY_MS),
        (cause: unknown) => (say(messageOf(cause)), false),
      ));

    if (!isHealthy && repair !== null) say(`it hasn’t recovered: ${watchers[0]?.verdicts.at(-1)?.sentence}`);

    const marks = [
      { at: repairedAt, text: 'REPAIRED' },
      ...scene.stops.map(({ from: at, member, by }) => ({ at, text: `STOPPED ${member}, by ${by.join()}` })),
    ];
    console.error(timelineOf(from, marks, writes, watchers));
    const facts = {
      period,
      writes,
      stops: scene.stops,
      failsInPart: failing.length > 0,
      lateMs,
      failoverMs: system.failoverMs ?? 0,
    };
    return { outcome: outcomeOf(fault, facts, watchers), recording, isHealthy };
  } finally {
    await Promise.all([recorder?.stop(), ...watchers.map((watcher) => watcher.stop())]);
  }
};
