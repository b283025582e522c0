import { messageOf } from '#lib/model/message-of.ts';
import type { Clock, Ms } from '#lib/model/time.ts';

import { REFUSALS } from './state/state-store.ts';

/** The health of writes: the last error of the disk, and how long the oldest write has been waiting. */
export interface DiskHealth {
  track<T>(write: Promise<T>): Promise<T>;
  /** The error of the last write; null if it succeeded. */
  readonly error: string | null;
  /**
   * Start of the first write that failed since the last success, else of the oldest one in flight; null if none.
   */
  readonly waitingSince: Ms | null;
}

/** @param onFailure called for each write that fails because of the disk */
export const createDiskHealth = (clock: Clock, onFailure?: (cause: unknown) => void): DiskHealth => {
  const underWay = new Map<symbol, Ms>();
  let error: string | null = null;
  let failingSince: Ms | null = null;
  return {
    track: async (write) => {
      const id = Symbol('write');
      const since = clock.wall();
      underWay.set(id, since);
      try {
        const result = await write;
        error = null;
        failingSince = null;
        return result;
      } catch (cause) {
        const code = cause instanceof Error && 'code' in cause ? cause.code : null;
        const isRefusal = REFUSALS.has(code);
        if (!isRefusal && code !== 'thread-dead') onFailure?.(cause);
        error = isRefusal ? null : messageOf(cause);
        failingSince = isRefusal ? null : (failingSince ?? since);
        throw cause;
      } finally {
        underWay.delete(id);
      }
    },
    get error() {
      return error;
    },
    get waitingSince() {
      const [oldest = null] = underWay.values(); // in the order in which they started
      return failingSince ?? oldest;
    },
  };
};
