import { useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import { isCheck } from '#lib/status/summaries/clusters.ts';

import { ClusterFrame, MostSuspect } from './cluster-facts.tsx';
import { Value } from './frame.tsx';
import { LevelStrip, RangeAxis } from './range-axis.tsx';
import { percentOf } from './uptime-panel.tsx';

/** One cluster: its quorum, how many failures it tolerates, its leader, its suspects and its history. */
export const ClusterPanel = ({ data }: { data: EmbedOf<'cluster'> }) => {
  const t = useTranslations();
  const { cluster, at, rangeMs, past, uptime } = data;
  return (
    <ClusterFrame
      data={data}
      values={
        isCheck(cluster) ? (
          <Value label={t('embed.panel.uptime')}>
            <b>{uptime === null ? '?' : t('embed.uptime.share', { percent: percentOf(uptime) })}</b>
          </Value>
        ) : (
          <Value isMinor label={t('ui.most-suspect')}>
            <MostSuspect cluster={cluster} />
          </Value>
        )
      }
    >
      <div className="panel-minor mt-3">
        <LevelStrip strip={cluster.summary.strip} data={data} label={t('ui.levels')} />
        <RangeAxis at={at} rangeMs={rangeMs} past={past} />
      </div>
    </ClusterFrame>
  );
};
