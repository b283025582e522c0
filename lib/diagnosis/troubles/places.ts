import type { NodeStatus } from '#lib/events/projection.ts';
import { PLACE_LABELS } from '#lib/model/clusters/failure-domain.ts';
import { isMaintained } from '#lib/model/clusters/node.ts';
import { placeOf } from '#lib/model/clusters/place.ts';

/** Minimum numbers of nodes: with fewer, a common failure domain may be a coincidence. */
const MIN_SIZE = 2;
const MIN_NAMED = 3;

/** A host, rack or zone. */
export interface Domain {
  readonly kind: (typeof PLACE_LABELS)[number];
  readonly name: string;
  /** Hosts and racks in different zones may have the same name. */
  readonly key: string;
}

export interface FailedDomain extends Domain {
  readonly nodes: readonly NodeStatus[];
}

type Placed = Pick<NodeStatus, 'labels'> & Partial<Pick<NodeStatus, 'id' | 'address' | 'place'>>;

/** Can be cached by object, since a node's status is replaced when it changes, never modified. */
const byNode = new WeakMap<Placed, readonly Domain[]>();

/** The failure domains of a node, smallest first. */
export const domainsOf = (node: Placed): readonly Domain[] => {
  const known = byNode.get(node);
  if (known !== undefined) return known;
  const place = placeOf({ id: '', ...node });
  const domains = PLACE_LABELS.flatMap((kind) => {
    const name = place[kind] ?? '';
    return name === '' ? [] : { kind, name, key: `${place.zone ?? ''}\u0000${kind} ${name}` };
  });
  byNode.set(node, domains);
  return domains;
};

/** Lists the failed domains of a node, smallest first. */
export type FailedDomains = (node: NodeStatus) => readonly FailedDomain[];

/** Finds hosts, racks and zones with at least two nodes, all of which have failed: they share one cause. */
export const failedDomains = (
  nodes: Iterable<NodeStatus>,
  isBad: (node: NodeStatus) => boolean,
): FailedDomains => {
  const working = new Set<string>();
  const failed = new Map<string, Domain & { readonly nodes: NodeStatus[] }>();
  for (const node of nodes) {
    // These say nothing about their place.
    if (node.state === 'unknown' || (isMaintained(node) && node.state !== 'up')) continue;
    for (const domain of domainsOf(node)) {
      const known = failed.get(domain.key);
      if (!isBad(node)) working.add(domain.key);
      else if (known === undefined) failed.set(domain.key, { ...domain, nodes: [node] });
      else known.nodes.push(node);
    }
  }
  return (node) =>
    domainsOf(node)
      .flatMap(({ key }) => (working.has(key) ? [] : (failed.get(key) ?? [])))
      .filter((domain) => domain.nodes.length >= MIN_SIZE);
};

/** A domain in messages, such as `rack r05`. */
export const domainName = ({ kind, name }: Domain): string => `${kind} ${name}`;

/** The smallest failure domain that all nodes share; null if none, or for too few nodes. */
export const sharedPlace = (nodes: readonly Placed[]): string | null => {
  const [first] = nodes;
  if (first === undefined || nodes.length < MIN_NAMED) return null;
  const shared = domainsOf(first).find(({ key }) =>
    nodes.every((node) => domainsOf(node).some((other) => other.key === key)),
  );
  return shared === undefined ? null : domainName(shared);
};
