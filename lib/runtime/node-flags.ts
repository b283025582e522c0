import { availableParallelism } from 'node:os';
import { setFlagsFromString } from 'node:v8';

/** A user's pattern could take seconds for one line, so V8 changes to its linear algorithm after some thousand backtracks. */
export const REGEXP_FLAGS: readonly string[] = [
  '--enable-experimental-regexp-engine',
  '--enable-experimental-regexp-engine-on-excessive-backtracks',
  '--regexp-backtracks-before-fallback=5000',
];

/** Later versions may not know some flags, and would refuse to start. */
const IS_NODE_26 = process.versions.node.startsWith('26.');

/** What Node.js is started with for the server. */
export const NODE_FLAGS: readonly string[] = [
  // In MB, for each of two halves. By default, the main thread keeps far more for new objects than it needs.
  '--max-semi-space-size=4',
  // V8's four helper threads would leave the thread that probes a third of a small machine while they collect garbage.
  `--v8-pool-size=${Math.min(4, Math.max(1, availableParallelism() - 1))}`,
  // Waking other threads takes longer than most collections of new objects.
  '--no-parallel-scavenge',
  // By default, a large heap grows to four times its live size before it is collected.
  '--heap-growing-percent=40',
  // After one large query, V8 would allocate the objects of all later ones as if they lived long.
  '--no-allocation-site-pretenuring',
  // Native libraries ask for a report when they load. For that, each thread would stop to look up the name of each socket's peer.
  '--report-exclude-network',
  // Otherwise, every 64 MB of buffers start a collection of the whole heap.
  ...(IS_NODE_26 ? ['--external-memory-accounted-in-global-limit'] : []),
  ...REGEXP_FLAGS,
];

/** V8 would give each worker the main thread's space for new objects, whatever its `resourceLimits` say. */
export const allowWorkersOwnLimits = (): void => setFlagsFromString('--max-semi-space-size=0');
