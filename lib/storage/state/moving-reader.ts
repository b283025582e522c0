import { refusal } from '#lib/model/refusal.ts';

import { readStateAt } from './sqlite.ts';
import type { StateReader } from './state-store.ts';

/** Reads `state.db` wherever thread `store` says that it is. */
export interface MovingReader {
  /** Its reads reject with code `not-ready` before the first `moveTo`. */
  readonly reader: StateReader;
  moveTo(place: string): void;
  close(): Promise<void>;
}

const notReady = (): never => {
  throw refusal('not-ready', 'storage is still loading');
};

/** @param onFailure called when a read fails, which damage may explain */
export const createMovingReader = (onFailure: () => void): MovingReader => {
  let place: string | null = null;
  let current = readStateAt(notReady);
  const { close: _close, ...reads } = current;
  const forward =
    (name: string) =>
    async (...args: unknown[]): Promise<unknown> => {
      try {
        return await Reflect.apply(Reflect.get(current, name), current, args);
      } catch (cause) {
        if (place !== null) onFailure();
        throw cause;
      }
    };
  return {
    reader: { ...reads, ...Object.fromEntries(Object.keys(reads).map((name) => [name, forward(name)])) },
    moveTo: (next) => {
      if (next === place) return;
      current.close().catch(() => undefined); // it may never have been open
      place = next;
      current = readStateAt(() => next);
    },
    close: () => current.close(),
  };
};
