import type { NameOf } from '#lib/model/titles.ts';

/**
 * A member's name without that of its cluster, for places that show the cluster anyway: `node-3` for `orders-node-3`.
 * A mere number or letter keeps the word before it, so `kv-1` stays as it is.
 * @param members a name stays whole if it would become that of one of them
 */
export const memberName = (cluster: string, node: string, members: ReadonlySet<string>): string => {
  const rest = node.startsWith(cluster) ? /^[-_.](.+)$/.exec(node.slice(cluster.length))?.[1] : undefined;
  if (rest === undefined) return node;
  const isTelling = /\p{L}{2}/u.test(rest) || rest.includes(':');
  const name = isTelling ? rest : node.slice(cluster.search(/[^-_.]*$/));
  return members.has(name) ? node : name;
};

/** Names things as `outer` does, but members without a title as within their cluster. */
export const namesWithin = (outer: NameOf, cluster: string, members: readonly string[]): NameOf => {
  const all = new Set(members);
  return (kind, name) => {
    const shown = outer(kind, name);
    return shown === name && (kind === 'node' || (kind === 'subject' && all.has(name)))
      ? memberName(cluster, name, all)
      : shown;
  };
};
