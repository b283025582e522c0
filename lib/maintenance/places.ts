import type { MonitorState } from '#lib/detection/state.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { SELECTOR_KINDS } from '#lib/model/clusters/selection.ts';
import type { NodeSelection, SelectorKind } from '#lib/model/clusters/selection.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { hostIn } from '#lib/model/targets/host-port.ts';

/** What a node and its places are called, the usual name first. */
export type Places = ReadonlyMap<NodeId, NodeSelection>;

interface Located {
  readonly id: NodeId;
  readonly name: string;
  readonly address: string | null;
  readonly labels: Labels;
}

const EXAMPLES = 5;

/** Finds a node's label. One without it takes that of the other nodes on its machine, if they agree. */
const labelFinder = (nodes: readonly Located[], label: string, machineOf: (node: Located) => string) => {
  const agreed = new Map<string, string | null>();
  for (const node of nodes) {
    const [machine, value] = [machineOf(node), node.labels[label]];
    if (value !== undefined)
      agreed.set(machine, !agreed.has(machine) || agreed.get(machine) === value ? value : null);
  }
  return (node: Located): string | null => node.labels[label] ?? agreed.get(machineOf(node)) ?? null;
};

const known = (...names: (string | null)[]): string[] => [...new Set(names.filter((name) => name !== null))];

/** Parsing thousands of addresses as URLs would pause the thread. */
const hostNamed = (text: string): string => /^([a-z\d.-]+):\d+$/.exec(text)?.[1] ?? hostIn(text);

export const locate = (nodes: readonly Located[]): Places => {
  const addressed = new Map(nodes.map(({ id, address }) => [id, hostNamed(address ?? id)]));
  const addressOf = ({ id }: Located): string => addressed.get(id) ?? id;
  const labelledHostOf = labelFinder(nodes, 'host', addressOf);
  const hostOf = (node: Located): string => labelledHostOf(node) ?? addressOf(node);
  const [rackOf, zoneOf] = [labelFinder(nodes, 'rack', hostOf), labelFinder(nodes, 'zone', hostOf)];
  return new Map(
    nodes.map((node) => [
      node.id,
      {
        node: known(node.id, node.name, node.address),
        host: known(hostOf(node), node.address === null ? null : addressOf(node)),
        rack: known(rackOf(node)),
        zone: known(zoneOf(node)),
      },
    ]),
  );
};

/** A new plan has new probes. */
const byPlan = new WeakMap<object, Places>();

/** Of all nodes of a monitor, and of the members that it knows only by their series. */
export const placesOf = ({ nodes, groups, probes }: MonitorState): Places => {
  const places =
    byPlan.get(probes()) ??
    locate([
      ...nodes.values().map(({ runtime }) => runtime.plan),
      ...groups
        .values()
        .flatMap(({ plan }) => plan.members)
        .filter(({ node }) => !nodes.has(node))
        .map(({ node, address, labels }) => ({ id: node, name: node, address, labels })),
    ]);
  byPlan.set(probes(), places);
  return places;
};

const unmatched = (places: Places, kind: SelectorKind, name: string): Error => {
  const all = [...new Set(places.values().flatMap((names) => names[kind].slice(0, 1)))];
  const hint =
    all.length === 0
      ? `no node has a label ${kind}`
      : `known: ${all.slice(0, EXAMPLES).join(', ')}${all.length > EXAMPLES ? ', …' : ''}`;
  return refusal(
    'not-found',
    `no ${kind} is named ${JSON.stringify(name)}; ${places.size === 0 ? 'no node is monitored' : hint}`,
  );
};

const nodesNamed = (places: Places, kind: SelectorKind, names: readonly string[]): NodeId[] => {
  if (names.length === 0) return [];
  const keyOf = (name: string): string => (kind === 'host' ? name.toLowerCase() : name);
  const wanted = new Set(names.map(keyOf));
  const found = [...places].filter(([, own]) => own[kind].some((name) => wanted.has(keyOf(name))));
  const matched = new Set(found.flatMap(([, own]) => own[kind].map(keyOf)));
  const missing = names.find((name) => !matched.has(keyOf(name)));
  if (missing !== undefined) throw unmatched(places, kind, missing);
  if (kind !== 'host') return found.map(([id]) => id);
  // A host may have several addresses.
  const hosts = new Set(found.map(([, { host }]) => host[0]));
  return [...places].flatMap(([id, { host }]) => (hosts.has(host[0]) ? id : []));
};

/**
 * The selected nodes, and the names of the hosts that stop as a whole.
 * @throws `not-found` if a name matches nothing
 */
export const select = (places: Places, selection: NodeSelection): { nodes: Set<NodeId>; hosts: string[] } => {
  const [named = [], ...placed] = SELECTOR_KINDS.map((kind) => nodesNamed(places, kind, selection[kind]));
  const nodes = new Set([...named, ...placed.flat()]);
  const hosts = new Set(placed.flat().flatMap((node) => places.get(node)?.host ?? []));
  // Hosts behind a proxy share its address.
  for (const [node, { host }] of places) if (!nodes.has(node)) for (const name of host) hosts.delete(name);
  return { nodes, hosts: [...hosts] };
};
