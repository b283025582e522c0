import { joinScopes, matchersScope } from '#lib/model/rights/cluster-scope.ts';
import type { ClusterScope } from '#lib/model/rights/cluster-scope.ts';
import { takesCluster } from '#lib/model/rights/panel-scope.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import { parsePromql, PromqlError, restrictExpr, selectorsIn } from '#lib/query/promql/promql.ts';

import type { EmbedContent } from './embeds.ts';

const ANY_CLUSTER: Matcher = { name: 'cluster', op: '!=', value: '' };

const scopeOfQuery = (query: string): ClusterScope => {
  try {
    // `restrictExpr` rejects expressions that read more than they select.
    const selectors = selectorsIn(restrictExpr(parsePromql(query), ANY_CLUSTER));
    return joinScopes(selectors.map((matchers) => matchersScope(matchers, () => [])));
  } catch (cause) {
    if (cause instanceof PromqlError) return null;
    throw cause;
  }
};

type Shown = { readonly [Key in 'cluster' | 'query']?: EmbedContent[Key] | undefined } & Pick<
  EmbedContent,
  'panel'
>;

/** The clusters that a panel shows. */
export const scopeOfPanel = ({ panel, cluster, query }: Shown): ClusterScope => {
  if (panel === 'chart') return scopeOfQuery(query ?? '');
  return !takesCluster(panel) || !cluster ? null : [cluster];
};
