import type { Place } from '#lib/model/clusters/place.ts';
import { naturally } from '#lib/model/strings/natural.ts';

import type { PlaceKind } from './groups.ts';
import { fitAcross } from './layout.ts';

/** Between the frames of places, in pixels. */
export const PLACE_GAP = 10;

/** Places that the maps of several clusters have in common. */
export interface SharedColumns {
  readonly kind: PlaceKind;
  readonly names: readonly string[];
  /** The most members that a cluster has in each. */
  readonly slots: readonly number[];
  /** The clusters that are drawn in them. */
  readonly clusters: ReadonlySet<string>;
}

/**
 * The places that several clusters are spread across; null: none. A cluster is left out if the place of a member is
 * unknown, if it runs elsewhere, or if its members don't fit.
 * @param places of each cluster's members
 */
export const sharedColumns = (
  places: ReadonlyMap<string, readonly Place[]>,
  width: number,
  kind: PlaceKind,
): SharedColumns | null => {
  let counts = new Map<string, number>();
  const clusters = new Set<string>();
  for (const [cluster, members] of places) {
    const own = Map.groupBy(members, (place) => place[kind] ?? '');
    const isApart = clusters.size > 0 && ![...own.keys()].some((name) => counts.has(name));
    if (own.size === 0 || own.has('') || isApart) continue;
    const wider = new Map(counts);
    for (const [name, { length }] of own) wider.set(name, Math.max(length, counts.get(name) ?? 0));
    if (!fitAcross([...wider.values()], width, PLACE_GAP)) continue;
    counts = wider;
    clusters.add(cluster);
  }
  if (counts.size < 2 || clusters.size < 2) return null;
  const names = naturally([...counts.keys()], (name) => name);
  return { kind, names, slots: names.map((name) => counts.get(name) ?? 0), clusters };
};
