import { readFileSync } from 'node:fs';
import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';

import { THREADS } from './loop-heartbeat.ts';
import type { ThreadName } from './loop-heartbeat.ts';
import { memoryPlan } from './memory-plan.ts';
import { createClockMemory } from './steady-clock.ts';

/** What the process may use of the machine, and how much all its threads use now. */

const RESOURCES = ['body KiB', 'outgoing', 'incoming', 'pages'] as const;
type Resource = (typeof RESOURCES)[number];

interface Shared {
  readonly limits: { readonly memoryBytes: number; readonly heapBytes: number; readonly openFiles: number };
  /** One for each resource and thread, so that what a dead thread held can be given back. */
  readonly counts: Int32Array;
  readonly trustedTime: BigInt64Array;
  readonly clock: Float64Array;
  readonly thread: ThreadName;
}

/** Node has raised it to the hard limit. Only Linux tells it. */
const maxOpenFiles = (): number => {
  try {
    return Number(
      /^Max open files\s+(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1] ?? Infinity,
    );
  } catch {
    return Infinity;
  }
};

const KEY = 'quorate.usage';
const inherited = getEnvironmentData(KEY) as Shared | undefined; // only this file sets it
const shared: Shared = inherited ?? {
  limits: {
    memoryBytes: Math.min(totalmem(), process.constrainedMemory() || Infinity),
    heapBytes: getHeapStatistics().heap_size_limit,
    openFiles: maxOpenFiles(),
  },
  counts: new Int32Array(new SharedArrayBuffer(4 * RESOURCES.length * THREADS.length)),
  trustedTime: new BigInt64Array(new SharedArrayBuffer(BigInt64Array.BYTES_PER_ELEMENT)),
  clock: createClockMemory(),
  thread: 'main',
};
setEnvironmentData(KEY, shared);

export const MACHINE = shared.limits;
/** The memory of `trusted-time.ts`. It is here because it must exist before the first thread does. */
export const TRUSTED_TIME = shared.trustedTime;
/** The same for `steady-clock.ts`. */
export const CLOCK_MEMORY = shared.clock;
export const MEMORY = memoryPlan(MACHINE);

const indexOf = (resource: Resource, thread: ThreadName): number =>
  RESOURCES.indexOf(resource) * THREADS.length + THREADS.indexOf(thread);

/** The count of a resource. */
export const usageOf = (resource: Resource) => {
  const own = indexOf(resource, shared.thread);
  const all = THREADS.map((thread) => indexOf(resource, thread));
  return {
    /** A negative amount gives it back. */
    add: (amount: number): void => void Atomics.add(shared.counts, own, amount),
    /** Of all threads. */
    total: (): number => all.reduce((sum, index) => sum + Atomics.load(shared.counts, index), 0),
  };
};

/** Lets the worker that `create` starts count as this thread, and frees what its predecessor held. */
export const sharingUsage = <T>(thread: ThreadName, create: () => T): T => {
  for (const resource of RESOURCES) Atomics.store(shared.counts, indexOf(resource, thread), 0);
  setEnvironmentData(KEY, { ...shared, thread });
  try {
    return create();
  } finally {
    setEnvironmentData(KEY, shared);
  }
};
