import { placeOf } from '#lib/model/clusters/place.ts';
import { naturally } from '#lib/model/strings/natural.ts';
import type { NodeRowDto } from '#lib/status/schema.ts';

import type { Member, Side } from './wiring.ts';

export const PLACE_KINDS = ['zone', 'rack', 'host'] as const;
export type PlaceKind = (typeof PLACE_KINDS)[number];

type Nodes = ReadonlyMap<string, Pick<NodeRowDto, 'labels' | 'place'>>;

/** The zone, rack or host of a node; empty: unknown. */
export const placeName = (nodes: Nodes, id: string, kind: PlaceKind): string =>
  placeOf({ id, labels: {}, ...nodes.get(id) })[kind] ?? '';

/** What the members in a frame have in common. */
export type Heading =
  | { readonly kind: 'all' }
  | { readonly kind: 'unplaced' }
  | { readonly kind: 'side'; readonly side: Side }
  /** The name is empty for members without that label. */
  | { readonly kind: PlaceKind; readonly name: string };

/** The labels that tell some of the members apart, from the largest place to the smallest. */
export const placeKindsOf = (members: readonly Pick<Member, 'node'>[], nodes: Nodes): PlaceKind[] =>
  PLACE_KINDS.filter((kind) => new Set(members.map(({ node }) => placeName(nodes, node, kind))).size > 1);

/**
 * Groups by the sides of a partition, if there is one, or else by place. Voters come first, then names decide.
 * @param places those to make groups for, even empty ones; by default, those of the members
 */
export const groupsOf = <M extends Member>(
  members: readonly M[],
  nodes: Nodes,
  sides: readonly Side[],
  by: PlaceKind | undefined,
  places?: readonly string[],
): { readonly heading: Heading; readonly members: readonly M[] }[] => {
  const sorted = naturally(members, ({ node }) => node).toSorted(
    (a, b) => Number(b.membership === 'voter') - Number(a.membership === 'voter'),
  );
  const group = (heading: Heading, has: (node: string) => boolean) => ({
    heading,
    members: sorted.filter(({ node }) => has(node)),
  });
  if (sides.length > 0)
    return [
      ...sides.map((side) => group({ kind: 'side', side }, (node) => side.nodes.includes(node))),
      group({ kind: 'unplaced' }, (node) => sides.every((side) => !side.nodes.includes(node))),
    ].filter((each) => each.members.length > 0);
  if (by === undefined) return [{ heading: { kind: 'all' }, members: sorted }];
  const nameOf = (node: string): string => placeName(nodes, node, by);
  return (places ?? naturally([...new Set(sorted.map(({ node }) => nameOf(node)))], (name) => name)).map(
    (name) => group({ kind: by, name }, (node) => nameOf(node) === name),
  );
};

/** At most `count` members for a small picture: leaders, one of each side, and then those in trouble. */
export const notableOf = <M extends Member>(
  members: readonly M[],
  sides: readonly Side[],
  count: number,
): M[] => {
  const rankOf = ({ node, role, state, agrees, isLagging }: Member): number =>
    [
      role === 'leader',
      sides.some(({ nodes }) => nodes[0] === node),
      state === 'down',
      state !== 'up' || agrees === false || isLagging === true,
      true,
    ].indexOf(true);
  return naturally(members, ({ node }) => node)
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .slice(0, count);
};
