import { tooManySamples } from '#lib/model/series/query-error.ts';
import type { Task } from '#lib/model/task.ts';
import type { EvalOptions } from '#lib/query/promql/value.ts';
import { MEMORY } from '#lib/runtime/shared-usage.ts';

/** Includes the spare capacity of columns, and objects created from a sample. */
export const SAMPLE_BYTES = 32;
/** Prometheus's default `--query.max-samples`. */
const MAX_SAMPLES = 50_000_000;

/** How many samples fit into a share of the heap, as far as the container has room for it. */
export const samplesInHeap = (share: number): number =>
  Math.min(MAX_SAMPLES, Math.floor((MEMORY.workingBytes * share) / SAMPLE_BYTES));

/** The memory limits of an evaluation. */
export type MemoryBounds = Pick<EvalOptions, 'maxSamples' | 'onHeld'>;

/** Memory that is shared by queries of one kind. Each query counts what it holds until it ends. */
export const createQueryMemory = (maxSamples: number) => {
  let heldByAll = 0;
  return {
    /** @throws PromqlEvalError if all queries together hold too much */
    *bounded<T>(work: (bounds: MemoryBounds) => Task<T>): Task<T> {
      let held = 0;
      const onHeld = (samples: number): void => {
        held += samples;
        heldByAll += samples;
        if (heldByAll > maxSamples) throw tooManySamples();
      };
      try {
        return yield* work({ maxSamples, onHeld });
      } finally {
        heldByAll -= held;
      }
    },
  };
};
