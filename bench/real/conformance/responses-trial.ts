import { setTimeout as pause } from 'node:timers/promises';

import { eventually } from '#bench/harness/wait.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Fault } from './faults.ts';
import { startRecorder } from './recorder.ts';
import type { Recording } from './recording.ts';
import { CALM_MS, configOf, say } from './scene.ts';
import type { Cluster, Scene } from './scene.ts';
import { failingAmong, HEALTHY_MS, sayVictims, victimsOf } from './trial.ts';

const BASELINE_MS: Ms = 15_000;
const SHORTEST_MS: Ms = 30_000;

/** No Quorate says when the cluster is healthy, so its client does. @throws Error if writes keep failing */
const awaitSteadyWrites = async (scene: Scene): Promise<void> => {
  const { operator } = scene;
  const { writes } = operator;
  const from = Date.now();
  await operator.system.awaitStarted?.(operator.running());
  // The client stays with a member that works, and wouldn't notice one that has yet to rejoin.
  const areServing = async (): Promise<boolean> =>
    (await failingAmong(operator.running(), scene)).length === 0;
  await eventually('all members take writes', areServing, HEALTHY_MS, 1000);
  const isSteady = (): boolean => {
    const failedAt = writes.findLast(({ isAccepted }) => !isAccepted)?.to ?? 0;
    return (writes.at(-1)?.from ?? 0) > Math.max(from, failedAt) + CALM_MS;
  };
  await eventually('writes succeed steadily', isSteady, HEALTHY_MS, 200);
};

/**
 * Injects one fault only to record it again, without any Quorate.
 * @param stored its last recording, whose trial has found out how long the fault must last
 * @param keep gets the new recording before the repair, which may fail
 * @returns whether the cluster can take the next fault
 * @throws Error if the fault can't be staged
 */
export const recordAgain = async (
  fault: Fault,
  cluster: Cluster,
  stored: Recording,
  keep: (recording: Recording) => void,
): Promise<boolean> => {
  const { operator } = cluster;
  const scene: Scene = { ...cluster, watchers: [], stops: [] };
  await fault.prepare?.(operator);
  await awaitSteadyWrites(scene);
  const recorder = startRecorder(configOf(operator, { write_check: cluster.writeCheck }));
  try {
    await recorder.awaitBaseline(BASELINE_MS);
    const victims = victimsOf(fault, await operator.leaderFirst());
    sayVictims(fault, scene, victims);
    await fault.awaitBeginning?.(operator);
    const from = Date.now();
    const repair = await fault.inject(victims, scene);
    await pause(Math.max(0, from + Math.max(stored.endMs, SHORTEST_MS) - Date.now()));
    keep(await recorder.finish({ from, to: Date.now() }, cluster));
    if (repair === null) return false;
    await repair();
    return await awaitSteadyWrites(scene).then(
      () => true,
      (cause: unknown) => (say(messageOf(cause)), false),
    );
  } finally {
    await recorder.stop();
  }
};
