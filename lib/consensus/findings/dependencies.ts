import type { ClusterState, ClusterStatus } from '#lib/events/projection.ts';
import { effectOf } from '#lib/model/clusters/finding.ts';

import type { Facts } from './facts.ts';
import type { Evidence } from './kind.ts';
import type { Finding, FindingKind } from './registry.ts';

/** `alone`: it tolerates no failure by design. */
type Health = 'unknown' | 'lost' | 'alone' | 'at-risk' | 'well';

const healthOf = (dependency: ClusterStatus | null, hasMargin: boolean): Health => {
  if (dependency === null) return 'unknown';
  const effect = effectOf(dependency);
  if (effect === 'hides') return 'unknown';
  if (effect === 'stops-writes') return 'lost';
  if (!hasMargin || (dependency.quorum?.margin.pessimistic ?? 1) > 0) return 'well';
  return effect === 'none' ? 'alone' : 'at-risk';
};

/** A check for the clusters in `depends_on` that are in one state. */
export const dependenciesThatAre =
  (health: Health) =>
  ({ dependencies, cluster }: Facts): Evidence[] =>
    [...(dependencies ?? [])]
      .filter(([, status]) => healthOf(status, cluster.quorum !== null) === health)
      .map(([dependency]) => ({ dependency }));

const LOSSES: readonly FindingKind[] = ['dependency-lost', 'store-lost', 'no-lock'];

/** A cluster with the ids of its dependencies. It tolerates no more failures than they do, and none while one is lost. */
export const withDependencies = (
  { cluster, dependencies = new Map() }: Facts,
  findings: readonly Finding[],
): ClusterState => {
  const isAnyLost = findings.some(({ kind }) => LOSSES.includes(kind));
  if (dependencies.size === 0 && !isAnyLost) return cluster;
  const { quorum } = cluster;
  const margins = [...dependencies.values()].flatMap((each) =>
    each === null || effectOf(each) === 'hides' ? [] : (each.quorum?.margin ?? []),
  );
  const capped = (view: 'optimistic' | 'pessimistic'): number =>
    Math.min(
      quorum?.margin[view] ?? 0,
      ...margins.map((margin) => Math.max(0, margin[view])),
      isAnyLost ? 0 : Infinity,
    );
  return {
    ...cluster,
    quorum: quorum && {
      ...quorum,
      margin: { optimistic: capped('optimistic'), pessimistic: capped('pessimistic') },
    },
    ...(dependencies.size === 0 ? {} : { dependsOn: [...dependencies.keys()] }),
  };
};
