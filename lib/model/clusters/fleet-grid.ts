import { compareNaturally } from '../strings/natural.ts';
import { PLACE_LABELS } from './failure-domain.ts';
import { placeOf } from './place.ts';
import { shownState } from './shown.ts';

export type ColumnKind = (typeof PLACE_LABELS)[number];
type Node = Parameters<typeof placeOf>[0] & Parameters<typeof shownState>[0];

/** A zone, rack or host on the fleet map. */
export interface Column {
  readonly name: string;
  /** Whether all its nodes are down, in all clusters. */
  readonly isDown: boolean;
}

/** The kinds of place that some node has, the largest first. Those that tell no nodes apart come last. */
export const columnKinds = (nodes: readonly Node[]): ColumnKind[] => {
  const places = nodes.map(placeOf);
  const counts = PLACE_LABELS.toReversed().map((kind) => ({
    kind,
    count: new Set(places.flatMap((place) => place[kind] ?? [])).size,
  }));
  return [...counts.filter(({ count }) => count > 1), ...counts.filter(({ count }) => count === 1)].map(
    ({ kind }) => kind,
  );
};

/**
 * The places of some nodes, by name. If not all fit, those with the most failures and nodes are kept.
 * @param all the nodes of the whole fleet
 */
export const columnsOf = (
  shown: readonly Node[],
  all: readonly Node[],
  kind: ColumnKind,
  most: number,
): Column[] => {
  const everywhere = Map.groupBy(all, (node) => placeOf(node)[kind]);
  const failed = (nodes: readonly Node[]): number =>
    nodes.filter((node) => shownState(node) === 'down').length;
  return [...Map.groupBy(shown, (node) => placeOf(node)[kind])]
    .flatMap(([name, own]) => (name === undefined ? [] : { name, own }))
    .sort(
      (a, b) =>
        failed(b.own) - failed(a.own) || b.own.length - a.own.length || compareNaturally(a.name, b.name),
    )
    .slice(0, most)
    .map(({ name, own }) => {
      const nodes = everywhere.get(name) ?? own;
      return { name, isDown: nodes.length > 1 && failed(nodes) === nodes.length };
    })
    .sort((a, b) => compareNaturally(a.name, b.name));
};

/** Puts each cluster below the first one that it needs. Such a family takes the place of its first member. */
export const withDependents = <
  T extends { readonly id: string; readonly dependsOn?: readonly string[] | undefined },
>(
  clusters: readonly T[],
): { readonly cluster: T; readonly depth: number }[] => {
  const byId = new Map(clusters.map((cluster) => [cluster.id, cluster]));
  const parentOf = ({ dependsOn = [] }: T): T | undefined =>
    dependsOn.map((id) => byId.get(id)).find((each) => each !== undefined);
  const children = Map.groupBy(clusters, parentOf);
  const depths = new Map<T, number>();
  const add = (cluster: T, depth: number): void => {
    if (depths.has(cluster)) return;
    depths.set(cluster, depth);
    for (const child of children.get(cluster) ?? []) add(child, depth + 1);
  };
  for (const cluster of clusters) {
    // During a reload, old and new statuses may form a circle.
    const ancestors = new Set([cluster]);
    for (const each of ancestors) ancestors.add(parentOf(each) ?? each);
    add([...ancestors].at(-1) ?? cluster, 0);
  }
  return [...depths].map(([cluster, depth]) => ({ cluster, depth }));
};

/** The largest kind of which a place is down, so that a lost host is a red column, too. */
export const tellingKind = (
  kinds: readonly ColumnKind[],
  shown: readonly Node[],
  all: readonly Node[],
): ColumnKind | undefined => {
  const down = shown.filter(({ state }) => state === 'down');
  return (
    kinds.find((kind) => down.length > 1 && columnsOf(down, all, kind, 1)[0]?.isDown === true) ?? kinds[0]
  );
};
