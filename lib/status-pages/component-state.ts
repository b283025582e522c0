import type { Effect } from '#lib/model/clusters/finding.ts';
import { effectOf, findingsIn } from '#lib/model/clusters/finding.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';
import { maintenanceOf } from '#lib/status/summaries/availability.ts';

import type { ComponentState } from './public-status.ts';

const STATES: Readonly<Record<Effect, ComponentState>> = {
  'stops-writes': 'outage',
  'stops-some-writes': 'partial-outage',
  hides: 'unknown',
  'harms-data': 'degraded',
  endangers: 'degraded',
  slows: 'degraded',
  weakens: 'degraded',
  none: 'operational',
};

/** Whether clients notice a fault of a cluster that works: it is slow, has lost data, or all its addresses are unwell. */
const isNoticed = ({ verdict, summary }: ClusterRowDto): boolean =>
  findingsIn(verdict).some(
    ({ kind, effect }) =>
      effect === 'slows' ||
      effect === 'harms-data' ||
      (kind === 'nodes-degraded' && summary.nodes.up === (summary.degradedNodes ?? 0)),
  );

/**
 * What the public learns of a cluster.
 * @param showsLostRedundancy whether it also learns of failures and maintenance that other members make up for
 */
export const componentState = (cluster: ClusterRowDto, showsLostRedundancy: boolean): ComponentState => {
  const { maintenance } = maintenanceOf(cluster, cluster.verdict.level);
  if (maintenance === 'down' || (maintenance === 'partial' && showsLostRedundancy)) return 'maintenance';
  const state = STATES[effectOf(cluster.verdict)];
  return state !== 'degraded' || showsLostRedundancy || isNoticed(cluster) ? state : 'operational';
};
