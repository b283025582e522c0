import type { ClusterStatus } from '#lib/events/projection.ts';

import { judge } from '../verdict/verdict.ts';
import { shownCluster } from '../view/shown-cluster.ts';
import { createClusterView } from '../view/view.ts';
import type { ClusterView, ViewOptions } from '../view/view.ts';

/** A view whose snapshots come with their verdict. */
export const createJudgedView = (options: ViewOptions) => {
  const own = createClusterView(options);
  let status: ClusterStatus | null = options.restored;
  return {
    ...own,
    evaluate: (...[mono, liveness, now = mono]: Parameters<ClusterView['evaluate']>) => {
      const view = own.evaluate(mono, liveness, now);
      const nodes = options.members.map(({ node }) => ({ node, labels: {}, readError: null, ...liveness(node) }));
      status = judge({ cluster: shownCluster(view), nodes, liveness, unreadable: [], view, before: status, now });
      return { ...view, status };
    },
  };
};
