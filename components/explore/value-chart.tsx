import { scaleLinear } from 'd3-scale';
import { useId } from 'react';

import { CursorChart, CursorMark, useCursor } from '#components/charts/cursor.tsx';
import { EventMarks } from '#components/charts/event-marks.tsx';
import { Hatch } from '#components/charts/legend.tsx';
import { textWidth } from '#components/charts/text-width.ts';
import { TimeAxis } from '#components/charts/time-axis.tsx';
import { timeScale } from '#components/charts/time-scale.ts';
import type { TimeScale } from '#components/charts/time-scale.ts';
import { useWidth } from '#components/charts/use-width.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { EventDto } from '#lib/events/api/schema.ts';
import { stepOf } from '#lib/model/time-grid.ts';
import type { TimeGrid } from '#lib/model/time-grid.ts';
import { measureText, tickText } from '#lib/view/format/measure.ts';
import { nameFitter } from '#lib/view/format/name-fitter.ts';

import type { ChartLine } from './chart-lines.ts';

const NARROW = 640;
const LEFT = 52;
const TOP = 28;
const MARK_Y = 14;
/** Room for the names and last values of the lines. */
const ENDS = 176;
/** The same if a name is long, or a line has the time of its end instead of a value. */
const WIDE_ENDS = 260;
const SHORT_NAME = 10;
const END_HEIGHT = 15;
/** With more lines, names at their ends would have no room. */
const MAX_ENDS = 16;
/** With more lines, nobody could tell whose gap it is. */
const MAX_GAPS = 8;

type Values = readonly (number | null)[];

/** The lower and upper edge of each line. Only stacked lines have a lower edge. */
const edgesOf = (lines: readonly ChartLine[], isStacked: boolean): { low: Values | null; high: Values }[] => {
  if (!isStacked) return lines.map(({ values }) => ({ low: null, high: values }));
  let sum: readonly number[] = (lines[0]?.values ?? []).map(() => 0);
  return lines.map(({ values }) => {
    const low = sum;
    const high = values.map((value, i) => (value === null ? null : (low[i] ?? 0) + value));
    sum = high.map((value, i) => value ?? low[i] ?? 0);
    return { low, high };
  });
};

/** Zero is on the axis unless the values are far from it. */
const rangeOf = (edges: readonly { high: Values }[], isStacked: boolean): [number, number] => {
  let low = Infinity;
  let high = -Infinity;
  for (const { high: values } of edges)
    for (const value of values)
      if (value !== null) {
        low = Math.min(low, value);
        high = Math.max(high, value);
      }
  if (low > high) return [0, 1];
  if (isStacked || (low > 0 && low < high / 2)) low = Math.min(0, low);
  if (high < 0 && high > low / 2) high = 0;
  // Rounding errors would give an axis with equal ticks.
  return high - low <= Math.abs(high) * 1e-12 ? [Math.min(0, low), Math.max(0, high) || 1] : [low, high];
};

/** The runs of steps with or without values. */
const runsOf = (values: Values, has: boolean): (readonly [first: number, last: number])[] => {
  const runs: [number, number][] = [];
  for (const [i, value] of values.entries()) {
    if ((value !== null) !== has) continue;
    const last = runs.at(-1);
    if (last?.[1] === i - 1) last[1] = i;
    else runs.push([i, i]);
  }
  return runs;
};

interface Plot {
  readonly scale: TimeScale;
  x(step: number): number;
  y(value: number): number;
}

/** A line with its gaps, and its area if it is stacked. */
export const Trace = ({
  line,
  edge,
  plot,
}: {
  line: Pick<ChartLine, 'colour' | 'isDashed'>;
  edge: { low: Values | null; high: Values };
  plot: Plot;
}) => {
  const pathOf = (values: Values, from: number, to: number, direction: 1 | -1): string[] => {
    const points: string[] = [];
    for (let i = direction === 1 ? from : to; i >= from && i <= to; i += direction)
      points.push(`${plot.x(i).toFixed(1)} ${plot.y(values[i] ?? 0).toFixed(1)}`);
    return points;
  };
  return runsOf(edge.high, true).map(([from, to]) => {
    const top = pathOf(edge.high, from, to, 1);
    // A single point has no length. Round ends make it visible.
    const path = `M${top.join('L')}${from === to ? 'h0' : ''}`;
    return (
      <g key={from}>
        {edge.low !== null && (
          <path
            d={`${path}L${pathOf(edge.low, from, to, -1).join('L')}Z`}
            fill={line.colour}
            opacity="0.25"
          />
        )}
        <path
          d={path}
          fill="none"
          stroke={line.colour}
          strokeWidth={from === to ? 3 : 1.5}
          strokeLinejoin="round"
          strokeLinecap={from === to ? 'round' : 'butt'}
          {...(line.isDashed ? { strokeDasharray: '5 3' } : {})}
        />
      </g>
    );
  });
};

/** Times without data between others, at the foot of the chart. */
const Gaps = ({ lines, plot, bottom }: { lines: readonly ChartLine[]; plot: Plot; bottom: number }) => {
  const t = useTranslations();
  const hatch = useId();
  return (
    <>
      <defs>
        <Hatch id={hatch} colour="var(--st-unknown)" width={1.4} />
      </defs>
      {lines.flatMap((line) => {
        const first = line.values.findIndex((value) => value !== null);
        const last = line.values.findLastIndex((value) => value !== null);
        return runsOf(line.values, false)
          .filter(([from, to]) => from > first && to < last)
          .map(([from, to]) => {
            const [left, right] = [plot.x(from - 1), plot.x(to + 1)];
            const text = t('explore.gap', { name: line.name });
            return (
              <g key={`${line.key} ${from}`}>
                <rect x={left} y={bottom - 10} width={right - left} height="10" fill={`url(#${hatch})`} />
                {textWidth(text, 11) < right - left + 60 && (
                  <text
                    x={(left + right) / 2}
                    y={bottom - 15}
                    textAnchor="middle"
                    fontSize="11"
                    fill="var(--ink-3)"
                  >
                    {text}
                  </text>
                )}
              </g>
            );
          });
      })}
    </>
  );
};

/** Moves labels apart, from top to bottom. Those that would leave the chart move up. */
const spread = (wanted: readonly number[], bottom: number): number[] => {
  const placed: number[] = [];
  for (const [i, y] of wanted.entries()) {
    const above = placed.at(-1);
    const free = above === undefined ? TOP : above + END_HEIGHT;
    placed.push(Math.min(Math.max(y, free), bottom - (wanted.length - 1 - i) * END_HEIGHT));
  }
  return placed;
};

const hasEnded = ({ values }: ChartLine): boolean => values.slice(-2).every((value) => value === null);

const endsWidth = (lines: readonly ChartLine[]): number =>
  lines.some((line) => line.name.length > SHORT_NAME || hasEnded(line)) ? WIDE_ENDS : ENDS;

/** The name and the last value of each line, beside its end, without overlaps. */
const Ends = ({
  lines,
  edges,
  plot,
  grid,
  bottom,
}: {
  lines: readonly ChartLine[];
  edges: readonly { high: Values }[];
  plot: Plot;
  grid: TimeGrid;
  bottom: number;
}) => {
  const t = useTranslations();
  const lang = useLang();
  const { clock } = useTimes();
  const ends = lines
    .flatMap((line, i) => {
      const values = edges[i]?.high ?? [];
      const last = values.findLastIndex((value) => value !== null);
      return last === -1 ? [] : [{ line, last, y: plot.y(values[last] ?? 0) }];
    })
    .toSorted((a, b) => a.y - b.y);
  const heights = spread(
    ends.map(({ y }) => y),
    bottom,
  );
  const left = plot.scale.right + 8;
  const width = endsWidth(lines);
  const shorten = nameFitter(lines.map(({ name }) => name));
  return ends.map(({ line, last }, i) => {
    const y = heights[i] ?? 0;
    const value = hasEnded(line)
      ? t('explore.ended', { endedAt: clock(grid.from + last * grid.stepMs) })
      : measureText(line.values[last] ?? null, line.unit, lang);
    const room = width - 34 - textWidth(value, 12);
    const label = (name: string): string => `${line.letter} ${name}`.trim();
    // Bold text is as wide as larger plain text.
    const name = shorten(line.name, (text) => textWidth(label(text), 13.7) <= room);
    return (
      <g key={line.key} fontSize="12">
        <path
          d={`M${left} ${y}h12`}
          stroke={line.colour}
          strokeWidth="2.5"
          {...(line.isDashed ? { strokeDasharray: '5 3' } : {})}
        />
        <text x={left + 18} y={y + 4} fill="var(--ink)" fontWeight="600" data-name={label(line.name)}>
          {label(name)}
          <title>{line.labels}</title>
        </text>
        <text x={left + width - 10} y={y + 4} textAnchor="end" fill="var(--ink-2)">
          {value}
        </text>
      </g>
    );
  });
};

/** Series over a range, with elections, faults and deploys on the same time axis. Gaps are missing data. */
export const ValueChart = ({
  lines,
  grid,
  events,
  isStacked,
  height,
}: {
  lines: readonly ChartLine[];
  grid: TimeGrid;
  events: readonly EventDto[];
  isStacked: boolean;
  /** A small chart of this height, without names. Absent: a large one. */
  height?: number;
}) => {
  const t = useTranslations();
  const lang = useLang();
  const { clock } = useTimes();
  const cursor = useCursor();
  const [box, width] = useWidth<HTMLDivElement>();
  const isNarrow = width < NARROW;
  const hasEnds = height === undefined && !isNarrow && lines.length <= MAX_ENDS;
  const bottom = (height ?? (isNarrow ? 266 : 362)) - 26;
  const edges = edgesOf(lines, isStacked);
  const values = scaleLinear(rangeOf(edges, isStacked), [bottom, TOP]).nice(5);
  const units = new Set(lines.map(({ unit }) => unit));
  const unit = units.size === 1 ? (lines[0]?.unit ?? null) : null;
  const [least = 0, most = 0] = values.domain();
  const ticks = values.ticks(5).map((value) => ({ value, text: tickText(value, unit, lang, most - least) }));
  const left = Math.max(LEFT, ...ticks.map(({ text }) => Math.ceil(textWidth(text, 11)) + 12));
  const scale = timeScale(
    grid.from,
    grid.to,
    left,
    Math.max(left + 1, width - (hasEnds ? endsWidth(lines) : 34)),
  );
  const plot: Plot = {
    scale,
    x: (step) => scale.x(grid.from + step * grid.stepMs),
    y: (value) => values(value),
  };
  const at = cursor.at ?? grid.to;
  const stepAt = stepOf(grid, at);
  const said = lines
    .slice(0, MAX_ENDS)
    .map((line) =>
      `${line.letter} ${line.name} ${measureText(line.values[stepAt] ?? null, line.unit, lang)}`.trim(),
    );
  return (
    <div ref={box} className="w-full min-w-0" style={{ minHeight: bottom + 26 }}>
      {width > 0 && (
        <CursorChart
          scale={scale}
          at={at}
          width={width}
          height={bottom + 26}
          label={t('explore.chart', { count: lines.length, from: clock(grid.from), to: clock(grid.to) })}
          said={`${clock(at)}: ${said.join('; ')}`}
          data-testid="explore-chart"
        >
          {ticks.map(({ value, text }) => (
            <g key={value}>
              <path d={`M${left} ${plot.y(value)}H${scale.right}`} stroke="var(--grid)" />
              <text x={left - 8} y={plot.y(value) + 4} textAnchor="end" fontSize="11" fill="var(--ink-3)">
                {text}
              </text>
            </g>
          ))}
          <TimeAxis scale={scale} top={TOP} bottom={bottom} hasRoom />
          <EventMarks
            events={events}
            labelOf={(event) => (height === undefined ? event.title.text : '')}
            scale={scale}
            y={MARK_Y}
            line={[TOP - 4, bottom]}
          />
          {height === undefined && lines.length <= MAX_GAPS && (
            <Gaps lines={lines} plot={plot} bottom={bottom} />
          )}
          {lines.map((line, i) => (
            <Trace key={line.key} line={line} edge={edges[i] ?? { low: null, high: [] }} plot={plot} />
          ))}
          {hasEnds && <Ends lines={lines} edges={edges} plot={plot} grid={grid} bottom={bottom} />}
          <CursorMark scale={scale} top={TOP} bottom={bottom} />
        </CursorChart>
      )}
    </div>
  );
};
