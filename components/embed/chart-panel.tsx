import dynamic from 'next/dynamic';

import { CursorProvider } from '#components/charts/cursor.tsx';
import { HeatMap } from '#components/charts/heat-map.tsx';
import { linesOf } from '#components/charts/lines-of.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import { metricUnitOf, unitOf } from '#lib/model/units/unit-of.ts';
import { measureText } from '#lib/view/format/measure.ts';

import { overviewPage, pastOf } from './addresses.ts';
import { PanelFrame } from './frame.tsx';
import { Picture } from './picture.tsx';
import { RangeAxis } from './range-axis.tsx';
import { Rows } from './rows.tsx';

const TimeLines = dynamic(() => import('#components/charts/time-lines.tsx'), {
  ssr: false,
  loading: () => <div className="skeleton h-40" />,
});

/** A PromQL expression over the range, with the name and last value of each series. */
export const ChartPanel = ({ data }: { data: EmbedOf<'chart'> }) => {
  const t = useTranslations();
  const { series, histograms, instants, query, total, at, rangeMs, stepMs } = data;
  const lang = useLang();
  const units = new Map(Object.entries(data.units));
  const unit = data.unit ?? unitOf(query, units);
  const lines = linesOf(series).map((line) => ({
    ...line,
    last: measureText(line.values.at(-1) ?? null, unit, lang),
  }));
  const note =
    total > series.length && histograms.length === 0
      ? t('embed.series-cut', { shown: series.length, count: total })
      : null;
  const to = Date.parse(at);
  return (
    <PanelFrame
      title={t('embed.chart')}
      href={overviewPage(pastOf(data))}
      note={note}
      sentence={data.title ?? query}
      cause={data.warnings.join(' ')}
    >
      {lines.length > 0 && (
        <div className="panel-picture panel-chart">
          <TimeLines
            instants={instants.map((instant) => Date.parse(instant))}
            lines={lines}
            from={to - rangeMs}
            to={to}
            unit={unit}
            label={query}
          />
        </div>
      )}
      {histograms.length > 0 && (
        <Picture minWidth={240}>
          <CursorProvider>
            <HeatMap
              result={histograms}
              from={to - rangeMs}
              to={to}
              stepMs={stepMs}
              unit={data.unit ?? metricUnitOf(query, units)}
              label={query}
            />
          </CursorProvider>
        </Picture>
      )}
      {lines.length + histograms.length === 0 && (
        <>
          <p className="note">{t('embed.series-none')}</p>
          <RangeAxis at={at} rangeMs={rangeMs} past={data.past} />
        </>
      )}
      {lines.length > 0 && (
        <Rows isMinor items={lines} nameOf={({ name }) => name} nameShare={0.65}>
          {(line, name) => (
            <li key={line.name} className="text-12">
              <span
                className={`w-3.5 flex-none border-t-2 ${line.dashed ? 'border-dashed' : ''}`}
                style={{ borderColor: line.colour }}
              />
              <span className="truncate font-mono">{name}</span>
              <b className="ml-auto">{line.last}</b>
            </li>
          )}
        </Rows>
      )}
    </PanelFrame>
  );
};
