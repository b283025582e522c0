import { Worker } from 'node:worker_threads';

import { entryFile } from '#lib/runtime/installation.ts';
import type { ThreadName } from '#lib/runtime/loop-heartbeat.ts';
import { allowWorkersOwnLimits } from '#lib/runtime/node-flags.ts';
import { MEMORY, sharingUsage } from '#lib/runtime/shared-usage.ts';

type WorkerName = Exclude<ThreadName, 'main'>;

const newWorker = (name: WorkerName, youngMb = MEMORY.youngMb[name]): Worker =>
  sharingUsage(
    name,
    () =>
      new Worker(entryFile(`lib/engine/${name}-thread.ts`), {
        name,
        resourceLimits: { maxYoungGenerationSizeMb: youngMb },
      }),
  );

const prepared = new Map<WorkerName, Worker>();

/** Lets the threads that a start waits for load their code, while the main thread reads the configuration. They do nothing else yet. */
export const prepareWorkers = (): void => {
  allowWorkersOwnLimits();
  for (const name of ['data', 'watch', 'store', 'history'] as const)
    if (!prepared.has(name)) prepared.set(name, newWorker(name));
};

/**
 * A thread that waits for its options: the prepared one at first, later a new one.
 * @param youngMb its room for new objects, which can't be changed once it exists
 */
export const takeWorker = (name: WorkerName, youngMb = MEMORY.youngMb[name]): Worker => {
  const worker = prepared.get(name);
  prepared.delete(name);
  if (worker !== undefined && youngMb === MEMORY.youngMb[name]) return worker;
  void worker?.terminate();
  return newWorker(name, youngMb);
};
