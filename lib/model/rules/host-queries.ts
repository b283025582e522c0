import { valuesOf } from './scope.ts';
import { replaced, selectorsIn, selectorText } from './selectors.ts';

/** The series that joins a `node` with the `instance` of the node exporter on its machine. */
export const NODE_HOST_METRIC = 'quorate_node_host_info';

/** The addresses in the query of a chart of hosts; null: it is another query, or lists none. */
export const listedHostsIn = (query: string): string[] | null => {
  if (!query.startsWith('max by (instance) (')) return null;
  const selectors = selectorsIn(query);
  const [first, other] = new Map(
    selectors.flatMap(({ matchers }) =>
      matchers.filter(({ name }) => name === 'instance').map((each) => [each.text, each] as const),
    ),
  ).values();
  const isOfHosts = selectors.every(({ metric }) => metric.startsWith('node_'));
  return isOfHosts && first?.op === '=~' && other === undefined ? valuesOf(first) : null;
};

/** The query of a chart of hosts, for whichever hosts a node or the members of a cluster run on when it is evaluated. */
export const ofHostsOf = (
  query: string,
  of: { readonly node: string } | { readonly cluster: string },
): string => {
  const ofAll = replaced(
    query,
    selectorsIn(query).map(({ from, to, metric, matchers }) => ({
      from,
      to,
      text: selectorText(
        metric,
        matchers.filter(({ name }) => name !== 'instance'),
      ),
    })),
  );
  return 'node' in of
    ? `${ofAll} * on (instance) group_left (node) ${NODE_HOST_METRIC}{node=${JSON.stringify(of.node)}}`
    : `(${ofAll} and on (instance) (${NODE_HOST_METRIC} and on (node) quorate_member_info{cluster=${JSON.stringify(of.cluster)}}))`;
};
