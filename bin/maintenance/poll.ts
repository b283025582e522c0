import { setTimeout as pause } from 'node:timers/promises';

import type { Ms } from '#lib/model/time.ts';

import { RequestError } from '../client.ts';

import { say } from './report.ts';

const TURN_MS: Ms = 1000;

export const isTransient = (cause: unknown): cause is RequestError =>
  cause instanceof RequestError && cause.isTransient;

export const codeOf = (cause: unknown): string | undefined =>
  cause instanceof RequestError ? cause.code : undefined;

/**
 * Repeats an attempt until it has a result, also while Quorate is away.
 * @param attempt gives null to go on, which it must not do the last time
 * @throws the last attempt's error, one that isn't transient, or an `AbortError`
 */
export const poll = async <T>(
  withinMs: Ms,
  attempt: (isLast: boolean) => Promise<T | null>,
  signal?: AbortSignal,
): Promise<T> => {
  const end = performance.now() + withinMs;
  for (;;) {
    const isLast = performance.now() >= end;
    try {
      const result = await attempt(isLast);
      if (result !== null) return result;
    } catch (cause) {
      if (isLast || !isTransient(cause)) throw cause;
      say(`trying again: ${cause.message}`);
    }
    await pause(TURN_MS, undefined, { signal });
  }
};
