import { shownValue } from '#lib/model/clusters/shown.ts';
import { WRITES } from '#lib/model/clusters/writes.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Lane, LaneKind, Segment } from './lane.ts';

/** The values of a lane, best first. Roles have no order. */
const VALUES: Readonly<Record<LaneKind, readonly string[]>> = {
  level: ['healthy', 'unknown', 'degraded', 'at-risk', 'lost'],
  state: ['up', 'maintenance', 'unknown', 'degraded', 'recovering', 'suspect', 'down'],
  role: [],
  alert: ['suppressed', 'pending', 'info', 'warning', 'critical'],
  writes: WRITES,
};

/** A firing alert ranks by its severity, or as `info` if that is unknown. */
const valueOf = (kind: LaneKind, { value, detail }: Segment): string =>
  kind !== 'alert' || value !== 'firing'
    ? shownValue({ value, detail })
    : detail.severity === 'critical' || detail.severity === 'warning'
      ? detail.severity
      : 'info';

interface Edge {
  readonly at: Ms;
  readonly rank: number;
  readonly by: 1 | -1;
}

/**
 * Merges all lanes of one kind: shows the worst value at any time, with the number of lanes that have it in
 * `detail.count`. Leaves a gap where no lane has a value.
 */
export const worstLane = (kind: LaneKind, lanes: readonly Lane[]): Lane => {
  const values = VALUES[kind];
  const edges: Edge[] = lanes
    .filter((lane) => lane.kind === kind)
    .flatMap((lane) => lane.segments)
    .flatMap((segment) => {
      const rank = values.indexOf(valueOf(kind, segment));
      return [
        { at: segment.from, rank, by: 1 as const },
        { at: segment.to, rank, by: -1 as const },
      ];
    })
    .sort((a, b) => a.at - b.at);
  const running = values.map(() => 0);
  const segments: Segment[] = [];
  let from: Ms = 0;
  let shown = { rank: -1, count: 0 };
  for (const [i, { at, rank, by }] of edges.entries()) {
    running[rank] = (running[rank] ?? 0) + by;
    if (edges[i + 1]?.at === at) continue; // changes at the same time count as one
    const worst = running.findLastIndex((count) => count > 0);
    const count = running[worst] ?? 0;
    if (worst === shown.rank && count === shown.count) continue;
    const value = values[shown.rank];
    if (value !== undefined) segments.push({ from, to: at, value, detail: { count: shown.count } });
    from = at;
    shown = { rank: worst, count };
  }
  return { kind, subject: '', segments };
};

/** Joins neighbouring segments of a merged lane that are shorter than `stepMs`. The worst of them stands for all. */
export const coarsened = (lane: Lane, stepMs: Ms): Lane => {
  const isShort = ({ from, to }: Segment): boolean => to - from < stepMs;
  const rankOf = ({ value }: Segment): number => VALUES[lane.kind].indexOf(value);
  const segments: Segment[] = [];
  for (const next of lane.segments) {
    const last = segments.at(-1);
    if (last === undefined || last.to !== next.from || !isShort(last) || !isShort(next)) {
      segments.push(next);
      continue;
    }
    const isWorse =
      (rankOf(next) - rankOf(last) || Number(next.detail.count) - Number(last.detail.count)) > 0;
    const { value, detail } = isWorse ? next : last;
    segments[segments.length - 1] = { from: last.from, to: next.to, value, detail };
  }
  return { ...lane, segments };
};
