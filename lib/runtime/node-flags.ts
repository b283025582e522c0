import { availableParallelism } from 'node:os';

/** A user's pattern could take seconds for one line, so V8 changes to its linear algorithm after some thousand backtracks. */
export const REGEXP_FLAGS: readonly string[] = [
  '--enable-experimental-regexp-engine',
  '--enable-experimental-regexp-engine-on-excessive-backtracks',
  '--regexp-backtracks-before-fallback=5000',
];

/** Later versions may not know some flags. */
const IS_NODE_24 = process.versions.node.startsWith('24.');

/** What Node.js is started with for the server. No flag changes after that. */
export const NODE_FLAGS: readonly string[] = [
  // In MB. By default, the main thread keeps 128 MB for new objects. The first flag allows twice its value for each of
  // two halves, and unlike the second, it lets workers have their own limits.
  IS_NODE_24 ? '--scavenger-max-new-space-capacity-mb=2' : '--max-semi-space-size=16',
  // V8's four helper threads would leave the thread that probes a third of a small machine while they collect garbage.
  `--v8-pool-size=${Math.min(4, Math.max(1, availableParallelism() - 1))}`,
  // Waking other threads takes longer than most collections of new objects.
  '--no-parallel-scavenge',
  // By default, a large heap grows to four times its live size before it is collected.
  '--heap-growing-percent=40',
  // After one large query, V8 would allocate the objects of all later ones as if they lived long.
  '--no-allocation-site-pretenuring',
  // Otherwise, every 64 MB of buffers start a collection of the whole heap.
  ...(IS_NODE_24 ? ['--external-memory-accounted-in-global-limit'] : []),
  // Some versions warn about `node:sqlite`, which users can do nothing about.
  '--disable-warning=ExperimentalWarning',
  ...REGEXP_FLAGS,
];
