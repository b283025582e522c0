import type { Instant, Ms } from '#lib/model/time.ts';

import { clocksOf, SKEW_MS } from '../nodes/clocks.ts';
import type { MonitoredNode } from '../nodes/monitored-node.ts';
import type { ClockOffset } from '../nodes/remote-clock.ts';

/** Comparing the clocks reads all nodes. */
const COMPARED_MS: Ms = 10_000;

const isOff = (offset: ClockOffset | null): offset is ClockOffset =>
  offset !== null && Math.abs(offset.ms) > offset.errorMs + SKEW_MS;

/**
 * Tells how far the clock of a cluster's member is ahead of most others; null: it isn't known to be wrong. Other nodes are left
 * out, since the date of a website may come from a cache.
 */
export const createSkews = (nodes: () => Iterable<MonitoredNode>) => {
  let last: { readonly at: Ms; readonly clockOf: ReturnType<typeof clocksOf> } | null = null;
  return ({ clock, groups, runtime }: MonitoredNode, at: Instant): Ms | null => {
    if (!groups.some(({ plan }) => plan.adapter !== null) || !isOff(clock.offset(at))) return null;
    if (last === null || at.mono - last.at >= COMPARED_MS)
      last = { at: at.mono, clockOf: clocksOf(nodes(), at) };
    const offset = last.clockOf(runtime.plan.id);
    return isOff(offset) ? offset.ms : null;
  };
};
