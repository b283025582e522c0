import type { Ms } from '../time.ts';
import { effectOf, stopsWrites } from './finding.ts';
import type { Effect } from './finding.ts';
import { LEVELS } from './node.ts';

export interface Outage {
  readonly from: Ms;
  readonly to: Ms;
  /** Only some writes failed. */
  readonly isPartial?: true;
}

/** How much of a range a cluster was available, as far as it was observed. */
export interface Uptime {
  /** From 0 to 1; null: it was never observed. */
  readonly share: number | null;
  readonly observedMs: Ms;
  /** When writes failed, newest first. */
  readonly outages: readonly Outage[];
}

interface LevelSegment {
  readonly value: string;
  readonly detail?: Readonly<Record<string, unknown>>;
}

/** What a segment of a cluster's level meant for its clients. It names its effect if the level doesn't tell that. */
export const effectDuring = ({ value, detail }: LevelSegment): Effect =>
  detail?.effect === 'stops-some-writes'
    ? detail.effect
    : effectOf({ level: LEVELS.find((level) => level === value) ?? 'healthy' });

/**
 * How available a cluster is, from 0 to 1; null: nobody knows. The loss of a part of its data counts in full, because
 * Quorate can't tell how many clients need that part.
 * @param failedShare of the checks, if only some of them fail
 */
export const availabilityOf = (effect: Effect, failedShare?: number): number | null => {
  if (effect === 'hides') return null;
  if (effect === 'stops-writes') return 0;
  return 1 - (failedShare ?? Number(stopsWrites(effect)));
};

/** The uptime of a cluster from the segments of its level. Gaps and unknown times count neither for it nor against it. */
export const uptimeOf = (
  segments: readonly (LevelSegment & { readonly from: Ms; readonly to: Ms })[],
): Uptime => {
  let observedMs = 0;
  let lostMs = 0;
  const outages: Outage[] = [];
  for (const segment of segments) {
    const { from, to, detail } = segment;
    const effect = effectDuring(segment);
    const available = availabilityOf(
      effect,
      typeof detail?.failedShare === 'number' ? detail.failedShare : undefined,
    );
    if (available === null) continue;
    observedMs += to - from;
    lostMs += (1 - available) * (to - from);
    if (!stopsWrites(effect)) continue;
    // An outage that was complete for any time isn't partial.
    const earlier = outages.at(-1)?.to === from ? outages.pop() : undefined;
    const isPartial = effect === 'stops-some-writes' && (earlier === undefined || earlier.isPartial === true);
    outages.push({ from: earlier?.from ?? from, to, ...(isPartial && { isPartial }) });
  }
  return {
    share: observedMs === 0 ? null : (observedMs - lostMs) / observedMs,
    observedMs,
    outages: outages.reverse(),
  };
};

/** What the detail of an event `cluster.level` meant for clients, before and after. */
export const effectsAround = ({
  before,
  effectBefore,
  level,
  effect,
}: Readonly<Record<string, unknown>>): [Effect, Effect] => [
  effectDuring({ value: String(before), detail: { effect: effectBefore } }),
  effectDuring({ value: String(level), detail: { effect } }),
];
