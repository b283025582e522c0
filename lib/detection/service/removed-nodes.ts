import type { Projection } from '#lib/events/projection.ts';
import type { SelectSeries } from '#lib/metrics/service/samples.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';

import { nodeLabelSets } from '../series/series.ts';

/** As far as rules look back. */
const LOOKBACK_MS: Ms = 300_000;
/** A node has one of these, which name their monitor, once it was probed or heard. */
const MARKERS = ['quorate_probe_success', 'quorate_node_silent_seconds'];

/**
 * The series that a monitor wrote lately for nodes that the stored status no longer has. Another replica has removed
 * those while this one was down, so nothing has ended their series here, and rules would alert on their last state.
 */
export const seriesOfRemovedNodes = async (
  select: SelectSeries,
  { nodes }: Projection,
  monitor: string,
  now: Ms,
): Promise<Labels[]> => {
  const isRemoved = (labels: Labels): boolean => labels.monitor === monitor && !nodes.has(labels.node ?? '');
  const found = await Promise.all(MARKERS.map((name) => select(name, isRemoved, now - LOOKBACK_MS, now)));
  const removed = new Map(found.flat().map(({ labels }) => [labels.node ?? '', labels]));
  return [...removed].flatMap(([id, labels]) => nodeLabelSets({ id, labels }, monitor));
};
