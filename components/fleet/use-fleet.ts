import { useMemo } from 'react';

import type { NodeRowDto } from '#lib/status/schema.ts';
import type { Colouring } from '#lib/view/topology/appearance.ts';
import { fleetOf } from '#lib/view/topology/fleet.ts';
import type { Fleet } from '#lib/view/topology/fleet.ts';
import { legendCounts } from '#lib/view/topology/hexagon-appearance.ts';

import { useKept } from './use-kept.ts';

/** The members of a group in the current snapshot. */
export const useMembers = (
  nodes: ReadonlyMap<string, NodeRowDto>,
  cluster: string,
): ReadonlyMap<string, NodeRowDto> =>
  useMemo(
    () =>
      new Map([...nodes].filter(([, node]) => node.clusters.some((membership) => membership.id === cluster))),
    [nodes, cluster],
  );

/** The map of some members, with the numbers in its legend. */
export const useFleetMap = (members: ReadonlyMap<string, NodeRowDto>, colouring: Colouring) => {
  const fleet = useFleet(members);
  const counts = useMemo(() => legendCounts(fleet, members, colouring), [fleet, members, colouring]);
  return { fleet, counts };
};

/** The positions of the members, recalculated only when a member is added, removed or moved. */
const useFleet = (members: ReadonlyMap<string, NodeRowDto>): Fleet => {
  const all = useMemo(() => [...members.values()], [members]);
  const shape = useMemo(
    () =>
      all
        .map(
          ({ id, name, labels: { zone = '', rack = '', host = '' } }) =>
            `${id}\t${name}\t${zone}\t${rack}\t${host}`,
        )
        .join('\n'),
    [all],
  );
  const kept = useKept(all, shape);
  return useMemo(() => fleetOf(kept), [kept]);
};
