import type { Ms } from '#lib/model/time.ts';

// Taken now, so that waiting goes on in a test that fakes the timers.
const { setImmediate, setTimeout } = globalThis;

type NotYet = null | undefined | false;

/**
 * Waits until `check` returns a value, and doesn't throw.
 * @param what the expected state, for the error; a function can add the state at that time
 * @param everyMs the pause between checks; 0: one turn of the event loop
 * @throws Error after `withinMs`, with the last error of `check` as its cause
 */
export const eventually = async <T>(
  what: string | (() => string),
  check: () => Promise<T | NotYet> | T | NotYet,
  withinMs: Ms = 120_000,
  everyMs: Ms = 25,
): Promise<T> => {
  const end = performance.now() + withinMs;
  let cause: unknown;
  while (performance.now() < end) {
    try {
      const found = await check();
      if (found !== null && found !== undefined && found !== false) return found;
    } catch (thrown) {
      cause = thrown;
    }
    await new Promise((resolve) => (everyMs === 0 ? setImmediate(resolve) : setTimeout(resolve, everyMs)));
  }
  throw new Error(`not seen within ${withinMs} ms: ${typeof what === 'string' ? what : what()}`, { cause });
};
