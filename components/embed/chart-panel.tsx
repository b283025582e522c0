import dynamic from 'next/dynamic';

import { CursorProvider } from '#components/charts/cursor.tsx';
import { HeatMap } from '#components/charts/heat-map.tsx';
import { LineKey } from '#components/charts/line-key.tsx';
import { linesOf } from '#components/charts/lines-of.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import { measureText, metricUnitOf, unitOf } from '#lib/view/format/measure.ts';

import { overviewPage, pastOf } from './addresses.ts';
import { PanelFrame } from './frame.tsx';
import { RangeAxis } from './range-strip.tsx';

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
  const unit = unitOf(query, units);
  const lines = linesOf(series).map((line) => ({
    ...line,
    last: measureText(line.values.at(-1) ?? null, unit, lang),
  }));
  const note =
    total === 0
      ? t('embed.series-none')
      : total > series.length && histograms.length === 0
        ? t('embed.series-cut', { shown: series.length, count: total })
        : null;
  const to = Date.parse(at);
  return (
    <PanelFrame title={t('embed.chart')} href={overviewPage(pastOf(data))} sentence={query}>
      {note !== null && <p className="note">{note}</p>}
      {lines.length > 0 && (
        <TimeLines
          instants={instants.map((instant) => Date.parse(instant))}
          lines={lines}
          from={to - rangeMs}
          to={to}
          unit={unit}
          label={query}
        />
      )}
      {histograms.length > 0 && (
        <CursorProvider>
          <HeatMap
            result={histograms}
            from={to - rangeMs}
            to={to}
            stepMs={stepMs}
            unit={metricUnitOf(query, units)}
            label={query}
          />
        </CursorProvider>
      )}
      {lines.length + histograms.length === 0 && <RangeAxis at={at} rangeMs={rangeMs} past={data.past} />}
      <LineKey lines={lines} />
      {data.warnings.map((warning) => (
        <p key={warning} className="note">
          {warning}
        </p>
      ))}
    </PanelFrame>
  );
};
