import { isLocal } from '#lib/consensus/readings/addresses.ts';
import type { Group } from '#lib/consensus/group.ts';
import type { ClusterPlan } from '#lib/consensus/view/cluster-plan.ts';
import { sameSet } from '#lib/consensus/readings/statement.ts';

import { instancesOf, sourceOf } from './remembered.ts';
import type { Remembered } from './remembered.ts';

/** How long a job may fail before another one with the same members takes its place. */
const FAILING_MS = 60_000;

const systemOf = (cluster: Remembered): string | undefined => sourceOf(cluster)?.system.id;

/** Whether a plan probes the system of a cluster. */
export const probesSystemOf = (plan: ClusterPlan | undefined, cluster: Remembered): boolean =>
  plan !== undefined &&
  plan.seriesMs === undefined &&
  [plan.system, `${plan.system}-jmx`].includes(systemOf(cluster) ?? '');

const hostsOf = (addresses: readonly string[]): string[] =>
  addresses.map((address) => address.replace(/:\d+$/, ''));

/** Systems whose metrics have neither the port that is probed nor an id. */
const BY_HOSTS = new Set<string | undefined>(['zookeeper', 'kafka-jmx', 'mongodb']);

/** Whether a group probes a member of a cluster. */
export const probesMemberOf = (group: Group, cluster: Remembered): boolean =>
  probesSystemOf(group.plan, cluster) &&
  group.plan.members.some(({ node, address }) =>
    cluster.members.some(
      ({ id, instance }) => instance === address || (id !== null && id === group.known(node).otherId),
    ),
  );

/** Whether a plan probes the same system on the same hosts, where series show no other cluster of it. */
export const probesHostsOf = (
  plan: ClusterPlan,
  cluster: Remembered,
  all: readonly Remembered[],
): boolean => {
  if (!probesSystemOf(plan, cluster) || !BY_HOSTS.has(systemOf(cluster))) return false;
  const hosts = hostsOf(
    plan.members.map(({ address }) => (address === null || isLocal(address) ? '' : address)),
  );
  const there = all.filter(
    (each) => probesSystemOf(plan, each) && sameSet(hostsOf(instancesOf(each)), hosts),
  );
  return there.length === 1 && there[0] === cluster;
};

const contains = (whole: Remembered, part: Remembered): boolean => {
  if (whole === part || whole.site !== part.site || whole.source !== part.source) return false;
  const isShared = ({ id, instance }: Remembered['members'][number]): boolean =>
    whole.members.some((other) =>
      id !== null && other.id !== null ? id === other.id : instance === other.instance,
    );
  return part.members.every(isShared);
};

/** Leaves out the clusters whose members are all scraped by another job too. Of two equal ones, the first stays. */
export const distinct = (all: readonly Remembered[]): Remembered[] => {
  const replaces = (a: Remembered, b: Remembered): boolean =>
    b.readAt - a.readAt <= FAILING_MS + a.intervalMs && contains(a, b);
  // There may be thousands, so only those with a common member at one site are compared.
  const namesOf = ({ site, members }: Remembered): string[] =>
    members.flatMap(({ id, instance }) => [`${site} ${instance}`, `${site} ${id ?? instance}`]);
  const byName = new Map<string, Set<Remembered>>();
  const kept = new Set<Remembered>();
  for (const next of all) {
    const rivals = namesOf(next).flatMap((name) => [...(byName.get(name)?.intersection(kept) ?? [])]);
    if (rivals.some((each) => replaces(each, next))) continue;
    for (const each of rivals) if (replaces(next, each)) kept.delete(each);
    kept.add(next);
    for (const name of namesOf(next)) byName.set(name, (byName.get(name) ?? new Set<Remembered>()).add(next));
  }
  return [...kept];
};
