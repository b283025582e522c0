import type { Ms } from '#lib/model/time.ts';

/** How the last scrapes of a replica went. */
export interface Reach {
  readonly up: number;
  readonly down: number;
  /** By then, another replica has tried the failing targets, too. */
  readonly roundMs: Ms;
}

/** Longer than it takes the replicas to tell each other. */
const PATIENCE_MS: Ms = 4000;

export const reachOf = (
  scrapes: readonly {
    readonly health: string;
    readonly target: { readonly intervalMs: Ms; readonly timeoutMs: Ms };
  }[],
): Reach => {
  const failing = scrapes.filter(({ health }) => health === 'down');
  return {
    up: scrapes.filter(({ health }) => health === 'up').length,
    down: failing.length,
    roundMs: failing.reduce((most, { target }) => Math.max(most, target.intervalMs + target.timeoutMs), 0),
  };
};

/** Returns a function that says when a leader should yield: most of its scrapes keep failing, while most of a standby's succeed. */
export const createReachCheck = () => {
  let since: Ms | null = null;
  return (own: Reach, standbys: readonly Reach[], now: Ms): boolean => {
    const isWorse = own.down > own.up && standbys.some(({ up, down }) => up > down && up > 2 * own.up);
    since = isWorse ? (since ?? now) : null;
    return since !== null && now - since >= own.roundMs + PATIENCE_MS;
  };
};
