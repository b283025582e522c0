import type { NodeRowDto } from '#lib/status/schema.ts';
import type { Colouring } from '#lib/view/topology/appearance.ts';

import { ColourChoice } from './colour-choice.tsx';
import { FleetLegend } from './fleet-legend.tsx';
import { FleetMap } from './fleet-map.tsx';
import type { FleetMapProps } from './fleet-map.tsx';
import { useFleetMap } from './use-fleet.ts';

/** The map of a group that is too large to label each member, with its legend. */
export const LargeMap = ({
  name,
  members,
  colouring = 'phi',
  onColour = null,
  selected = null,
  onSelect = null,
  onOpen = () => undefined,
  ...picking
}: Pick<FleetMapProps, 'picked' | 'onPick'> & {
  name: string;
  members: ReadonlyMap<string, NodeRowDto>;
  colouring?: Colouring;
  /** Null if the coloring can't be changed here. */
  onColour?: ((colouring: Colouring) => void) | null;
  selected?: string | null;
  /** Null if the map is read-only. */
  onSelect?: ((id: string | null) => void) | null;
  onOpen?: (node: string) => void;
}) => {
  const { fleet, counts, limit } = useFleetMap(members, colouring);
  return (
    <>
      <div className="mb-4 flex flex-wrap items-center gap-x-5 gap-y-3">
        {onColour !== null && <ColourChoice kind={fleet.kind} colouring={colouring} onChoose={onColour} />}
        <FleetLegend counts={counts} colouring={colouring} limit={limit} />
      </div>
      <FleetMap {...{ name, fleet, members, colouring, selected, onSelect, onOpen }} {...picking} />
    </>
  );
};
