import { isIp } from '#lib/detection/hosts/hosts.ts';
import type { Host, Location, Locations } from '#lib/detection/hosts/hosts.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { isLoopback } from '#lib/model/clusters/place.ts';
import { SELECTOR_KINDS } from '#lib/model/clusters/selection.ts';
import type { NodeSelection, SelectorKind } from '#lib/model/clusters/selection.ts';
import { refusal } from '#lib/model/refusal.ts';

const EXAMPLES = 5;

/** What a node or one of its places is called, the usual name first. A check may be named after its host. */
const namesOf = ({ node, host, rack, zone }: Location, kind: SelectorKind): string[] => {
  if (kind === 'host') return [...host.names, ...(node.isCheck ? [node.name.toLowerCase()] : [])];
  return { node: [node.id, node.name, node.address], rack: [rack], zone: [zone] }[kind].filter(
    (name) => name != null,
  );
};

const unmatched = (locations: Locations, kind: SelectorKind, name: string): Error => {
  const all = [...new Set(locations.values().flatMap((each) => namesOf(each, kind).slice(0, 1)))];
  const hint =
    all.length === 0
      ? `no node has a label ${kind}`
      : `known: ${all.slice(0, EXAMPLES).join(', ')}${all.length > EXAMPLES ? ', …' : ''}`;
  return refusal(
    'not-found',
    `no ${kind} is named ${JSON.stringify(name)}; ${locations.size === 0 ? 'no node is monitored' : hint}`,
  );
};

const named = (locations: Locations, kind: SelectorKind, names: readonly string[]): Location[] => {
  if (names.length === 0) return [];
  const keyOf = (name: string): string => (kind === 'host' ? name.toLowerCase() : name);
  const wanted = new Set(names.map(keyOf));
  const found = [...locations.values()].filter((each) =>
    namesOf(each, kind).some((name) => wanted.has(name)),
  );
  const matched = new Set(found.flatMap((each) => namesOf(each, kind)));
  const missing = names.find((name) => !matched.has(keyOf(name)));
  if (missing !== undefined) throw unmatched(locations, kind, missing);
  return found;
};

/** Whether a check stands for the machine that others name as their host, as a Kubernetes node does for its pods. */
const isMachine = ({ node, host }: Location): boolean =>
  node.isCheck &&
  host.isLabelled &&
  host.nodes.length > 1 &&
  node.name.toLowerCase() === host.name.toLowerCase();

export interface Selected {
  readonly nodes: Set<NodeId>;
  /** The hosts that stop as a whole. */
  readonly machines: readonly Host[];
  /** The same, by where they are. */
  readonly places: readonly (Pick<Location, 'rack' | 'zone'> & { readonly machines: readonly Host[] })[];
  /** Their names, without those that other hosts share, as behind a proxy. */
  readonly hosts: string[];
}

/**
 * Takes the name of a Kubernetes node for a host, also if it was given as a node, and if no member runs there.
 * @returns the selection of what is monitored, and the Kubernetes nodes in it
 */
export const withKubernetesNodes = (
  locations: Locations,
  selection: NodeSelection,
  kubernetesNodes: readonly string[],
): { readonly known: NodeSelection; readonly drained: readonly string[] } => {
  if (kubernetesNodes.length === 0) return { known: selection, drained: [] };
  const has = (kind: SelectorKind, name: string): boolean =>
    locations.values().some((each) => namesOf(each, kind).includes(name));
  const isHost = (name: string): boolean => kubernetesNodes.includes(name) && !has('node', name);
  const hosts = [...selection.host.map((name) => name.toLowerCase()), ...selection.node.filter(isHost)];
  const drained = hosts.filter((name) => kubernetesNodes.includes(name));
  const host = hosts.filter((name) => !drained.includes(name) || has('host', name));
  return { known: { ...selection, host, node: selection.node.filter((name) => !isHost(name)) }, drained };
};

/** @throws `not-found` if a name matches nothing */
export const select = (locations: Locations, selection: NodeSelection): Selected => {
  const [single = [], hosted = [], ...placed] = SELECTOR_KINDS.map((kind) =>
    named(locations, kind, selection[kind]),
  );
  const whole = new Set([...single.filter(isMachine), ...hosted].map(({ host }) => host));
  const nodes = new Set(
    [
      ...[...single, ...placed.flat()].map(({ node }) => node),
      ...[...whole].flatMap((host) => host.nodes),
    ].map(({ id }) => id),
  );
  const machines = [...new Set([...whole, ...placed.flat().map(({ host }) => host)])].filter((host) =>
    host.nodes.every(({ id }) => nodes.has(id)),
  );
  const hosts = new Set(machines.flatMap(({ name, names }) => [name, ...names]));
  for (const [id, { host }] of locations)
    if (hosts.size > 0 && !nodes.has(id)) for (const name of host.names) hosts.delete(name);
  const located = machines.flatMap((host) => host.nodes.flatMap(({ id }) => locations.get(id) ?? []));
  const places = Array.from(
    Map.groupBy(located, ({ rack, zone }) => JSON.stringify([rack, zone])).values(),
    (own) => ({
      rack: own[0]?.rack,
      zone: own[0]?.zone,
      machines: [...new Set(own.map(({ host }) => host))],
    }),
  );
  return { nodes, machines, places, hosts: [...hosts] };
};

const mayAgree = (a: string | undefined, b: string | undefined): boolean =>
  a === undefined || b === undefined || a === b;
const isNamed = ({ name }: Host): boolean => !isIp(name) && !isLoopback(name);
const shortName = ({ name }: Host): string => name.toLowerCase().split('.', 1).join('');

/** Whether nothing shows that two hosts are different machines. @param ownHosts what loopback stands for */
const mayBeSame = (a: Host, b: Host, ownHosts: readonly string[]): boolean => {
  if ((a.isLabelled && b.isLabelled) || a.nodes[0]?.via !== b.nodes[0]?.via) return false;
  const addressesOf = ({ name, addresses, isLabelled }: Host): ReadonlySet<string> =>
    !isLabelled && [name, ...addresses].some(isLoopback)
      ? new Set(['127.0.0.1', '::1', ...ownHosts])
      : addresses;
  const ofA = addressesOf(a);
  const ofB = addressesOf(b);
  if (!ofA.isDisjointFrom(ofB) || !a.names.isDisjointFrom(b.names)) return true;
  // As db1 and db1.storage.example.com, in two networks.
  if (
    isNamed(a) &&
    isNamed(b) &&
    (shortName(a) === b.name.toLowerCase() || shortName(b) === a.name.toLowerCase())
  )
    return true;
  // Names compare with names, as behind an observer, but not with addresses.
  return (ofA.size === 0) !== (ofB.size === 0);
};

/**
 * The members of a cluster of which it is unknown whether they run on the selected hosts.
 * @param ownHosts the name and the addresses of this machine
 */
export const unplacedAmong = (
  members: readonly NodeId[],
  locations: Locations,
  { nodes, places }: Selected,
  ownHosts: readonly string[],
): NodeId[] => {
  const hosts = members.flatMap((id) => locations.get(id) ?? []);
  const used = new Set(hosts.map(({ host }) => host));
  // A cluster calls a host by one name. If it has a member there, its other members' different names mean other hosts.
  const isToldApart = (machine: Host, host: Host): boolean =>
    used.has(machine) && machine.isLabelled === host.isLabelled && isNamed(machine) === isNamed(host);
  const mayRunThere = ({ host, rack, zone }: Location): boolean =>
    places
      .filter((place) => mayAgree(place.rack, rack) && mayAgree(place.zone, zone))
      .some(({ machines }) =>
        machines.some((machine) => !isToldApart(machine, host) && mayBeSame(machine, host, ownHosts)),
      );
  return hosts.flatMap((each) => (!nodes.has(each.node.id) && mayRunThere(each) ? each.node.id : []));
};
