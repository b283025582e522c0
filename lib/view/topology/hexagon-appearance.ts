import type { Fleet } from './fleet.ts';
import type { Honeycomb } from './honeycomb.ts';
import { countAppearances, isAbnormal, appearanceOf, worstAppearance } from './appearance.ts';
import type { Colouring, Appearance, NodeAppearance } from './appearance.ts';

export interface HexagonAppearance {
  readonly appearance: Appearance;
  /** Whether the node, or a place's worst node, is down. Colored by place, a node can look worse than it is. */
  readonly isDown: boolean;
  /** For a place: how many of its nodes are down or suspect. */
  readonly abnormal: number;
}

type Rows = ReadonlyMap<string, NodeAppearance>;

const NOWHERE: NodeAppearance = { status: 'unknown', phi: null };
const isDownAppearance = (appearance: Appearance): boolean => appearance === 'phi-4' || appearance === 'down';
const appearancesIn = (ids: readonly string[], rows: Rows, colouring: Colouring): Appearance[] =>
  ids.map((id) => appearanceOf(rows.get(id) ?? NOWHERE, colouring));

/** The appearance of each hexagon, in the honeycomb's order. */
export const hexagonAppearances = (
  { hexagons, places, zones }: Honeycomb,
  rows: Rows,
  colouring: Colouring,
): HexagonAppearance[] => {
  const worstOfNode = new Map<string, Appearance>();
  if (colouring === 'place')
    for (const place of zones.flatMap((zone) => zone.places)) {
      const worst = worstAppearance(appearancesIn(place.nodes, rows, colouring));
      for (const id of place.nodes) worstOfNode.set(id, worst);
    }
  return hexagons.map(({ id, isPlace }) => {
    if (!isPlace) {
      const own = appearanceOf(rows.get(id) ?? NOWHERE, colouring);
      return { appearance: worstOfNode.get(id) ?? own, isDown: isDownAppearance(own), abnormal: 0 };
    }
    const ids = places.get(id)?.nodes ?? [];
    const appearance = worstAppearance(appearancesIn(ids, rows, colouring));
    return {
      appearance,
      isDown: isDownAppearance(appearance),
      abnormal: ids.filter((node) => isAbnormal(rows.get(node) ?? NOWHERE)).length,
    };
  });
};

/** The number of nodes per appearance or, when coloring by place, the number of places. */
export const legendCounts = (
  fleet: Fleet,
  rows: Rows,
  colouring: Colouring,
): ReadonlyMap<Appearance, number> => {
  const places = fleet.zones.flatMap((zone) => zone.places);
  return countAppearances(
    colouring === 'place'
      ? places.map((place) => worstAppearance(appearancesIn(place.nodes, rows, colouring)))
      : places.flatMap((place) => appearancesIn(place.nodes, rows, colouring)),
  );
};
