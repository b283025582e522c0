import { useLang, useTranslate, useTranslations } from '#components/translations.tsx';
import type { Level } from '#lib/model/clusters/node.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';
import { clustersTitle, isLargeGroup, worstVerdict } from '#lib/status/summaries/clusters.ts';

/**
 * One sentence about all clusters, and what to say besides; null: there are none.
 * @param hosts those of them that stand for hosts
 */
export const useHeadline = (
  clusters: readonly ClusterRowDto[],
  hosts: readonly ClusterRowDto[] = [],
): { readonly level: Level; readonly sentence: string; readonly lede: string } | null => {
  const t = useTranslations();
  const lang = useLang();
  const translate = useTranslate();
  const worst = worstVerdict(clusters);
  if (worst === undefined) return null;
  return {
    level: worst.verdict.level,
    sentence: translate(clustersTitle(worst, clusters, hosts, lang, translate)),
    lede: clusters.length === 1 && isLargeGroup(worst) ? t('fleet.no-quorum') : '',
  };
};
