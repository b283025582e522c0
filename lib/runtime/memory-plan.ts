import type { ThreadName } from './loop-heartbeat.ts';

const MIB = 1024 * 1024;
/** Node.js, and the code of all threads and of the pages. */
const FIXED_BYTES = 256 * MIB;
/** Of the rest. Series and request bodies need the other part. */
const WORKING_SHARE = 0.6;
/** Rules must run even in a container that is too small. */
const MIN_WORKING_BYTES = 128 * MIB;

/** With less room, the objects of requests that are under way grow old, and collecting those costs far more. */
const YOUNG_MB_PER_MEMBER = 0.05;
const MAX_YOUNG_MB = 72;

/** How the threads share the memory of the process. V8 sizes each heap as if it were the only one. */
export interface MemoryPlan {
  /** What queries, rules and the caches of samples take their shares of. */
  readonly workingBytes: number;
  /** For new objects, in MiB. A busy thread soon uses all of it; with less, it collects more often. */
  readonly youngMb: Readonly<Record<Exclude<ThreadName, 'main'>, number>>;
  /** The same for a `watch` that begins with so many members of clusters. */
  readonly watchYoungMb: (members: number) => number;
  /** The heap for reading and testing rule files, in MiB. */
  readonly sandboxMb: number;
}

/** @param limits the memory of the container or machine, and Node's limit for one heap */
export const memoryPlan = (limits: {
  readonly memoryBytes: number;
  readonly heapBytes: number;
}): MemoryPlan => {
  const { memoryBytes, heapBytes } = limits;
  const spare = Math.max(MIN_WORKING_BYTES, Math.floor((memoryBytes - FIXED_BYTES) * WORKING_SHARE));
  const [busy, telemetry] = memoryBytes < 1024 * MIB ? [12, 12] : [24, 48];
  return {
    workingBytes: Math.min(heapBytes, spare),
    youngMb: { data: busy, watch: busy, telemetry, store: 6, history: 12 },
    watchYoungMb: (members) =>
      Math.round(
        Math.max(busy, Math.min(members * YOUNG_MB_PER_MEMBER, MAX_YOUNG_MB, memoryBytes / MIB / 16)),
      ),
    sandboxMb: Math.min(512, Math.floor(spare / MIB)),
  };
};
