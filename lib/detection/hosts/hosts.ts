import type { NodeId } from '#lib/model/clusters/node.ts';
import { hostNamed, isLoopback } from '#lib/model/clusters/place.ts';
import type { Labels } from '#lib/model/series/labels.ts';

/** What is known about names besides the nodes' own addresses and labels. */
export interface Aliases {
  /** The IP addresses that names resolved to. */
  readonly resolved: ReadonlyMap<string, readonly string[]>;
  /** What node exporters call their machines, by the exporter's host. */
  readonly nodenames: ReadonlyMap<string, string>;
}

export interface HostedNode {
  readonly id: NodeId;
  readonly name: string;
  readonly address: string | null;
  readonly labels: Labels;
  /** A node of a job may stand for a whole machine; the member of a cluster never does. */
  readonly isCheck: boolean;
  /** The observer in whose network its address is. */
  readonly via?: string | undefined;
}

/** One machine under all its names. */
export interface Host {
  /** Its label, or else its DNS name, its own name or its address. */
  readonly name: string;
  /** In lower case. They include the addresses that it shares with others, such as a proxy's. */
  readonly names: ReadonlySet<string>;
  /** The IP addresses that its names lead to, including those that join nothing. */
  readonly addresses: ReadonlySet<string>;
  readonly isLabelled: boolean;
  readonly nodes: readonly HostedNode[];
}

export interface Location {
  readonly node: HostedNode;
  readonly host: Host;
  readonly rack: string | undefined;
  readonly zone: string | undefined;
}
export type Locations = ReadonlyMap<NodeId, Location>;

export const NO_ALIASES: Aliases = { resolved: new Map(), nodenames: new Map() };

export const isIp = (name: string): boolean => /^[\d.]+$|:/.test(name);

const addressOf = ({ id, address }: HostedNode): string => hostNamed(address ?? id).toLowerCase();

/** Joins the names that lead to one machine or proxy. @returns all names of a name, as one shared list */
const joinNames = (
  names: ReadonlySet<string>,
  { resolved, nodenames }: Aliases,
): ((name: string) => readonly string[]) => {
  const sets = new Map<string, string[]>();
  const setOf = (name: string): string[] => sets.get(name) ?? sets.set(name, [name]).get(name) ?? [];
  const join = (name: string, alias: string): void => {
    const kept = setOf(alias);
    if (isLoopback(name) || isLoopback(alias) || setOf(name) === kept) return;
    for (const each of setOf(name)) {
      kept.push(each);
      sets.set(each, kept);
    }
  };
  for (const name of names) {
    const addresses = resolved.get(name) ?? [];
    const versions = new Set(addresses.map((address) => address.includes(':')));
    // A name with several addresses of one version balances between machines.
    if (versions.size === addresses.length) for (const address of addresses) join(name, address);
  }
  // Clones of one image all have the same name.
  for (const [nodename, [only, other]] of Map.groupBy(nodenames.keys(), (host) => nodenames.get(host) ?? ''))
    if (only !== undefined && other === undefined) join(nodename.toLowerCase(), only.toLowerCase());
  return setOf;
};

const onlyOne = <T>(values: Iterable<T | undefined>): T | undefined => {
  const [first, second] = new Set([...values].filter((value) => value !== undefined));
  return second === undefined ? first : undefined;
};

/** Finds the host, rack and zone of each node. A label wins over addresses; loopback, proxies and load balancers join nothing. */
export const locate = (nodes: readonly HostedNode[], aliases: Aliases = NO_ALIASES): Locations => {
  const addresses = new Map(nodes.map((node) => [node, addressOf(node)]));
  const addressed = (node: HostedNode): string => addresses.get(node) ?? '';
  const namesOf = joinNames(new Set(addresses.values()), aliases);
  const labels = new Map(
    nodes.flatMap(({ labels: { host } }) => (host === undefined ? [] : [[host.toLowerCase(), host]])),
  );
  const labelOf = (node: HostedNode): string | undefined =>
    labels.get((node.labels.host ?? (node.isCheck ? node.name : '')).toLowerCase()) ??
    labels.get(addressed(node));

  const hostNames = new Map<HostedNode, string>();
  for (const [names, sharers] of Map.groupBy(nodes, (node) => namesOf(addressed(node)))) {
    const given = [...sharers.map(labelOf), ...names.map((name) => labels.get(name))];
    const label = names.some(isLoopback) ? undefined : onlyOne(given);
    const usual = [...sharers.map(addressed).sort(), ...names].find(
      (name) => !isIp(name) && !labels.has(name),
    );
    for (const node of sharers) hostNames.set(node, labelOf(node) ?? label ?? usual ?? addressed(node));
  }

  const locations = new Map<NodeId, Location>();
  for (const [name, own] of Map.groupBy(nodes, (node) => hostNames.get(node) ?? '')) {
    const reached = own.flatMap((node) => (node.address === null ? [] : addressed(node)));
    const names = new Set([
      name.toLowerCase(),
      ...[...new Set([name.toLowerCase(), ...reached].map(namesOf))].flat(),
    ]);
    const host: Host = {
      name,
      names,
      addresses: new Set(
        [...names].flatMap((each) => (isIp(each) ? each : (aliases.resolved.get(each) ?? []))),
      ),
      isLabelled: labels.has(name.toLowerCase()),
      nodes: own,
    };
    const agreed = (label: string): string | undefined =>
      isLoopback(name) ? undefined : onlyOne(own.map((node) => node.labels[label]));
    const shared = { rack: agreed('rack'), zone: agreed('zone') };
    for (const node of own)
      locations.set(node.id, {
        node,
        host,
        rack: node.labels.rack ?? shared.rack,
        zone: node.labels.zone ?? shared.zone,
      });
  }
  return locations;
};
