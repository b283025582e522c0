import type { EventDto } from '#lib/events/api/schema.ts';
import type { Effect } from '#lib/model/clusters/finding.ts';
import { effectDuring } from '#lib/model/clusters/uptime.ts';
import { bandOf } from '#lib/model/state-shapes.ts';
import type { Band } from '#lib/model/state-shapes.ts';
import type { TimelineDto } from '#lib/status/schema.ts';

/** A time without a leader is drawn like the members that campaign in it. */
export const NO_LEADER = 'candidate';

const STATES: Readonly<Partial<Record<Effect, string>>> = {
  'stops-writes': 'down',
  'stops-some-writes': 'suspect',
  hides: 'unknown',
};

/**
 * Whether the writes of a cluster worked. Its level stays through a short election, so only its events tell of that.
 * @param events of this cluster, oldest first
 */
export const writeBands = (
  levels: TimelineDto['lanes'][number]['segments'],
  events: readonly Pick<EventDto, 'kind' | 'at'>[],
): Band[] => {
  const changes = events
    .filter(({ kind }) => kind === 'leader.lost' || kind === 'leader.elected')
    .map(({ kind, at }) => ({ at: Date.parse(at), state: kind === 'leader.lost' ? NO_LEADER : 'up' }));
  return levels.flatMap((level) => {
    const band = bandOf(level, STATES[effectDuring(level)] ?? 'up');
    if (band.state !== 'up') return band;
    const starts = [
      ...new Set([band.from, ...changes.flatMap(({ at }) => (at > band.from && at < band.to ? at : []))]),
    ];
    return starts.map((from, i) => ({
      from,
      to: starts[i + 1] ?? band.to,
      state: changes.findLast(({ at }) => at <= from)?.state ?? 'up',
    }));
  });
};
