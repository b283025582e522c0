import dynamic from 'next/dynamic';

import { HeatMaps, splitHistograms } from '#components/explore/histograms.tsx';
import { Failure } from '#components/shell/failure.tsx';
import { useTranslations } from '#components/translations.tsx';
import { isClusterKind, isReduced } from '#lib/dashboards/dashboard.ts';
import type { Panel } from '#lib/dashboards/dashboard.ts';
import { isList } from '#lib/dashboards/panel-data.ts';
import { fillCluster, fillText } from '#lib/dashboards/variables.ts';
import type { EmbedDto } from '#lib/embeds/api/schema.ts';
import type { Address } from '#lib/view/api.ts';

import { DataTable, LogLines } from './data-table.tsx';
import { NoData, Readings } from './readings.tsx';
import { SeriesChart } from './series-chart.tsx';
import { StateTimeline } from './state-timeline.tsx';
import { usePanelData, useReason, useValueReader } from './use-panel-data.ts';
import type { Drawn, PanelView } from './use-panel-data.ts';

const LazyCluster = dynamic(() => import('./cluster-content.tsx'), { ssr: false });
const LazyText = dynamic(() => import('./text-content.tsx'), { ssr: false });

const NOTE_HEIGHT = 20;

const Drawing = (drawn: Drawn) => {
  const { panel, data, events, height } = drawn;
  const { kind } = panel;
  const { histograms } = splitHistograms(data.answers, kind === 'heat');
  if (histograms.length > 0)
    return (
      <>
        <HeatMaps
          histograms={histograms}
          grid={data.grid}
          events={events}
          height={Math.max(100, height - 40)}
          unit={panel.unit}
        />
        {kind !== 'heat' && data.frames.length > 0 && <SeriesChart {...drawn} />}
      </>
    );
  if (data.frames.length === 0) return <NoData {...drawn} />;
  if (isReduced(kind) || isList(panel, data.frames)) return <Readings {...drawn} />;
  if (kind === 'table') return <DataTable {...drawn} />;
  if (kind === 'logs') return <LogLines {...drawn} />;
  return kind === 'states' ? <StateTimeline {...drawn} /> : <SeriesChart {...drawn} />;
};

/** What a panel shows at the page's time, after what it lacks. */
export const PanelContent = ({
  panel,
  view,
  loaded: { data, error },
  height,
  address,
}: {
  panel: Panel;
  view: Omit<PanelView, 'scrapeMs'>;
  loaded: ReturnType<typeof usePanelData>;
  height: number;
  /** Where one of Quorate's own panels has its data in an embedded dashboard. */
  address?: Address<EmbedDto>;
}) => {
  const t = useTranslations();
  const reader = useValueReader();
  const reason = useReason();
  const { kind, gaps = [], range, shift } = panel;
  const fill = (text = ''): string => fillText(text, view.choices);
  const notes = new Set([
    ...gaps.map(({ what, detail }) => t(`dashboards.gap.${what}`, { detail })),
    ...(kind === 'unsupported' && gaps.length === 0
      ? [t('dashboards.gap.type', { detail: panel.text })]
      : []),
    ...(range === undefined ? [] : [t('dashboards.own-range', { range: fill(range) })]),
    ...(shift === undefined ? [] : [t('dashboards.own-shift', { shift: fill(shift) })]),
    ...(data?.cutAt == null ? [] : [t('dashboards.cut', { count: data.cutAt })]),
    ...(data?.answers.flatMap(({ answer }) =>
      answer.warnings.filter((text) => !text.startsWith('PromQL info')),
    ) ?? []),
  ]);
  const content = (): React.ReactNode => {
    if (kind === 'unsupported' || kind === 'section') return null;
    if (kind === 'text') return <LazyText text={fill(panel.text)} />;
    if (isClusterKind(kind)) {
      const { cluster: detail = '' } = panel;
      const cluster = fillCluster(detail, view.choices);
      if (cluster === null) return <Failure message={t('dashboards.withheld.variable', { detail })} />;
      return <LazyCluster kind={kind} cluster={cluster} spanMs={view.spanMs} given={address} />;
    }
    if (gaps.some(({ hidesData }) => hidesData))
      return <p className="text-suspect-ink">{t('dashboards.hidden')}</p>;
    if (error !== undefined) return <Failure message={reason(error)} />;
    if (data === undefined) return <div className="skeleton h-6" />;
    return (
      <Drawing
        panel={panel}
        data={data}
        reader={reader}
        events={view.events}
        height={height - notes.size * NOTE_HEIGHT}
      />
    );
  };
  return (
    <>
      {[...notes].map((note) => (
        <p key={note} className="note">
          {note}
        </p>
      ))}
      {data?.errors.map((cause, i) => (
        <Failure key={i} message={reason(cause)} />
      ))}
      {content()}
    </>
  );
};
