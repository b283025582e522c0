import { isDeepStrictEqual } from 'node:util';

import { refusal } from '#lib/model/refusal.ts';

import type { Places } from '../store-peer.ts';
import type { OpenReader } from './reads.ts';
import { readStateAt } from './sqlite.ts';
import type { StateReader } from './state-store.ts';

/** Reads the state wherever thread `store` says that it is. */
export interface MovingReader {
  /** Its reads reject with code `not-ready` before the first `moveTo`. */
  readonly reader: StateReader;
  moveTo(place: Places['state']): void;
  close(): Promise<void>;
}

const notReady = (): never => {
  throw refusal('not-ready', 'storage is still loading');
};

/** Opens a reader, which connects at its first read. */
export const readerAt = async (place: Places['state']): Promise<OpenReader> =>
  typeof place === 'string'
    ? readStateAt(() => place)
    : (await import('../postgres/state.ts')).openPostgresReader(place);

/** @param onFailure called when a read fails, which damage may explain */
export const createMovingReader = (onFailure: () => void): MovingReader => {
  let place: Places['state'] | null = null;
  const unready = readStateAt(notReady);
  let current = Promise.resolve(unready);
  const close = async (): Promise<void> => (await current).close();
  const { close: _close, ...reads } = unready;
  const forward =
    (name: string) =>
    async (...args: unknown[]): Promise<unknown> => {
      try {
        const reader = await current;
        return await Reflect.apply(Reflect.get(reader, name), reader, args);
      } catch (cause) {
        if (typeof place === 'string') onFailure();
        throw cause;
      }
    };
  return {
    reader: { ...reads, ...Object.fromEntries(Object.keys(reads).map((name) => [name, forward(name)])) },
    moveTo: (next) => {
      if (isDeepStrictEqual(next, place)) return;
      close().catch(() => undefined); // it may never have been open
      place = next;
      current = readerAt(next);
    },
    close,
  };
};
