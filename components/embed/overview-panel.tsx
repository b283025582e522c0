import { Glyph } from '#components/marks/glyphs.tsx';
import { ShortName, useShortNames } from '#components/marks/short-name.tsx';
import { StatusCountList } from '#components/marks/state.tsx';
import { Tolerance } from '#components/marks/tolerance.tsx';
import { useTranslations, WithinCluster } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import { STATUS_WORD } from '#lib/model/status.ts';

import { AllClustersFrame, ClusterLink } from './all-clusters.tsx';
import { Value, Values } from './frame.tsx';
import { LevelStrip } from './range-axis.tsx';
import { Rows } from './rows.tsx';

const LEADER_CHARACTERS = 14;

const LeaderName = ({ node }: { node: string }) => (
  <ShortName kind="node" name={node} among={useShortNames([node], LEADER_CHARACTERS, 'node')} />
);

/** All clusters in one sentence, then one row per cluster, worst first. */
export const OverviewPanel = ({ data }: { data: EmbedOf<'brief-overview'> }) => {
  const t = useTranslations();
  const { rows, statuses, kinds, total, rangeMs } = data;
  return (
    <AllClustersFrame title={t('ui.overview')} data={data}>
      <Values>
        {(['clusters', 'checks'] as const).map(
          (kind) =>
            kinds[kind].total > 0 && (
              <Value key={kind} label={t(`ui.${kind}`)}>
                <b>{t('embed.of', { count: kinds[kind].healthy, total: kinds[kind].total })}</b>
                <span className="text-ink-3">{t('ui.level.healthy')}</span>
              </Value>
            ),
        )}
        <Value label={t('ui.nodes')}>
          <StatusCountList counts={statuses} />
        </Value>
      </Values>
      <Rows items={rows} total={total} nameOf={({ name }) => name} kind="cluster" nameShare={0.33}>
        {(row, name) => (
          <li key={row.id} data-cluster={row.id}>
            <ClusterLink row={row} data={data}>
              {name}
            </ClusterLink>
            <span className="flex min-w-0 flex-1 items-center gap-1.5">
              {row.status === 'healthy' && row.leader !== null ? (
                <>
                  <Glyph name="leader" />
                  <b className="truncate">
                    <WithinCluster id={row.id} members={[]}>
                      <LeaderName node={row.leader} />
                    </WithinCluster>
                  </b>
                </>
              ) : (
                t(STATUS_WORD[row.status])
              )}
            </span>
            {row.quorum !== null && (
              <span className="panel-roomy text-ink-2">
                {row.quorum.margin.optimistic >= 0 && t('grid.can-lose')} <Tolerance quorum={row.quorum} />
              </span>
            )}
            <span className="panel-wide w-[20%] flex-none">
              <LevelStrip strip={row.strip} data={data} label={`${row.name}: ${t('ui.levels')}`} />
            </span>
          </li>
        )}
      </Rows>
      <p className="panel-wide panel-axis self-end">
        {t(data.past ? 'ui.time.range.before' : 'ui.time.range.last', { spanMs: rangeMs })}
      </p>
    </AllClustersFrame>
  );
};
