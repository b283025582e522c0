import 'server-only';

import { LRUCache } from 'lru-cache';

import { messageOf } from '#lib/model/message-of.ts';

import { accounts, clientOf } from './accounts.ts';

/** Refusals cost a client nothing, so that it could fill the log with them. */
const recent = new LRUCache<string, true>({ max: 1000, ttl: 1000 });

/**
 * Returns a handler that logs a failed login and throws its error again.
 * @param name only logged if there is such an account, because people type passwords into the wrong field
 */
export const logFailedLogin =
  (request: Request, name?: string) =>
  (cause: unknown): never => {
    const isKnown = accounts()
      .users.list()
      .some((user) => user.name === name);
    const line = `login from ${clientOf(request).address} failed${isKnown ? ` for ${JSON.stringify(name)}` : ''}`;
    if (!recent.has(line)) {
      recent.set(line, true);
      console.warn(`${line}: ${messageOf(cause)}`);
    }
    throw cause;
  };
