import { isCheck } from '#components/overview/headline.ts';
import { useSnapshot } from '#components/shell/live.ts';
import { hostNamed } from '#lib/model/clusters/place.ts';
import { shortNames } from '#lib/view/format/short-names.ts';

const MAX_CHARS = 24;

/** A page has many sentences, and a fleet thousands of names. */
let known = { nodes: {}, clusters: {}, joined: '', names: shortNames([], MAX_CHARS) };

const namesOf = (
  nodes: ReadonlyMap<string, { name: string }>,
  clusters: readonly { name: string }[],
): ReadonlyMap<string, string> => {
  if (known.nodes === nodes && known.clusters === clusters) return known.names;
  const long = [...nodes.values(), ...clusters].flatMap(({ name }) => (name.length > MAX_CHARS ? name : []));
  const joined = long.join('\n');
  known = {
    nodes,
    clusters,
    joined,
    names: joined === known.joined ? known.names : shortNames(long, MAX_CHARS),
  };
  return known.names;
};

/** The short forms of all long names of nodes and clusters. No two are alike. */
export const useNames = (): ReadonlyMap<string, string> => {
  const { nodes, clusters } = useSnapshot();
  return namesOf(nodes, clusters);
};

/** Returns a function that names a node as its user did: the only address of a check has the name of that check. */
export const useGivenName = (): ((node: string) => string) => {
  const { nodes, clusters } = useSnapshot();
  return (id) => {
    const job = hostNamed(id) === id ? undefined : nodes.get(id)?.clusters[0]?.id;
    return (
      clusters.find((cluster) => cluster.id === job && isCheck(cluster))?.name ?? nodes.get(id)?.name ?? id
    );
  };
};
