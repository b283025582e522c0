import { quadtree } from 'd3-quadtree';
import { useMemo, useState } from 'react';

import { useCanvas } from '#components/charts/use-canvas.ts';
import { useWidth } from '#components/charts/use-width.ts';
import { useTranslations } from '#components/translations.tsx';
import type { NodeRowDto } from '#lib/status/schema.ts';
import type { Fleet } from '#lib/view/topology/fleet.ts';
import { honeycombOf } from '#lib/view/topology/honeycomb.ts';
import type { Hexagon } from '#lib/view/topology/honeycomb.ts';
import type { Colouring } from '#lib/view/topology/appearance.ts';
import { neighbour } from '#lib/view/topology/neighbour.ts';

import { HexagonNote } from './hexagon-note.tsx';
import { useDrawing } from './use-drawing.ts';

const MIN_WIDTH = 120;

export interface FleetMapProps {
  readonly name: string;
  readonly fleet: Fleet;
  readonly members: ReadonlyMap<string, NodeRowDto>;
  readonly colouring: Colouring;
  /** The selected node or place, drawn with a ring. If the node isn't drawn itself, its place gets the ring. */
  readonly selected: string | null;
  /** Also gets a ring: the node under the pointer in a list next to the map. */
  readonly pointed?: string | null;
  /** Null if the map is read-only. */
  readonly onSelect: ((id: string | null) => void) | null;
  readonly onOpen?: (node: string) => void;
  /** Further nodes with a ring. A click or Space calls `onPick`. */
  readonly picked?: readonly string[];
  readonly onPick?: ((node: string) => void) | undefined;
}

/** A large group as hexagons at fixed positions, on a canvas. The table contains the same data. */
export const FleetMap = ({
  name,
  fleet,
  members,
  colouring,
  selected,
  pointed = null,
  onSelect,
  onOpen,
  picked = [],
  onPick,
}: FleetMapProps) => {
  const t = useTranslations();
  const [holder, width] = useWidth<HTMLDivElement>();
  const [open, setOpen] = useState<string | null>(null);
  const [hovered, setHovered] = useState<string | null>(null);
  const honeycomb = useMemo(() => honeycombOf(fleet, Math.max(MIN_WIDTH, width), open), [fleet, width, open]);
  const byId = useMemo(
    () => new Map(honeycomb.hexagons.map((hexagon) => [hexagon.id, hexagon])),
    [honeycomb],
  );
  /** Maps each node to its place, where a hexagon represents the whole place. */
  const placeOf = useMemo(
    () =>
      new Map(
        [...honeycomb.places.values()].flatMap((place) =>
          place.nodes.map((node) => [node, place.id] as const),
        ),
      ),
    [honeycomb],
  );
  const tree = useMemo(
    () =>
      quadtree<Hexagon>()
        .x((hexagon) => hexagon.x)
        .y((hexagon) => hexagon.y)
        .addAll([...honeycomb.hexagons]),
    [honeycomb],
  );
  const marked = [selected, pointed, open, hovered, ...picked].flatMap((id) =>
    id === null ? [] : [byId.has(id) ? id : (placeOf.get(id) ?? id)],
  );
  const draw = useDrawing(honeycomb, fleet.kind, members, colouring, [...new Set(marked)]);
  const canvas = useCanvas(width === 0 ? 0 : honeycomb.width, honeycomb.height, draw);

  const at = (event: React.MouseEvent): Hexagon | null => {
    const box = canvas.current?.getBoundingClientRect();
    if (box === undefined) return null;
    const [x, y] = [event.clientX - box.left, event.clientY - box.top];
    const near = tree.find(x, y, NEAR);
    return near !== undefined && Math.hypot(near.x - x, near.y - y) <= near.radius * REACH ? near : null;
  };
  /** Expands a place on the map, or picks or opens a node. */
  const activate = (hexagon: Hexagon | undefined): void => {
    if (hexagon === undefined) return;
    if (hexagon.isPlace) setOpen(open === hexagon.id ? null : hexagon.id);
    else (onPick ?? onOpen)?.(hexagon.id);
  };
  const noted = byId.get(hovered ?? selected ?? '');
  const label = {
    name,
    count: members.size,
    colour: t(`fleet.colour.${colouring === 'place' ? fleet.kind : colouring}`),
  };
  return (
    <div ref={holder} className="relative w-full">
      {/* Until the width is known, the canvas would have the wrong height and shift the page. */}
      {width > 0 && (
        <canvas
          ref={canvas}
          role="img"
          {...(onSelect === null ? {} : { tabIndex: 0 })}
          aria-label={t(onSelect === null ? 'fleet.map-image' : 'fleet.map-label', label)}
          data-testid="fleet-map"
          data-shapes={honeycomb.hexagons.length}
          data-selected={selected ?? ''}
          className="block"
          style={{ width: honeycomb.width, height: honeycomb.height }}
          onPointerMove={(event) => {
            if (onSelect !== null && event.pointerType === 'mouse') setHovered(at(event)?.id ?? null);
          }}
          onPointerLeave={() => setHovered(null)}
          onClick={(event) => {
            if (onSelect === null) return;
            const hexagon = at(event);
            onSelect(hexagon?.id ?? null);
            if (hexagon !== null && (hexagon.isPlace || onPick !== undefined)) activate(hexagon);
          }}
          onDoubleClick={(event) => {
            const hexagon = at(event);
            if (hexagon?.isPlace === false && onPick === undefined) activate(hexagon);
          }}
          onKeyDown={(event) => {
            if (onSelect === null) return;
            if (event.key.startsWith('Arrow')) {
              event.preventDefault();
              const id = neighbour(honeycomb.hexagons, selected, event.key);
              if (id !== null) onSelect(id);
            } else if (event.key === 'Enter' || (event.key === ' ' && onPick !== undefined)) {
              event.preventDefault();
              activate(byId.get(selected ?? ''));
            } else if (event.key === 'Escape') onSelect(null);
          }}
        />
      )}
      {onSelect !== null && noted !== undefined && (
        <HexagonNote
          hexagon={noted}
          place={honeycomb.places.get(noted.id) ?? null}
          node={members.get(noted.id) ?? null}
          members={members}
          kind={fleet.kind}
          width={honeycomb.width}
          isPinned={noted.id === selected && hovered === null}
        />
      )}
    </div>
  );
};

/** The maximum distance of a pointer from a hexagon's center, in pixels and relative to its radius. */
const NEAR = 24;
const REACH = 1.1;
