import type { Ms } from '../time.ts';

/** How much of a range a cluster was available, as far as it was observed. */
export interface Uptime {
  /** From 0 to 1; null: it was never observed. */
  readonly share: number | null;
  readonly observedMs: Ms;
  /** When it was unavailable, newest first. */
  readonly outages: readonly { readonly from: Ms; readonly to: Ms }[];
}

/**
 * The uptime of a cluster from the segments of its level. Only `lost` is an outage. Gaps and `unknown` count neither as
 * available nor as unavailable, because nobody knows what happened then. While a share of the checks fail, that share
 * of the time is unavailable.
 */
export const uptimeOf = (
  segments: readonly {
    readonly from: Ms;
    readonly to: Ms;
    readonly value: string;
    readonly detail?: Readonly<Record<string, unknown>>;
  }[],
): Uptime => {
  let observedMs = 0;
  let lostMs = 0;
  const outages: { from: Ms; to: Ms }[] = [];
  for (const { from, to, value, detail } of segments) {
    if (value === 'unknown') continue;
    observedMs += to - from;
    if (value !== 'lost') {
      if (typeof detail?.failedShare === 'number') lostMs += detail.failedShare * (to - from);
      continue;
    }
    lostMs += to - from;
    const last = outages.at(-1);
    if (last?.to === from) last.to = to;
    else outages.push({ from, to });
  }
  return {
    share: observedMs === 0 ? null : (observedMs - lostMs) / observedMs,
    observedMs,
    outages: outages.reverse(),
  };
};
