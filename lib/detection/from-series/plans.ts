import type { ClusterPlan } from '#lib/consensus/view/cluster-plan.ts';
import { toNodeId } from '#lib/model/clusters/node.ts';
import type { SeriesSource } from '#lib/systems/series-source.ts';

import type { Plan } from '../plan.ts';

import { instancesOf } from './remembered.ts';
import type { Remembered } from './remembered.ts';

/** Remote write sends in batches, and the store is only read every few seconds. */
const DELAY_MS = 10_000;

/** A cluster takes the place of the plain group of its scrape targets. Otherwise it gets a free name. */
const idOf = (key: string, members: readonly string[], { clusters, nodes }: Plan): string => {
  const plain = clusters.get(
    members.map((node) => nodes.get(node)).find((node) => node?.isSecondary)?.pool ?? '',
  );
  if (plain?.adapter === null && plain.members.every(({ node }) => members.includes(node))) return plain.id;
  const name =
    key
      .toLowerCase()
      .replaceAll(/[^a-z0-9._-]+/g, '-')
      .replace(/^[._-]+/, '')
      .slice(0, 56) || 'cluster';
  let id = name;
  for (let count = 2; clusters.has(id); count += 1) id = `${name}-${count}`;
  return id;
};

/** The plan of a cluster that is known by its series, beside all that is in `plan`. */
export const seriesPlan = (
  { system, rules, isExporter }: SeriesSource,
  cluster: Remembered,
  plan: Plan,
): ClusterPlan => {
  const { key, intervalMs } = cluster;
  const members = instancesOf(cluster).map(toNodeId).sort();
  const timeoutMs = Math.max(intervalMs, DELAY_MS);
  return {
    id: idOf(key || system.id, members, plan),
    system: system.id,
    adapter: {
      ...system,
      // An exporter that stops says nothing about its member.
      liveness: isExporter ? 'none' : 'metrics',
      endpoints: { metrics: { path: '/metrics', parse: 'metrics', intervalMs, timeoutMs, okStatus: [200] } },
      fields: { metrics: rules },
    },
    // Two of these pass before a cluster counts as leaderless, and by then every member was read again.
    electionTimeoutMs: (intervalMs + DELAY_MS) / 2,
    seriesMs: intervalMs + timeoutMs,
    members: members.map((node) => {
      const labels = plan.nodes.get(node)?.labels ?? {};
      return { node, labels, zone: labels.zone ?? null, address: null, names: [], readError: null };
    }),
  };
};
