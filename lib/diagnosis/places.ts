import type { NodeStatus } from '#lib/events/projection.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';

/** Minimum numbers of nodes: with fewer, a common failure domain may be a coincidence. */
const MIN_SIZE = 2;
const MIN_NAMED = 3;

/** The labels that locate a node. */
type Placed = Pick<NodeStatus, 'labels'>;

/** The failure domains of a node, smallest first. Hosts and racks in different zones may have the same name. */
const placesOf = ({ labels: { host, rack, zone = '' } }: Placed): readonly (readonly [string, string])[] => [
  ...(host === undefined ? [] : [[`host ${host}`, zone] as const]),
  ...(rack === undefined ? [] : [[`rack ${rack}`, zone] as const]),
  ...(zone === '' ? [] : [[`zone ${zone}`, ''] as const]),
];
/** Can be cached by object, since a node's status is replaced when it changes, never modified. */
const keysByNode = new WeakMap<Placed, readonly string[]>();
const keyOf = ([place, zone]: readonly [string, string]): string => `${zone}\u0000${place}`;

const keysOf = (node: Placed): readonly string[] => {
  const known = keysByNode.get(node);
  if (known !== undefined) return known;
  const keys = placesOf(node).map(keyOf);
  keysByNode.set(node, keys);
  return keys;
};

/**
 * Finds hosts, racks and zones with at least two nodes, all of which have failed: they share one cause.
 * @returns a function that lists those that a node belongs to
 */
export const failedDomains = (
  nodes: Iterable<NodeStatus>,
  isBad: (node: NodeStatus) => boolean,
): ((node: NodeId) => readonly string[]) => {
  const tallies = new Map<string, { bad: number; all: number }>();
  const found = new Map<NodeId, readonly string[]>();
  for (const node of nodes) {
    const bad = isBad(node);
    const places = keysOf(node);
    for (const place of places) {
      const tally = tallies.get(place) ?? { bad: 0, all: 0 };
      tallies.set(place, tally);
      tally.all += 1;
      if (bad) tally.bad += 1;
    }
    if (bad) found.set(node.id, places);
  }
  const hasFailed = (place: string): boolean => {
    const { bad, all } = tallies.get(place) ?? { bad: 0, all: 0 };
    return bad === all && all >= MIN_SIZE;
  };
  return (node) => (found.get(node) ?? []).filter(hasFailed);
};

/** The smallest failure domain that all nodes share, such as `rack r05`; null if none, or for too few nodes. */
export const sharedPlace = (nodes: readonly Placed[]): string | null => {
  const [first, ...rest] = nodes;
  if (first === undefined || nodes.length < MIN_NAMED) return null;
  const others = rest.map((node) => new Set(keysOf(node)));
  return placesOf(first).find((place) => others.every((places) => places.has(keyOf(place))))?.[0] ?? null;
};
