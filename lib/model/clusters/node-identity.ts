import { attributeOf } from '../attributes.ts';
import type { Attributes } from '../attributes.ts';
import { labelOf } from '../series/labels.ts';
import type { Labels } from '../series/labels.ts';
import type { NodeId } from './node.ts';

/** A monitored node, by all names that a sender may use for it. */
export interface NodeNames {
  readonly id: NodeId;
  readonly name: string;
  /** `host:port`; null: unknown. */
  readonly address: string | null;
  readonly labels: Labels;
}

/** How a sender identifies itself. The names of the process count before those of its machine, and these before addresses. */
export interface SenderIdentity {
  readonly process: readonly string[];
  readonly machine: readonly string[];
  /** `host:port`, or the host alone. */
  readonly address: readonly string[];
}

/** Attributes of OpenTelemetry, and as labels. In the order in which they count. */
const PROCESS = ['service.instance.id'];
const MACHINE = ['host.id', 'host.name', 'k8s.pod.name', 'k8s.node.name'];
/** Labels that agents add to log lines. */
const PROCESS_LABELS = ['node', 'instance', ...PROCESS.map((key) => key.replaceAll('.', '_'))];
const MACHINE_LABELS = [
  'host',
  'hostname',
  'pod',
  'node_name',
  ...MACHINE.map((key) => key.replaceAll('.', '_')),
];
/** Labels of a node that name its machine. */
const NODE_MACHINE_LABELS = ['host', 'hostname', 'pod', 'kubernetes_pod_name', 'nodename'];

const textsOf = (attributes: Attributes, keys: readonly string[]): string[] =>
  keys.flatMap((key) => {
    const value = attributeOf(attributes, key);
    return typeof value === 'string' && value !== '' ? value : [];
  });

/** @param address what else is known of the sender's address */
export const identityOfResource = (
  resource: Attributes,
  address: readonly string[] = [],
): SenderIdentity => ({
  process: textsOf(resource, PROCESS),
  machine: textsOf(resource, MACHINE),
  address,
});

export const identityOfLabels = (labels: Labels): SenderIdentity => {
  const of = (names: readonly string[]): string[] =>
    names.map((name) => labelOf(labels, name)).filter(Boolean);
  return { process: of(PROCESS_LABELS), machine: of(MACHINE_LABELS), address: [] };
};

/** What identifies a sender to users; null: nothing does. */
export const identityText = ({ process, machine, address }: SenderIdentity): string | null =>
  process[0] ?? machine[0] ?? address[0] ?? null;

const LOOPBACK = /^(127\.[\d.]+|localhost|\[?::1\]?)$/;
const normal = (text: string): string => text.toLowerCase().replace(/^localhost(?=$|:)/, '127.0.0.1');
const hostOf = (address: string): string => address.replace(/:\d+$/, '');

/**
 * Finds nodes by names and addresses. A name that several nodes share, such as their machine's, identifies none.
 * @param aliases names that users have assigned, which count before all others
 */
export const createNodeLookup = (nodes: readonly NodeNames[], aliases: ReadonlyMap<string, NodeId>) => {
  const indexOf = (namesOf: (node: NodeNames) => readonly (string | null | undefined)[]) => {
    const index = new Map<string, NodeId | null>();
    for (const node of nodes)
      for (const name of new Set(namesOf(node)))
        if (name != null && name !== '') {
          const known = index.get(normal(name));
          index.set(normal(name), known === undefined || known === node.id ? node.id : null);
        }
    return (name: string): NodeId | null => index.get(normal(name)) ?? null;
  };
  const byName = indexOf(({ id, name }) => [id, name]);
  const byAddress = indexOf(({ address, labels }) => [address, labelOf(labels, 'instance')]);
  const byMachine = indexOf(({ address, labels }) => [
    ...NODE_MACHINE_LABELS.map((label) => labelOf(labels, label)),
    ...[address ?? ''].map(hostOf).filter((host) => !LOOPBACK.test(host)),
  ]);
  const ids = new Set(nodes.map(({ id }) => id));
  const aliasOf = (name: string): NodeId | null => {
    const node = aliases.get(name);
    return node !== undefined && ids.has(node) ? node : null;
  };
  const first = (names: readonly string[], ...find: readonly ((name: string) => NodeId | null)[]) => {
    for (const name of names)
      for (const each of find) {
        const node = each(name);
        if (node !== null) return node;
      }
    return null;
  };
  return ({ process, machine, address }: SenderIdentity): NodeId | null =>
    first([...process, ...machine, ...address], aliasOf) ??
    first(process, byName, byAddress) ??
    first(machine, byName, byMachine) ??
    first(address, byAddress) ??
    first(address, byName, (each) => byMachine(hostOf(each)));
};
