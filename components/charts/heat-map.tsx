import { useMemo } from 'react';

import { useLang } from '#components/translations.tsx';
import type { EventDto } from '#lib/events/api/schema.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Unit } from '#lib/model/series/unit.ts';
import type { MatrixSeriesDto } from '#lib/query/api/schema.ts';
import { tickText } from '#lib/view/format/measure.ts';
import { valueText } from '#lib/view/format/number.ts';
import { heatMapOf } from '#lib/view/heat-map.ts';
import type { HeatMap as Heat } from '#lib/view/heat-map.ts';

import { CursorChart, CursorMark, useCursor } from './cursor.tsx';
import { EventMarks } from './event-marks.tsx';
import { LegendSwatch } from './legend.tsx';
import { TimeAxis } from './time-axis.tsx';
import { timeScale } from './time-scale.ts';
import type { TimeScale } from './time-scale.ts';
import { useWidth } from './use-width.ts';

const LEFT = 52;
const RIGHT = 34;
const AXIS = 26;
const MARK_Y = 14;
/** Lower charts have no labels on their events. */
const TALL = 240;
const LABEL_HEIGHT = 16;
/** The shares of the highest count up to which a cell has each strength. Few observations must remain visible. */
const STRENGTHS = [
  { upTo: 0.04, opacity: 0.16 },
  { upTo: 0.16, opacity: 0.34 },
  { upTo: 0.36, opacity: 0.54 },
  { upTo: 0.64, opacity: 0.76 },
  { upTo: 1, opacity: 1 },
] as const;

/** One path for all cells of each strength, because there may be many thousands. Whole pixels leave no seams. */
const pathsOf = (
  { columns }: Heat,
  most: number,
  scale: TimeScale,
  stepMs: Ms,
  rowHeight: number,
  bottom: number,
): string[] => {
  const paths = STRENGTHS.map(() => '');
  const yOf = (row: number): number => Math.round(bottom - row * rowHeight);
  for (const { at, counts } of columns) {
    const x = Math.round(scale.x(at - stepMs));
    const width = Math.round(scale.x(at)) - x;
    if (width <= 0) continue;
    counts.forEach((count, row) => {
      const strength = STRENGTHS.findIndex(({ upTo }) => count <= upTo * most);
      if (count > 0) paths[strength] += `M${x} ${yOf(row)}h${width}V${yOf(row + 1)}h${-width}z`;
    });
  }
  return paths;
};

/** The fullest rows of a column, with their bounds. */
const columnText = ({ edges }: Heat, counts: readonly number[], edgeText: (edge: number) => string): string =>
  counts
    .map((count, row) => ({ count, row }))
    .filter(({ count }) => count > 0)
    .sort((a, b) => b.count - a.count)
    .slice(0, 4)
    .map(
      ({ count, row }) =>
        `${edgeText(edges[row] ?? 0)} … ${edgeText(edges[row + 1] ?? 0)}: ${valueText(count)}`,
    )
    .join(', ');

/**
 * The histograms in the `result` of a range query: native ones, or classic buckets by `le`. Draws nothing if there are
 * none. The cursor of the page shows the counts at its time.
 */
export const HeatMap = ({
  result,
  from,
  to,
  stepMs,
  height = 160,
  unit,
  events,
  label,
}: {
  result: readonly MatrixSeriesDto[];
  from: Ms;
  to: Ms;
  stepMs: Ms;
  height?: number;
  /** Of the bounds of the buckets. */
  unit: Unit | null;
  /** Marked above the cells, in room of their own. */
  events?: readonly EventDto[];
  label: string;
}) => {
  const lang = useLang();
  const cursor = useCursor();
  const [box, width] = useWidth<HTMLDivElement>();
  const heat = useMemo(() => heatMapOf(result), [result]);
  const top = events === undefined ? 8 : 2 * MARK_Y;
  const bottom = height - AXIS;
  const scale = useMemo(
    () => timeScale(from, to, LEFT, Math.max(LEFT + 1, width - RIGHT)),
    [from, to, width],
  );
  const rows = Math.max(1, (heat?.edges.length ?? 0) - 1);
  const rowHeight = (bottom - top) / rows;
  const most = heat?.columns.reduce((high, { counts }) => Math.max(high, ...counts), 0) ?? 0;
  const paths = useMemo(
    () => (heat === null ? [] : pathsOf(heat, most, scale, stepMs, rowHeight, bottom)),
    [bottom, heat, most, rowHeight, scale, stepMs],
  );
  if (heat === null) return null;
  const edgeText = (edge: number): string =>
    Number.isFinite(edge) ? tickText(edge, unit, lang) : valueText(edge);
  const every = Math.ceil(LABEL_HEIGHT / rowHeight);
  const at = cursor.at ?? to;
  const column = heat.columns.find((each) => at > each.at - stepMs && at <= each.at);
  const said = column === undefined ? '' : columnText(heat, column.counts, edgeText);
  return (
    <div ref={box} className="w-full min-w-0" style={{ minHeight: height }} data-testid="heat-map">
      {width > LEFT && (
        <CursorChart scale={scale} at={at} label={label} said={said} width={width} height={height}>
          <TimeAxis scale={scale} top={top} bottom={bottom} hasRoom />
          {heat.edges.map(
            (edge, i) =>
              i % every === 0 && (
                <text
                  key={edge}
                  x={LEFT - 8}
                  y={bottom - i * rowHeight + 4}
                  textAnchor="end"
                  fontSize="11"
                  fill="var(--ink-3)"
                >
                  {edgeText(edge)}
                </text>
              ),
          )}
          {STRENGTHS.map(({ opacity }, i) => (
            <path
              key={opacity}
              d={paths[i]}
              fill="var(--series-1)"
              fillOpacity={opacity}
              shapeRendering="crispEdges"
            />
          ))}
          <EventMarks
            events={events ?? []}
            labelOf={(event) => (height < TALL ? '' : event.title.text)}
            scale={scale}
            y={MARK_Y}
            line={[top - 4, bottom]}
          />
          <CursorMark scale={scale} top={top} bottom={bottom} />
        </CursorChart>
      )}
      <p className="mt-1 flex flex-wrap gap-x-4 text-12 text-ink-2">
        {STRENGTHS.map(({ upTo, opacity }) => (
          <LegendSwatch key={upTo} word={`≤ ${valueText(most * upTo)}`}>
            <path d="M0 0H22V12H0z" fill="var(--series-1)" fillOpacity={opacity} />
          </LegendSwatch>
        ))}
        {cursor.at !== null && <b>{said}</b>}
      </p>
    </div>
  );
};
