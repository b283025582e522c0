import { CartesianGrid, Line, LineChart, ReferenceLine, ResponsiveContainer, XAxis, YAxis } from 'recharts';

import { useLang, useTimeZone } from '#components/translations.tsx';
import type { Unit } from '#lib/model/series/unit.ts';
import { tickText } from '#lib/view/format/measure.ts';
import { axisTime } from '#lib/view/format/time.ts';

import type { TimeLine } from './lines-of.ts';
import { ticksOf, timeScale } from './time-scale.ts';

/** One end of an axis: a value, or a function of the smallest or largest value. */
type AxisEnd = number | ((value: number) => number) | 'auto';

interface Limit {
  readonly value: number;
  readonly text: string;
  readonly stroke: string;
  readonly ink: string;
}

const AXIS = { fontSize: 11, fill: 'var(--ink-3)' } as const;
/** Narrower than the actual chart, so that ticks never overlap. */
const TICKS_WIDTH = 400;

/** Lines over a time range, with their limits. Gaps are missing data. */
const TimeLines = ({
  instants,
  lines,
  from,
  to,
  limits = [],
  domain = ['auto', 'auto'],
  unit = null,
  tickOf,
  isTall = false,
  label,
}: {
  instants: readonly number[];
  lines: readonly TimeLine[];
  from: number;
  to: number;
  limits?: readonly Limit[];
  domain?: [AxisEnd, AxisEnd];
  unit?: Unit | null;
  /** Writes a value of the axis, for a unit that `unit` can't name. */
  tickOf?: (value: number) => string;
  isTall?: boolean;
  label: string;
}) => {
  const lang = useLang();
  const timeZone = useTimeZone();
  const rows = instants.map((at, i) => ({ at, values: lines.map((line) => line.values[i] ?? null) }));
  const drawn = lines.flatMap(({ values }) => values.filter((value) => value !== null));
  // Not by arguments: a chart may have more values than a call.
  const spread =
    drawn.reduce((most, value) => Math.max(most, value), -Infinity) -
    drawn.reduce((least, value) => Math.min(least, value), Infinity);
  const scale = timeScale(from, to, 0, TICKS_WIDTH);
  return (
    <div className={`${isTall ? 'h-52' : 'h-40'} min-w-0`} role="img" aria-label={label}>
      <ResponsiveContainer initialDimension={{ width: 240, height: 160 }}>
        <LineChart
          data={rows}
          margin={{ top: 8, right: 18, bottom: 0, left: -12 }}
          accessibilityLayer={false}
        >
          <CartesianGrid stroke="var(--grid)" vertical={false} />
          <XAxis
            dataKey="at"
            type="number"
            domain={[from, to]}
            ticks={ticksOf(scale, timeZone)}
            tickFormatter={(at: number) => axisTime(at, scale.stepMs, lang, timeZone)}
            tick={AXIS}
            stroke="var(--line-2)"
          />
          <YAxis
            domain={domain}
            niceTicks="snap125"
            tickFormatter={(value: number) => tickOf?.(value) ?? tickText(value, unit, lang, spread)}
            tick={AXIS}
            stroke="none"
            width={unit === null && tickOf === undefined ? 52 : 76}
          />
          {limits.map((limit, i) => (
            <ReferenceLine
              key={i}
              y={limit.value}
              stroke={limit.stroke}
              strokeDasharray="4 3"
              label={{ value: limit.text, position: 'insideBottomLeft', fontSize: 11, fill: limit.ink }}
            />
          ))}
          <ReferenceLine x={to} stroke="var(--ink)" strokeWidth={1.5} />
          {lines.map((line, i) => (
            <Line
              key={line.name}
              dataKey={(row: { values: readonly (number | null)[] }) => row.values[i] ?? null}
              stroke={line.colour}
              strokeWidth={1.5}
              {...(line.dashed ? { strokeDasharray: '5 3' } : {})}
              dot={false}
              isAnimationActive={false}
              connectNulls={false}
            />
          ))}
        </LineChart>
      </ResponsiveContainer>
    </div>
  );
};
export default TimeLines;
