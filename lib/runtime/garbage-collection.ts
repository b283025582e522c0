import { setFlagsFromString } from 'node:v8';

const FLAGS = [
  // By default, V8 lets a large heap grow to four times its live size before it collects it, so that memory stays high
  // after many requests. Twice its live size costs a few percent more CPU time in the threads with large heaps.
  '--heap-growing-percent=100',
  // After one large query, V8 would allocate the objects of all later ones as if they lived long.
  '--no-allocation-site-pretenuring',
  // Otherwise, every 64 MB of buffers start a collection of the whole heap. Later versions may not know this flag.
  ...(process.versions.node.startsWith('24.') ? ['--external-memory-accounted-in-global-limit'] : []),
];

/**
 * Sets up the garbage collectors of all threads, which halves the CPU time of many queries. Call it when the threads
 * have started: with these flags, V8 rejects the compiled code of Node's own modules, and each thread compiles them.
 */
export const tuneGarbageCollection = (): void => {
  for (const flag of FLAGS) setFlagsFromString(flag);
};
