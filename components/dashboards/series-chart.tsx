import { useMemo, useState } from 'react';

import { CursorChart, CursorMark, useCursor } from '#components/charts/cursor.tsx';
import { EventMarks } from '#components/charts/event-marks.tsx';
import { textWidth } from '#components/charts/text-width.ts';
import { TimeAxis } from '#components/charts/time-axis.tsx';
import { timeScale } from '#components/charts/time-scale.ts';
import type { TimeScale } from '#components/charts/time-scale.ts';
import { useWidth } from '#components/charts/use-width.ts';
import { Trace } from '#components/explore/value-chart.tsx';
import { useTranslations } from '#components/translations.tsx';
import { axisOf } from '#lib/dashboards/axis.ts';
import type { Axis } from '#lib/dashboards/axis.ts';
import { show, thresholdsOf } from '#lib/dashboards/display.ts';
import { axesOf, linesOf } from '#lib/dashboards/plot.ts';
import { reduce, sum } from '#lib/dashboards/reducers.ts';
import { visible } from '#lib/messages/visible.ts';
import { stepOf } from '#lib/model/time-grid.ts';
import type { TimeGrid } from '#lib/model/time-grid.ts';

import { colourOf, FILLS } from './colours.ts';
import { NoData } from './readings.tsx';
import type { Drawn } from './use-panel-data.ts';

const TOP = 18;
const AXIS_HEIGHT = 24;
const MAX_SAID = 16;

const widthOf = ({ ticks }: Axis): number =>
  Math.max(...ticks.map(({ text }) => textWidth(text, 11)), 12) + 18;

const Plot = ({
  axis,
  scale,
  grid,
  labelX,
}: {
  axis: Axis;
  scale: TimeScale;
  grid: TimeGrid;
  labelX: number;
}) => {
  const isFirst = labelX < scale.left;
  const plot = { scale, y: axis.y, x: (step: number) => scale.x(grid.from + step * grid.stepMs) };
  const ticks = axis.ticks.map(({ value }) => value);
  const limits = thresholdsOf(axis.style, ticks).filter(
    ({ from }) => from >= Math.min(...ticks) && from <= Math.max(...ticks),
  );
  const across = (value: number): string => `M${scale.left} ${axis.y(value)}H${scale.right}`;
  return (
    <>
      {axis.ticks.map(({ value, text }) => (
        <g key={value}>
          {isFirst && <path d={across(value)} stroke="var(--grid)" />}
          <text
            x={labelX}
            y={axis.y(value) + 4}
            textAnchor={isFirst ? 'end' : 'start'}
            fontSize="11"
            fill="var(--ink-3)"
          >
            {text}
          </text>
        </g>
      ))}
      {limits.map(({ from, tone }, i) => (
        <path key={i} d={across(from)} stroke={FILLS[tone]} strokeDasharray="4 3" />
      ))}
      {axis.bands.map((band) => (
        <Trace
          key={band.line.index}
          line={{ colour: colourOf(band.line.index), isDashed: band.line.style.isDashed ?? false }}
          edge={band}
          plot={plot}
        />
      ))}
    </>
  );
};

/** Series over time, with an axis for each unit. The legend has the values at the cursor, and a click on it shows one series alone. */
export const SeriesChart = ({ panel, data, reader, events, height }: Drawn) => {
  const t = useTranslations();
  const cursor = useCursor();
  const [box, width] = useWidth<HTMLDivElement>();
  const [alone, setAlone] = useState<string | null>(null);
  const { grid } = data;
  const { summaries = [] } = panel;
  const lines = useMemo(() => linesOf(data), [data]);
  const columns = summaries.length > 0 ? 1 : Math.max(1, Math.min(lines.length, Math.floor(width / 220)));
  const bottom = Math.max(
    64,
    height - AXIS_HEIGHT - 20 * Math.min(Math.ceil(lines.length / columns), Math.floor(height / 54)),
  );
  // Not drawn again when only the cursor moves.
  const { scale, plots, onRight } = useMemo(() => {
    const chosen = lines.filter(({ title }) => title === alone);
    const axes = axesOf(panel, chosen.length > 0 ? chosen : lines).map((bands) =>
      axisOf(bands, TOP, bottom, reader),
    );
    const [left = 0, ...others] = axes.map(widthOf);
    const time = timeScale(grid.from, grid.to, left, Math.max(left + 1, width - sum(others) - 2));
    return {
      scale: time,
      onRight: new Set(axes.slice(1).flatMap(({ bands }) => bands.map(({ line }) => line))),
      plots: axes.map((axis, i) => (
        <Plot
          key={i}
          axis={axis}
          scale={time}
          grid={grid}
          labelX={i === 0 ? left - 8 : time.right + 8 + sum(others.slice(0, i - 1))}
        />
      )),
    };
  }, [panel, lines, alone, bottom, reader, grid, width]);
  const at = cursor.at ?? grid.to;
  const valueOf = (line: (typeof lines)[number]): string =>
    show(line.cells[stepOf(grid, at)] ?? null, line, reader).text;
  if (lines.length === 0) return <NoData panel={panel} reader={reader} height={height} />;
  return (
    <div ref={box} className="flex flex-col" style={{ height }}>
      <div>
        {width > 0 && (
          <CursorChart
            scale={scale}
            at={at}
            width={width}
            height={bottom + AXIS_HEIGHT}
            label={t('explore.chart', {
              count: lines.length,
              from: reader.time(grid.from),
              to: reader.time(grid.to),
            })}
            said={`${reader.time(at)}: ${lines
              .slice(0, MAX_SAID)
              .map((line) => `${line.title} ${valueOf(line)}`)
              .join('; ')}`}
          >
            <text x={scale.left} y="11" fontSize="11" fill="var(--ink-3)">
              {panel.style?.axisLabel}
            </text>
            <TimeAxis scale={scale} top={TOP} bottom={bottom} />
            <EventMarks events={events} labelOf={() => ''} scale={scale} y={8} line={[TOP, bottom]} />
            {plots}
            <CursorMark scale={scale} top={TOP} bottom={bottom} />
          </CursorChart>
        )}
      </div>
      <ul
        className="grid min-h-5 gap-x-5 overflow-y-auto text-12"
        style={{ gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))` }}
      >
        {lines.map((line) => (
          <li key={line.index}>
            <button
              type="button"
              className="flex min-h-5 w-full flex-wrap items-center justify-end gap-x-2 text-left aria-pressed:bg-hover"
              aria-pressed={alone === line.title}
              onClick={() => setAlone(alone === line.title ? null : line.title)}
            >
              <span className="h-[3px] w-3" style={{ background: colourOf(line.index) }} />
              <span className="flex-1 basis-20 wrap-anywhere">{visible(line.title)}</span>
              {onRight.has(line) && <span className="text-ink-3">{t('dashboards.right')}</span>}
              {summaries.map((reducer) => (
                <span key={reducer} className="text-ink-3">
                  {t(`dashboards.reducer.${reducer}`)} {show(reduce(line.cells, reducer), line, reader).text}
                </span>
              ))}
              <b>{valueOf(line)}</b>
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
};
