import type { NodeRowDto } from '#lib/status/schema.ts';

import { FleetLegend } from './fleet-legend.tsx';
import { FleetMap } from './fleet-map.tsx';
import { useFleetMap } from './use-fleet.ts';

/** The map of a group that is too large to label each member, with its legend. */
export const LargeMap = ({
  name,
  members,
  selected = null,
  onSelect = null,
  onOpen = () => undefined,
}: {
  name: string;
  members: ReadonlyMap<string, NodeRowDto>;
  selected?: string | null;
  /** Null if the map is read-only. */
  onSelect?: ((id: string | null) => void) | null;
  onOpen?: (node: string) => void;
}) => {
  const colouring = 'phi';
  const { fleet, counts } = useFleetMap(members, colouring);
  return (
    <>
      <div className="mb-4 flex flex-wrap items-center gap-x-5 gap-y-3">
        <FleetLegend counts={counts} colouring={colouring} />
      </div>
      <FleetMap {...{ name, fleet, members, selected, onSelect, onOpen }} colouring={colouring} />
    </>
  );
};
