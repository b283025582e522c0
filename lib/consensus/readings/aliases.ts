import type { NodeId } from '#lib/model/clusters/node.ts';
import { toNodeId } from '#lib/model/clusters/node.ts';
import { withoutClusterDomain } from '#lib/model/clusters/pod.ts';
import type { MemberSeen } from '#lib/model/clusters/reading.ts';

export interface KnownMember {
  readonly node: NodeId;
  /** `host:port`; null if unknown. */
  readonly address: string | null;
  /** Other names that are known in advance. */
  readonly names: readonly string[];
  /** The names and addresses of its pod. */
  readonly aliases?: readonly string[] | undefined;
}

const addressOf = (url: string): string | null => URL.parse(url)?.host ?? null;

/** Maps the ids that members use for each other to nodes. */
export const createAliases = (known: readonly KnownMember[]) => {
  const nodes = new Map<string, NodeId>();
  const names = new Map<NodeId, Set<string>>();
  const join = (node: NodeId, id: string): void => {
    if (id === node) return;
    names.get(nodes.get(id) ?? '')?.delete(id);
    nodes.set(id, node);
    names.set(node, (names.get(node) ?? new Set()).add(id));
  };
  const self = new Set(known.map((member) => member.node));
  for (const member of known) for (const name of member.names) join(member.node, name);

  const aliased = new Map(
    known.flatMap(({ node, aliases = [] }) => aliases.map((alias) => [alias, node] as const)),
  );
  const byAlias = (text: string | null): NodeId | undefined =>
    aliased.size === 0 || text === null ? undefined : aliased.get(withoutClusterDomain(text));

  const nodeOf = (member: MemberSeen): NodeId => {
    const byId = nodes.get(member.id);
    if (byId !== undefined && self.has(byId)) return byId;
    if (member.name !== null && self.has(member.name)) return member.name;
    const addresses = member.urls.map(addressOf);
    const byAddress = known.find(({ address }) => address !== null && addresses.includes(address));
    const [byOther] = [member.name, member.id, ...addresses].flatMap((text) => byAlias(text) ?? []);
    return byAddress?.node ?? byOther ?? toNodeId(member.name ?? member.otherId ?? member.id);
  };
  const addressed = new Map(known.map(({ address, node }) => [address, node]));
  return {
    /** Records the ids that a node reports for itself. */
    learn: (node: NodeId, ids: readonly string[]): void => ids.forEach((id) => join(node, id)),
    /** Maps the ids in a member list to nodes, by id, name or address. */
    meet: (members: readonly MemberSeen[]): void => {
      for (const member of members) {
        const node = nodeOf(member);
        for (const id of [member.name, member.id, member.otherId]) if (id !== null) join(node, id);
      }
    },
    /** The node with this name, id or address; the id itself if there is none. */
    resolve: (id: string): NodeId =>
      self.has(id) ? id : (nodes.get(id) ?? addressed.get(id) ?? byAlias(id) ?? id),
    of: (node: NodeId): readonly string[] => [...(names.get(node) ?? [])],
  };
};
