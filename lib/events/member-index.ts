import type { ClusterId } from '#lib/model/clusters/node.ts';

import type { Projection } from './projection.ts';

/** By the clusters of a projection. A thousand alerts can't each search a thousand clusters. */
const indexes = new WeakMap<Projection['clusters'], ReadonlyMap<string, readonly ClusterId[]>>();

/** Call it when clusters or their members change. */
export const outdateMemberIndex = (clusters: Projection['clusters']): void => void indexes.delete(clusters);

/** The clusters of each member, by its id, its name, its address and its label `instance`. */
export const memberIndexOf = ({
  clusters,
  nodes,
}: Pick<Projection, 'clusters' | 'nodes'>): ReadonlyMap<string, readonly ClusterId[]> => {
  const known = indexes.get(clusters);
  if (known !== undefined) return known;
  const index = new Map<string, readonly ClusterId[]>();
  for (const { id, members } of clusters.values()) {
    const alone = [id];
    for (const { node } of members) {
      const { name = node, address = node, labels } = nodes.get(node) ?? {};
      for (const each of [node, name, address, labels?.instance ?? node]) {
        const others = index.get(each);
        if (others?.at(-1) !== id) index.set(each, others === undefined ? alone : [...others, id]);
      }
    }
  }
  indexes.set(clusters, index);
  return index;
};
