import type { Ms } from '#lib/model/time.ts';

const WINDOW_MS: Ms = 15 * 60_000;
/** More keys than this are only seen in an attack from many addresses. The oldest are forgotten. */
const MAX_KEYS = 10_000;

/** Limits failed attempts to log in, each with a key such as the client's address. */
export const createAttempts = (now: () => Ms) => {
  const failures = new Map<string, { count: number; readonly until: Ms }>();
  return {
    /**
     * Counts an attempt, which is a failure until `succeeded` is called. Attempts at the same time can't exceed the limit
     * this way.
     * @returns false if it isn't allowed
     */
    start: (key: string, max: number): boolean => {
      const known = failures.get(key);
      // A window that ends too late is from before the clock was set back.
      const current =
        known === undefined || known.until <= now() || known.until > now() + WINDOW_MS ? null : known;
      if (current !== null && current.count >= max) return false;
      if (current === null) {
        failures.delete(key); // a new entry goes to the end
        failures.set(key, { count: 1, until: now() + WINDOW_MS });
        const [oldest] = failures.keys();
        if (failures.size > MAX_KEYS && oldest !== undefined) failures.delete(oldest);
      } else current.count += 1;
      return true;
    },
    /** Earlier failures stay, so that logging in to one account doesn't allow more guesses for others. */
    succeeded: (key: string): void => {
      const known = failures.get(key);
      if (known !== undefined) known.count -= 1;
    },
  };
};
