import { naturally } from '#lib/model/strings/natural.ts';

/** The fields of a node that determine its place. */
export interface FleetNode {
  readonly id: string;
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
}

/** How nodes are grouped within a zone: by rack, by host, or in runs of names if there are no usable labels. */
export type PlaceKind = 'rack' | 'host' | 'run';

/** Nodes that are drawn together. */
export interface Place {
  /** Unique within the fleet. */
  readonly id: string;
  readonly name: string;
  /** Node IDs, in natural order of the nodes' names. */
  readonly nodes: readonly string[];
}
export interface FleetZone {
  /** Empty: no zone. */
  readonly name: string;
  readonly places: readonly Place[];
}
export interface Fleet {
  readonly kind: PlaceKind;
  readonly zones: readonly FleetZone[];
  readonly count: number;
}

const RUN = 25;
/** With fewer nodes per rack or host on average, the map would consist of single hexagons. */
const MIN_NODES = 2;

const kindOf = (nodes: readonly FleetNode[]): PlaceKind =>
  (['rack', 'host'] as const).find((label) => {
    const names = nodes.map(({ labels }) => labels[label] ?? '').filter((name) => name !== '');
    return names.length * 2 >= nodes.length && names.length >= MIN_NODES * new Set(names).size;
  }) ?? 'run';

const groupBy = (
  nodes: readonly FleetNode[],
  key: (node: FleetNode) => string,
): readonly (readonly [string, FleetNode[]])[] => {
  const groups = new Map<string, FleetNode[]>();
  for (const node of nodes) {
    const name = key(node);
    const group = groups.get(name);
    if (group === undefined) groups.set(name, [node]);
    else group.push(node);
  }
  return naturally([...groups], ([name]) => name);
};

const chunks = <T>(items: readonly T[], size: number): T[][] =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, i) => items.slice(i * size, (i + 1) * size));

const placesOf = (zone: string, nodes: readonly FleetNode[], kind: PlaceKind): Place[] =>
  kind === 'run'
    ? chunks(
        naturally(nodes, (node) => node.name),
        RUN,
      ).map((run) => ({
        id: `${zone}/${run[0]?.id ?? ''}`,
        name: run[0]?.name ?? '',
        nodes: run.map((node) => node.id),
      }))
    : groupBy(nodes, (node) => node.labels[kind] ?? '').map(([name, inside]) => ({
        id: `${zone}/${name}`,
        name,
        nodes: naturally(inside, (node) => node.name).map((node) => node.id),
      }));

/** Groups nodes by zone, then by rack, by host or in runs of names. Depends only on names and labels. */
export const fleetOf = (nodes: readonly FleetNode[]): Fleet => {
  const kind = kindOf(nodes);
  return {
    kind,
    zones: groupBy(nodes, (node) => node.labels.zone ?? '').map(([name, inside]) => ({
      name,
      places: placesOf(name, inside, kind),
    })),
    count: nodes.length,
  };
};

const joined = (places: readonly Place[]): Place => {
  const [first] = places;
  const last = places.at(-1);
  return first === undefined || last === undefined || places.length === 1
    ? (first ?? { id: '', name: '', nodes: [] })
    : {
        id: first.id,
        name: `${first.name} – ${last.name}`,
        nodes: places.flatMap((place) => place.nodes),
      };
};

/** Joins neighboring places until at most `most` remain. Zones are merged only if there are more than `most`. */
export const atMostPlaces = (fleet: Fleet, most: number): Fleet => {
  const zones =
    fleet.zones.length > most
      ? [{ name: '', places: fleet.zones.flatMap((zone) => zone.places) }]
      : fleet.zones;
  const countIn = (size: number): number =>
    zones.reduce((sum, zone) => sum + Math.ceil(zone.places.length / size), 0);
  let size = 1;
  while (countIn(size) > most) size += 1;
  return size === 1 && zones === fleet.zones
    ? fleet
    : {
        ...fleet,
        zones: zones.map((zone) => ({ name: zone.name, places: chunks(zone.places, size).map(joined) })),
      };
};
