import type { Ms } from '#lib/model/time.ts';

// Taken now, so that waiting goes on in a test that fakes the timers.
const { setImmediate, setTimeout } = globalThis;
const now = performance.now.bind(performance);

type NotYet = null | undefined | false;

const SHORTEST_PAUSE_MS: Ms = 25;
/** Slow tests raise this, because frequent checks take CPU from what they wait for. Benchmarks need the precision. */
const LONGEST_PAUSE_MS: Ms = Number(process.env['QUORATE_LONGEST_PAUSE_MS'] ?? SHORTEST_PAUSE_MS);

/** A twentieth of the wait so far, within those limits. */
const pauseAfter = (waitedMs: Ms): Ms =>
  Math.min(LONGEST_PAUSE_MS, Math.max(SHORTEST_PAUSE_MS, waitedMs / 20));

/**
 * Waits until `check` returns a value, and doesn't throw.
 * @param what the expected state, for the error; a function can add the state at that time
 * @param everyMs the pause between checks; 0: one turn of the event loop; absent: it may grow with the wait
 * @throws Error after `withinMs`, with the last error of `check` as its cause
 */
export const eventually = async <T>(
  what: string | (() => string),
  check: () => Promise<T | NotYet> | T | NotYet,
  withinMs: Ms = 120_000,
  everyMs?: Ms,
): Promise<T> => {
  const from = now();
  let cause: unknown;
  while (now() - from < withinMs) {
    try {
      const found = await check();
      if (found !== null && found !== undefined && found !== false) return found;
    } catch (thrown) {
      cause = thrown;
    }
    const pauseMs = everyMs ?? pauseAfter(now() - from);
    await new Promise((resolve) => (pauseMs === 0 ? setImmediate(resolve) : setTimeout(resolve, pauseMs)));
  }
  throw new Error(`not seen within ${withinMs} ms: ${typeof what === 'string' ? what : what()}`, { cause });
};
