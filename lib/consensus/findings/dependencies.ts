import type { ClusterState, ClusterStatus } from '#lib/events/projection.ts';
import { findingIn } from '#lib/model/clusters/finding.ts';
import type { FindingKind } from '#lib/model/clusters/finding.ts';
import { isPlanned } from '#lib/model/clusters/shown.ts';

import { effectOf } from '../verdict/ranking.ts';
import { about } from './facts.ts';
import type { Facts, Finding } from './facts.ts';

const kindOf = (dependency: ClusterStatus | null, hasMargin: boolean): FindingKind | null => {
  if (dependency === null || dependency.level === 'unknown') return 'dependency-unknown';
  if (dependency.level === 'lost') return 'dependency-lost';
  if (!hasMargin || (dependency.quorum?.margin.pessimistic ?? 1) > 0) return null;
  return dependency.level === 'healthy' ? 'dependency-alone' : 'dependency-at-risk';
};

/** The members that can't reach their store, if that is the leader or all that answer. */
const withoutStore = ({ view, known }: Facts): Finding[] => {
  const answering = [...(view?.outlook.statedBy.keys() ?? [])].sort();
  const lost = answering.filter((node) => known?.(node).isStoreLost === true);
  return about(
    'store-lost',
    lost.length === answering.length || lost.includes(view?.leader.node ?? '') ? lost : [],
  );
};

/** What follows from the clusters in `depends_on`, and from what the members say about their store. */
export const checkDependencies = (facts: Facts): Finding[] => [
  ...[...(facts.dependencies ?? [])].flatMap(([dependency, status]) => {
    const kind = kindOf(status, facts.cluster.quorum !== null);
    return kind === null ? [] : { kind, dependency };
  }),
  ...withoutStore(facts),
];

/** Adds the maintenance of dependencies if nothing else is wrong. A failure in one of them isn't excused by any maintenance. */
export const withPlannedDependencies = ({ dependencies }: Facts, findings: Finding[]): Finding[] => {
  const exposing = findings.flatMap(({ kind, dependency = '' }) =>
    kind === 'dependency-at-risk' ? (dependencies?.get(dependency) ?? []) : [],
  );
  if (!exposing.every(isPlanned)) return findings.filter(({ kind }) => kind !== 'maintenance');
  const isOnlyExposed = findings.every(
    (each) =>
      each.kind === 'dependency-at-risk' || (each.kind !== 'maintenance' && effectOf(each) === 'none'),
  );
  const subjects = exposing.flatMap(
    (each) => each.findings?.find(({ kind }) => kind === 'maintenance')?.subjects ?? [],
  );
  return isOnlyExposed ? [...about('maintenance', subjects), ...findings] : findings;
};

/** A cluster with the ids of its dependencies. It tolerates no more failures than they do, and none while one is lost. */
export const withDependencies = (
  { cluster, dependencies = new Map() }: Facts,
  findings: readonly Finding[],
): ClusterState => {
  const isAnyLost = (['dependency-lost', 'store-lost', 'no-lock'] as const).some((kind) =>
    findingIn({ findings }, kind),
  );
  if (dependencies.size === 0 && !isAnyLost) return cluster;
  const { quorum } = cluster;
  const margins = [...dependencies.values()].flatMap((each) =>
    each?.level === 'unknown' ? [] : (each?.quorum?.margin ?? []),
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
