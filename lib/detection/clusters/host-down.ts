import type { Projection } from '#lib/events/projection.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { placeOf } from '#lib/model/clusters/place.ts';

/** Whether another node shows that the host of a silent node is down: it takes no connections, and nobody hears anything there. */
export const isHostDown = (nodes: Projection['nodes'], id: NodeId): boolean => {
  const own = nodes.get(id);
  const { host, zone } = own === undefined ? {} : placeOf(own);
  if (host === undefined) return false;
  const there = nodes
    .values()
    .filter((node) => placeOf(node).host === host && placeOf(node).zone === zone)
    .toArray();
  return (
    there.some(({ state, accepts }) => state === 'down' && accepts === false) &&
    there.every(({ state, flags }) => state !== 'up' && state !== 'recovering' && !flags.includes('withheld'))
  );
};
