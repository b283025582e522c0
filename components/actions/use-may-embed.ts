import { useRights } from '#components/accounts/rights.tsx';
import { takesCluster } from '#lib/model/rights/panel-scope.ts';
import type { EmbedChoice } from '#lib/view/format/embed-snippet.ts';

/** Whether the reader may create or revoke the snippet of a panel. Only the server knows the clusters of a chart. */
export const useMayEmbed = (): ((shown: Pick<EmbedChoice, 'panel' | 'cluster'>) => boolean) => {
  const { isAnyEditor, mayChange } = useRights();
  return ({ panel, cluster }) =>
    panel === 'chart' ? isAnyEditor : mayChange(!takesCluster(panel) || cluster === null ? null : [cluster]);
};
