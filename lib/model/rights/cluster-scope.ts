import { labelOf } from '../series/labels.ts';
import type { Labels } from '../series/labels.ts';
import type { Matcher } from '../series/matcher.ts';

/** The clusters that something belongs to. Null: it isn't confined to any, so only editors of everything may change it. */
export type ClusterScope = readonly string[] | null;

/** The clusters that a node is a member of. */
export type ClustersOfNode = (node: string) => readonly string[];

/** The scope of several things together; null if there are none, or one of them isn't confined. */
export const joinScopes = (scopes: readonly ClusterScope[]): ClusterScope =>
  scopes.length === 0 || scopes.some((scope) => scope === null || scope.length === 0)
    ? null
    : [...new Set(scopes.flatMap((scope) => scope ?? []))];

/** Whether an editor of some clusters may change something: all its clusters must be among them. */
export const isWithin = (scope: ClusterScope, clusters: readonly string[]): boolean =>
  scope !== null && scope.length > 0 && scope.every((cluster) => clusters.includes(cluster));

/** An alert belongs to the cluster that it names or, if it names none, to the clusters of its node. */
export const alertScope = (labels: Labels, clustersOf: ClustersOfNode): ClusterScope => {
  const cluster = labelOf(labels, 'cluster');
  return joinScopes([cluster === '' ? clustersOf(labelOf(labels, 'node')) : [cluster]]);
};

/** Texts joined by `|`, without other operators of regular expressions. */
const ALTERNATIVES = /^(?:[\w:@/|-]|\\\.)*$/;

/** All values of a label that matchers can select; null if they can't be listed. */
const valuesOf = (label: string, matchers: readonly Matcher[]): readonly string[] | null => {
  const own = matchers.filter(({ name }) => name === label);
  const exact = own.find(({ op }) => op === '=');
  if (exact !== undefined) return [exact.value];
  const listed = own.find(({ op, value }) => op === '=~' && ALTERNATIVES.test(value));
  return listed?.value.replaceAll('\\', '').split('|') ?? null;
};

/**
 * The clusters of all alerts that matchers can ever select. They must list the values of `cluster`, and those of `node`
 * if `cluster` may be empty.
 * @param external the external label `cluster`, which alerts without their own have when they are matched
 */
export const matchersScope = (
  matchers: readonly Matcher[],
  clustersOf: ClustersOfNode,
  external?: string,
): ClusterScope => {
  const ofNodes = (): ClusterScope => joinScopes((valuesOf('node', matchers) ?? []).map(clustersOf));
  return joinScopes(
    (valuesOf('cluster', matchers) ?? []).map((cluster) => {
      if (cluster === '') return ofNodes();
      return cluster === external ? joinScopes([[cluster], ofNodes()]) : [cluster];
    }),
  );
};

/**
 * An alerting rule belongs to the cluster in its own label `cluster`, because all its alerts get that label. Recording
 * rules belong to none: the rules of other clusters read their series.
 */
export const ruleScope = ({
  kind,
  labels,
}: {
  readonly kind: string;
  readonly labels: Labels;
}): ClusterScope => {
  const cluster = labelOf(labels, 'cluster');
  return kind === 'alert' && cluster !== '' && !cluster.includes('{{') ? [cluster] : null;
};
