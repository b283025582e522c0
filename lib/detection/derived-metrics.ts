import type { Group } from '#lib/consensus/group.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Output } from './output.ts';
import {
  clusterSeries,
  consumerSeries,
  jobSeries,
  memberSeries,
  monitorSeries,
  nodeLabelSets,
  nodeSeries,
  verdictSeries,
} from './series/series.ts';
import type { MonitorReadout } from './series/series.ts';
import type { createSkews } from './series/skews.ts';
import { judgedNodeOf } from './nodes/monitored-node.ts';
import type { MonitoredNode, Written } from './nodes/monitored-node.ts';

type Write = (out: (name: string, labels: Labels, value: number) => void) => void;

/** Whether a label set consists of this name and these labels. */
const isSame = (known: Labels, name: string, more: Labels): boolean => {
  let count = 1;
  for (const label in more) {
    if (known[label] !== more[label]) return false;
    count += 1;
  }
  return known.__name__ === name && Object.keys(known).length === count;
};

/** Whether the observer of a target with `via` leaves its state open; null: it has none. */
interface Unobserved {
  readonly node: (entry: MonitoredNode, at: Ms) => boolean | null;
  readonly group: (group: Group) => boolean | null;
}

/** Writes derived metrics as series, and marks those without a current value as stale. */
export const createDerivedMetrics = (
  monitor: string,
  output: Output,
  unobserved?: Unobserved,
  skewOf?: ReturnType<typeof createSkews>,
) => {
  const written = new Map<string, Written>();
  const writtenOf = (subject: string): Written => {
    const last = written.get(subject) ?? { labelSets: [], at: -Infinity };
    written.set(subject, last);
    return last;
  };
  const put = (last: Written, values: readonly { labels: Labels; value: number }[]): void => {
    const before = last.labelSets;
    let stale: Labels[] = [];
    if (values.length !== before.length || values.some(({ labels }, i) => labels !== before[i])) {
      const now = values.map(({ labels }) => labels);
      const keys = new Set(before.length === 0 ? [] : now.map(labelsKey));
      stale = before.filter((labels) => !keys.has(labelsKey(labels)));
      last.labelSets = now;
    }
    // An end with the timestamp of a value would end nothing.
    last.at = Math.max(output.instant(), last.at + Number(stale.length > 0));
    output.addSeries({ at: last.at, values, stale });
  };
  const batch = (subject: string, write: Write): void => {
    const last = writtenOf(subject);
    const values: { labels: Labels; value: number }[] = [];
    write((name, more, value) => {
      const known = last.labelSets[values.length];
      const labels = known !== undefined && isSame(known, name, more) ? known : { __name__: name, ...more };
      values.push({ labels, value });
    });
    put(last, values);
  };
  const end = (subject: string): void => {
    if (written.has(subject)) batch(subject, () => undefined);
    written.delete(subject);
  };
  return {
    /** @param at monotonic */
    writeNode: (entry: MonitoredNode, at: Ms): void => {
      const node = judgedNodeOf(entry, output.projection(), at);
      if (node === null) return;
      const last = entry.runtime.last();
      const phi = entry.peakPhi ?? node.phi;
      const { status } = node;
      if (entry.series?.of !== status.labels)
        entry.series = {
          of: status.labels,
          written: writtenOf(`n:${status.id}`),
          labelSets: nodeLabelSets(status, monitor),
        };
      const readout = {
        node,
        phi,
        silentMs: entry.runtime.silenceMs(at),
        timeToDownMs: entry.runtime.timeToDownMs(at),
        lastOutcome: last?.outcome ?? null,
        lastRttMs: last?.rttMs ?? null,
        expiries: entry.expiries,
        isLooping: entry.runtime.conditions.stability.isLooping(),
        skewMs: skewOf?.(entry, output.now()),
        isSecondary: entry.runtime.plan.isSecondary === true,
      };
      const values = nodeSeries(readout, entry.series.labelSets);
      // In the same batch, so that no rule sees the other series without it.
      const isUnobserved = unobserved?.node(entry, at) ?? null;
      if (isUnobserved !== null)
        values.unshift({
          labels: {
            ...entry.series.labelSets[0],
            __name__: 'quorate_node_unobserved',
            cluster: entry.runtime.plan.pool,
          },
          value: Number(isUnobserved),
        });
      put(entry.series.written, values);
      entry.peakPhi = null;
      entry.seriesAt = at;
      entry.seriesPhi = phi;
    },
    writeGroup: (group: Group): void => {
      const status = group.status();
      const isUnobserved = unobserved?.group(group) ?? null;
      if (status === null && isUnobserved === null) return;
      batch(`c:${group.plan.id}`, (out) => {
        if (isUnobserved !== null)
          out('quorate_cluster_unobserved', { cluster: group.plan.id }, Number(isUnobserved));
        if (status === null) return;
        clusterSeries({ status, ...group.numbers(), mostSuspect: null }, group.leaderChanges(), out);
        consumerSeries(status.id, group.consumers(), out);
        memberSeries(status, group.metrics(), out);
        if (status.system === 'heartbeats') jobSeries(status, out);
        else {
          verdictSeries(status, group.clients(), out);
          out('quorate_cluster_unreadable_members', { cluster: status.id }, group.unreadable());
        }
        if (status.leader !== null)
          out(
            'quorate_cluster_restarted_leaders',
            { cluster: status.id },
            group.memory.leaderChanges.restarted(),
          );
        const unclean = group.uncleanElections();
        if (unclean !== null) out('quorate_cluster_unclean_elections_total', { cluster: status.id }, unclean);
      });
    },
    /** Ends the series of a node that is no longer monitored, or rules would see its last state for minutes. */
    endNode: (id: NodeId): void => end(`n:${id}`),
    endGroup: (id: string): void => end(`c:${id}`),
    writeMonitor: (readout: MonitorReadout): void =>
      batch('m', (out) => monitorSeries(monitor, readout, out)),
  };
};

export type DerivedMetrics = ReturnType<typeof createDerivedMetrics>;
