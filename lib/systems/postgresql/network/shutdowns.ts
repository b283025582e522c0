import { LRUCache } from 'lru-cache';

import { atMost } from '#lib/model/at-most.ts';
import type { Ms } from '#lib/model/time.ts';

interface Server {
  readonly host: string;
  readonly port: number;
}

/** When each server last told a new client that it is stopping or starting; monotonic. */
const noticed = new LRUCache<string, Ms>(atMost(10_000));

/** A smart shutdown waits for every session to end. Only a new client learns of it, so that tells the session that we hold. */
export const noteShutdown = ({ host, port }: Server, at: Ms): void => void noticed.set(`${host}:${port}`, at);

export const isShuttingDown = ({ host, port }: Server, since: Ms): boolean =>
  (noticed.get(`${host}:${port}`) ?? -Infinity) > since;
