import type { SampleRun } from '#lib/model/sample-cluster.ts';
import type { Ms } from '#lib/model/time.ts';
import { pause } from '#lib/runtime/clock.ts';

import type { Threads } from './threads.ts';

const POLL_MS: Ms = 100;
const WAIT_MS: Ms = 15_000;

/**
 * Removes the data of a sample cluster that has stopped. The threads that hold some in memory are restarted; `watch`
 * goes on.
 * @returns the names whose history stays
 */
export const eraseSample = async (
  threads: Threads,
  runs: readonly SampleRun[],
  signal: AbortSignal,
): Promise<string[]> => {
  const { services, eraser } = threads;
  const until = async (deadline: Ms, isDone: () => Promise<boolean>): Promise<void> => {
    while (Date.now() < deadline && !signal.aborted && !(await isDone().catch(() => false)))
      await pause(POLL_MS, signal);
  };
  // Only what the log shows to have left with the sample counts as the sample's.
  for (const run of runs)
    await until(run.to + WAIT_MS, async () => {
      const { nodes, clusters } = await services.history.projectionAt(Number.MAX_SAFE_INTEGER);
      return (
        !nodes.some(({ id }) => run.nodes.includes(id)) &&
        !clusters.some(({ id }) => run.clusters.includes(id))
      );
    });
  const kept = await threads.whileStopped('telemetry', async () => {
    const shared = await threads.whileStopped('data', () => eraser.eraseHistory(runs, signal));
    await eraser.eraseTelemetry(runs, signal);
    return shared;
  });
  await until(
    Date.now() + WAIT_MS,
    async () => (await services.data.status()).ready && services.telemetry.isReady(),
  );
  return kept;
};
