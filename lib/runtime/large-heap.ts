import { getHeapStatistics } from 'node:v8';
import { measureMemory } from 'node:vm';

import { repeat } from './clock.ts';

const LARGE_BYTES = 300 * 1024 * 1024;
/** A collection takes about a second for each million series. */
const COLLECT_MS = 5 * 60_000;

/**
 * Has the heap of this thread collected every few minutes while it is large, until the signal aborts. V8 itself waits
 * until it has doubled, and a lower factor would make large queries slower.
 */
export const collectLargeHeap = (signal: AbortSignal): Promise<void> =>
  repeat(COLLECT_MS, signal, async () => {
    // Measuring is the only way to start a collection that doesn't stop the thread. It begins within 20 s.
    if (getHeapStatistics().used_heap_size > LARGE_BYTES) void measureMemory();
  });
