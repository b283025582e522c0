import type { Group } from '#lib/consensus/group.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import type { MonitoredNode } from '../nodes/monitored-node.ts';
import type { EvaluatorOptions } from '../nodes/node-evaluator.ts';
import { createDelays } from './delays.ts';
import type { MonitorReadout } from './series.ts';

const SERIES_MS = 15_000;
const MIN_SERIES_INTERVAL_MS = 1000;
/**
 * Nodes written per call, so that writing thousands of them doesn't delay their heartbeats. Any number of them is written
 * within this many calls, long before the next round.
 */
const MIN_NODES = 50;
const MIN_GROUPS = 10;
const MAX_CALLS = 100;

/**
 * Writes the series of all nodes and groups every 15 seconds, even if nothing about them has changed.
 * @param measure brings the numbers of a group up to date
 */
export const createPeriodicSeries = (
  options: Omit<EvaluatorOptions, 'output'>,
  measure: (group: Group, at: Instant) => void,
) => {
  const { failures, registry, health, isolation, derivedMetrics } = options;
  const delayAt = createDelays(options);
  let wroteAt = -Infinity; // write the first series immediately: rules need them
  /** The nodes still to be written in this round. */
  let rest: MapIterator<[NodeId, MonitoredNode]> = new Map().entries();
  let restOfGroups: MapIterator<[string, Group]> = new Map().entries();
  let wroteMonitor: MonitorReadout = { stallSeconds: 0, delaySeconds: 0, isIsolated: false };
  return {
    /** The monitor's own series are also written as soon as they change. */
    writeDue: (at: Instant, queuedMs: Ms = 0): void => {
      const isDue = at.mono - wroteAt >= SERIES_MS;
      const readout = {
        stallSeconds: health.stallSeconds(),
        delaySeconds: Math.floor(delayAt(at.mono, queuedMs) / 1000),
        isIsolated: isolation.isIsolated(),
      };
      if (
        isDue ||
        readout.stallSeconds !== wroteMonitor.stallSeconds ||
        readout.delaySeconds !== wroteMonitor.delaySeconds ||
        readout.isIsolated !== wroteMonitor.isIsolated
      ) {
        wroteMonitor = readout;
        derivedMetrics.writeMonitor(readout);
      }
      if (isDue) {
        wroteAt = at.mono;
        rest = registry.nodes.entries();
        restOfGroups = registry.groups.entries();
      }
      for (const [node, entry] of rest.take(Math.max(MIN_NODES, Math.ceil(registry.nodes.size / MAX_CALLS))))
        try {
          if (at.mono - entry.seriesAt >= MIN_SERIES_INTERVAL_MS) derivedMetrics.writeNode(entry, at.mono);
        } catch (cause) {
          failures.note({ cluster: null, node, cause }, at);
        }
      for (const [cluster, group] of restOfGroups.take(
        Math.max(MIN_GROUPS, Math.ceil(registry.groups.size / MAX_CALLS)),
      ))
        try {
          measure(group, at);
          derivedMetrics.writeGroup(group);
        } catch (cause) {
          failures.note({ cluster, node: null, cause }, at);
        }
    },
  };
};
