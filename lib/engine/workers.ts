import path from 'node:path';
import { Worker } from 'node:worker_threads';

import type { ThreadName } from '#lib/runtime/loop-heartbeat.ts';
import { sharingUsage } from '#lib/runtime/shared-usage.ts';

type WorkerName = Exclude<ThreadName, 'main'>;

/** By default, V8 lets the young generation grow to 192 MB per thread before it collects. */
const NEW_OBJECTS = { maxYoungGenerationSizeMb: 48 };
/**
 * Starts a thread's entry file. In production, the bundler finds the file by the literal `new URL`. Development
 * runs the source directly, because the bundler's copy changes while the worker runs.
 */
const loadWorker = (name: WorkerName): Worker => {
  const options = { name, resourceLimits: NEW_OBJECTS };
  if (process.env.NODE_ENV === 'development')
    return new Worker(
      path.join(/* turbopackIgnore: true */ process.cwd(), `lib/engine/${name}-thread.ts`),
      options,
    );
  if (name === 'watch') return new Worker(new URL('./watch-thread.ts', import.meta.url), options);
  if (name === 'data') return new Worker(new URL('./data-thread.ts', import.meta.url), options);
  if (name === 'history') return new Worker(new URL('./history-thread.ts', import.meta.url), options);
  if (name === 'telemetry') return new Worker(new URL('./telemetry-thread.ts', import.meta.url), options);
  return new Worker(new URL('./store-thread.ts', import.meta.url), options);
};

const newWorker = (name: WorkerName): Worker => sharingUsage(name, () => loadWorker(name));

const prepared = new Map<WorkerName, Worker>();

/** Lets the threads that a start waits for load their code, while the main thread loads its own. They do nothing else yet. */
export const prepareWorkers = (): void => {
  for (const name of ['data', 'watch', 'store', 'history'] as const) prepared.set(name, newWorker(name));
};

/** A thread that waits for its options: the prepared one at first, later a new one. */
export const takeWorker = (name: WorkerName): Worker => {
  const worker = prepared.get(name) ?? newWorker(name);
  prepared.delete(name);
  return worker;
};
