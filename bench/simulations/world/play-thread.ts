import { parentPort, workerData } from 'node:worker_threads';

import { z } from 'zod';

import { play } from './run.ts';

/** Simulates one seed after another, taken from a counter that all threads share. */
const { next, last, ...options } = z
  .object({ next: z.instanceof(Int32Array), last: z.int(), isObserved: z.boolean(), isCalm: z.boolean() })
  .parse(workerData);
for (let seed = Atomics.add(next, 0, 1); seed <= last; seed = Atomics.add(next, 0, 1))
  parentPort?.postMessage(await play(seed, options));
