import { LineKey } from '#components/charts/line-key.tsx';
import { chartLines } from '#components/explore/chart-lines.ts';
import { HeatMaps, splitHistograms } from '#components/explore/histograms.tsx';
import { useRanges, useValues } from '#components/explore/use-answers.ts';
import type { Answered } from '#components/explore/use-answers.ts';
import { useUnits } from '#components/explore/use-units.ts';
import { ValueChart } from '#components/explore/value-chart.tsx';
import { Failure } from '#components/shell/failure.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useNow } from '#components/shell/use-now.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { Panel } from '#lib/dashboards/dashboard.ts';
import { fillLegend, fillVariables } from '#lib/dashboards/variables.ts';
import type { Choices } from '#lib/dashboards/variables.ts';
import type { EventDto } from '#lib/events/api/schema.ts';
import { visible } from '#lib/messages/visible.ts';
import type { TimeGrid } from '#lib/model/time-grid.ts';
import { measureText, unitOf } from '#lib/view/format/measure.ts';

const HEIGHT = 190;
const MAX_NAMES = 8;
const MAX_VALUES = 6;
const MAX_ROWS = 50;

/** What a panel is shown for. */
export interface PanelView {
  readonly choices: Choices;
  readonly grid: TimeGrid;
  readonly events: readonly EventDto[];
}

/** The expressions of a panel with its variables filled in. */
export const filled = (panel: Panel, { choices, grid }: PanelView): string[] =>
  panel.queries.map(({ expr }) => fillVariables(expr, choices, grid));

const Errors = ({ answers }: { answers: readonly Answered[] }) =>
  answers.map((answered) =>
    'error' in answered ? (
      <Failure key={answered.expr} message={answered.error.message} className="text-12" />
    ) : null,
  );

const ChartContent = ({ panel, view }: { panel: Panel; view: PanelView }) => {
  const t = useTranslations();
  const lang = useLang();
  const units = useUnits();
  const { data: answers, error } = useRanges(filled(panel, view), view.grid);
  if (error !== undefined) return <Failure message={error.message} />; // not the values from before
  if (answers === undefined) return <div className="skeleton" style={{ height: HEIGHT }} />;
  const { histograms, others } = splitHistograms(answers, panel.kind === 'heat');
  const warnings = new Set(histograms.flatMap(({ answer }) => answer.warnings)); // buckets may have been left out
  const legends = others.flatMap((answered, i) =>
    'error' in answered
      ? []
      : answered.answer.series.map(({ labels }) => fillLegend(panel.queries[i]?.legend ?? '', labels)),
  );
  const lines = chartLines(others, view.grid, units).map((line, i) => ({
    ...line,
    letter: '',
    name: visible(legends[i] ?? '') || line.name,
    unit: panel.unit ?? line.unit,
  }));
  return (
    <>
      <Errors answers={answers} />
      {lines.length + histograms.length === 0 && <p className="text-ink-3">{t('dashboards.no-data')}</p>}
      <HeatMaps
        histograms={histograms}
        grid={view.grid}
        events={view.events}
        height={HEIGHT}
        unit={panel.unit}
      />
      {[...warnings].map((warning) => (
        <p key={warning} className="note">
          {warning}
        </p>
      ))}
      {lines.length > 0 && (
        <ValueChart
          lines={lines}
          grid={view.grid}
          events={view.events}
          isStacked={panel.kind === 'stacked'}
          height={HEIGHT}
        />
      )}
      <LineKey
        lines={lines.slice(0, MAX_NAMES).map((line) => ({
          ...line,
          dashed: line.isDashed,
          last: measureText(line.values.at(-1) ?? null, line.unit, lang),
        }))}
      />
      {lines.length > MAX_NAMES && (
        <p className="note">{t('dashboards.more-series', { count: lines.length - MAX_NAMES })}</p>
      )}
    </>
  );
};

/** The newest value of each series. */
const ValueContent = ({ panel, view }: { panel: Panel; view: PanelView }) => {
  const t = useTranslations();
  const lang = useLang();
  const units = useUnits();
  const { isPast } = useInstant();
  const now = useNow(); // the chart's last step may be a minute ago
  const expressions = filled(panel, view);
  const { data: answers, error } = useValues(expressions, now, isPast);
  if (error !== undefined) return <Failure message={error.message} />;
  if (answers === undefined) return <div className="skeleton h-10" />;
  const rows = answers.flatMap((answered, i) =>
    'error' in answered
      ? []
      : answered.answer.series.map(({ labels, points }) => ({
          name: visible(
            fillLegend(panel.queries[i]?.legend ?? '', labels) || Object.values(labels).join(' · '),
          ),
          text: measureText(points.at(-1)?.value ?? null, panel.unit ?? unitOf(answered.expr, units), lang),
        })),
  );
  const isTable = panel.kind === 'table';
  const most = isTable ? MAX_ROWS : MAX_VALUES;
  return (
    <>
      <Errors answers={answers} />
      {rows.length === 0 && <p className="text-ink-3">{t('dashboards.no-data')}</p>}
      <dl className={isTable ? 'grid' : 'flex flex-wrap gap-x-8 gap-y-2'}>
        {rows.slice(0, most).map(({ name, text }, i) => (
          <div
            key={`${i} ${name}`}
            className={
              isTable
                ? 'flex items-baseline justify-between gap-4 border-b border-line py-1'
                : 'flex flex-col-reverse'
            }
          >
            <dt
              className={`min-w-0 truncate text-12 text-ink-2 ${!isTable && rows.length === 1 ? 'sr-only' : ''}`}
            >
              {name}
            </dt>
            <dd className={isTable ? 'tabular-nums' : 'text-[26px] leading-8 font-semibold'}>{text}</dd>
          </div>
        ))}
      </dl>
      {rows.length > most && (
        <p className="note">{t('dashboards.more-series', { count: rows.length - most })}</p>
      )}
    </>
  );
};

/** What a panel shows at the page's time. */
export const PanelContent = ({ panel, view }: { panel: Panel; view: PanelView }) => {
  const t = useTranslations();
  switch (panel.kind) {
    case 'lines':
    case 'stacked':
    case 'heat':
      return <ChartContent panel={panel} view={view} />;
    case 'value':
    case 'table':
      return <ValueContent panel={panel} view={view} />;
    case 'unsupported':
      return <p className="text-ink-3">{t('dashboards.unsupported', { kind: panel.text })}</p>;
    default:
      return <p className="whitespace-pre-wrap text-ink-2">{visible(panel.text)}</p>;
  }
};
