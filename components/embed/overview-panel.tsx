import { Glyph, LEVEL_GLYPH } from '#components/marks/glyphs.tsx';
import { useShortNames } from '#components/marks/short-name.tsx';
import { StateCount } from '#components/marks/state.tsx';
import { useHeadline } from '#components/overview/headline.ts';
import { useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';
import { withBasePath } from '#lib/model/base-path.ts';

import { overviewPage, pastOf, topologyPage } from './addresses.ts';
import { Leader, levelBands, Margin } from './cluster-facts.tsx';
import { PanelFrame, Value, Values } from './frame.tsx';
import { RangeStrip } from './range-strip.tsx';
import { Rows } from './rows.tsx';

const LEADER_CHARACTERS = 11;

const Row = ({
  cluster,
  name,
  leaders,
  data,
}: {
  cluster: ClusterRowDto;
  name: React.ReactNode;
  leaders: ReadonlyMap<string, string>;
  data: EmbedOf<'overview'>;
}) => {
  const t = useTranslations();
  return (
    <li data-cluster={cluster.id}>
      <span className="inline-flex min-w-0 flex-1 items-center gap-1.5">
        <Glyph name={LEVEL_GLYPH[cluster.verdict.level]} />
        <a
          className="truncate font-head hover:underline"
          href={withBasePath(topologyPage(cluster.id, pastOf(data)))}
          target="_blank"
          rel="noopener"
        >
          {name}
        </a>
      </span>
      <span className="panel-roomy inline-flex w-28 flex-none items-center gap-1.5">
        {cluster.verdict.level === 'healthy' && cluster.leader !== null ? (
          <Leader cluster={cluster} among={leaders} />
        ) : (
          t(`ui.level.${cluster.verdict.level}`)
        )}
      </span>
      <span className="inline-flex min-w-24 flex-none items-center gap-2 @xl:min-w-44">
        <Margin cluster={cluster} />
      </span>
      <span className="panel-wide w-20 flex-none">
        <RangeStrip
          bands={levelBands(cluster)}
          at={data.at}
          rangeMs={data.rangeMs}
          label={`${cluster.name}: ${t('ui.levels')}`}
        />
      </span>
    </li>
  );
};

/** All clusters in one sentence, then one row per cluster, worst first. */
export const OverviewPanel = ({ data }: { data: EmbedOf<'overview'> }) => {
  const t = useTranslations();
  const headline = useHeadline(data.clusters);
  const { clusters, counts } = data;
  const well = clusters.filter((cluster) => cluster.verdict.level === 'healthy').length;
  const leaders = useShortNames(
    clusters.flatMap(({ leader }) => leader?.node ?? []),
    LEADER_CHARACTERS,
  );
  return (
    <PanelFrame
      title={t('ui.overview')}
      note={t('ui.all-clusters')}
      href={overviewPage(pastOf(data))}
      glyph={LEVEL_GLYPH[headline?.level ?? 'unknown']}
      sentence={headline === null ? t('ui.no-data') : `${headline.sentence} ${headline.cause}`.trim()}
    >
      <Values>
        <Value label={t('ui.clusters')}>
          <b>{t('embed.of', { count: well, total: clusters.length })}</b>
          <span className="text-ink-3">{t('ui.level.healthy')}</span>
        </Value>
        <Value label={t('ui.nodes')}>
          {(['down', 'suspect', 'up'] as const).map((state) => (
            <StateCount key={state} state={state} count={counts[state]} />
          ))}
          {counts.maintenance > 0 && <StateCount state="maintenance" count={counts.maintenance} />}
        </Value>
      </Values>
      <Rows items={clusters} nameOf={({ name }) => name} nameShare={0.3}>
        {(cluster, name) => (
          <Row key={cluster.id} cluster={cluster} name={name} leaders={leaders} data={data} />
        )}
      </Rows>
      <p className="panel-wide note text-right">
        {t(data.past ? 'ui.time.range.before' : 'ui.time.range.last', { spanMs: data.rangeMs })}
      </p>
    </PanelFrame>
  );
};
