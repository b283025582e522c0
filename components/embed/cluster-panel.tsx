import { isCheck } from '#components/overview/headline.ts';
import { useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';

import { ClusterFrame, levelBands, MostSuspect } from './cluster-facts.tsx';
import { Value } from './frame.tsx';
import { RangeAxis, RangeStrip } from './range-strip.tsx';

/** One cluster: its quorum, how many failures it tolerates, its leader, its suspects and its history. */
export const ClusterPanel = ({ data }: { data: EmbedOf<'cluster'> }) => {
  const t = useTranslations();
  const { cluster, at, rangeMs, past } = data;
  return (
    <ClusterFrame
      data={data}
      values={
        <Value isMinor label={t(isCheck(cluster) ? 'ui.suspicion' : 'ui.most-suspect')}>
          <MostSuspect cluster={cluster} />
        </Value>
      }
    >
      <div className="panel-minor mt-3">
        <RangeStrip
          bands={levelBands(cluster.summary.strip)}
          at={at}
          rangeMs={rangeMs}
          label={t('ui.levels')}
        />
        <RangeAxis at={at} rangeMs={rangeMs} past={past} />
      </div>
    </ClusterFrame>
  );
};
