import { useId } from 'react';

import { LegendSwatch } from '#components/charts/legend.tsx';
import { shapeOf } from '#lib/model/state-shapes.ts';
import type { Band, Tone } from '#lib/model/state-shapes.ts';
import type { Ms } from '#lib/model/time.ts';

export interface LaneBand extends Band {
  readonly title?: string;
  /** For a state that users have defined. Its band is solid, and as high as the lane. */
  readonly colour?: string;
}

const COLOURS: Readonly<Record<Tone, string>> = {
  ok: 'var(--st-ok)',
  suspect: 'var(--st-suspect)',
  down: 'var(--st-down)',
  unknown: 'var(--st-unknown)',
  maintenance: 'var(--st-maint)',
  strong: 'var(--role-leader)',
  faint: 'var(--role-follower)',
};

/** The narrowest band in each unit, so that a short outage stays visible. */
const MIN_WIDTH = { px: 2, '%': 0.8 } as const;

const Pattern = ({ id, state }: { id: string; state: string }) => {
  const { tone, style } = shapeOf(state);
  return (
    <pattern
      id={id}
      width="6"
      height="6"
      patternUnits="userSpaceOnUse"
      patternTransform={style === 'hatched' ? 'rotate(45)' : undefined}
    >
      <rect width="2" height="6" fill={COLOURS[tone]} />
    </pattern>
  );
};

const paintOf = (state: string, pattern: string): React.SVGAttributes<SVGRectElement> => {
  const { tone, style } = shapeOf(state);
  if (style === undefined) return { fill: COLOURS[tone] };
  if (style === 'outlined') return { fill: 'none', stroke: COLOURS[tone], strokeWidth: 1.25 };
  return {
    fill: `url(#${pattern})`,
    ...(style === 'hatched' && { stroke: COLOURS[tone], strokeWidth: 0.75 }),
  };
};

/** States over time, for use inside an `<svg>`. Later bands cover earlier ones. Gaps are missing observations. */
export const Lane = ({
  bands,
  scale: { from, to, left, right },
  top,
  height,
  unit = 'px',
  isCentered = false,
}: {
  bands: readonly LaneBand[];
  /** The time range, and the positions of its ends in `unit`. */
  scale: { readonly from: Ms; readonly to: Ms; readonly left: number; readonly right: number };
  top: number;
  height: number;
  unit?: keyof typeof MIN_WIDTH;
  /** By default, bands stand on the bottom of the lane. */
  isCentered?: boolean;
}) => {
  const id = useId();
  const xOf = (at: Ms): number =>
    left + ((right - left) * (Math.min(to, Math.max(from, at)) - from)) / (to - from);
  const rounded = (x: number): number => Math.round(x / MIN_WIDTH[unit]);
  // Of the bands that look the same at this width, one is enough.
  const shown = new Map(
    bands
      .filter((band) => band.to >= from && band.from <= to)
      .map((band) => [`${band.state} ${rounded(xOf(band.from))} ${rounded(xOf(band.to))}`, band]),
  );
  const patterned = new Set(
    [...shown.values()].flatMap(({ state, colour }) =>
      colour === undefined && ['hatched', 'dashed'].includes(shapeOf(state).style ?? '') ? state : [],
    ),
  );
  return (
    <>
      {[...patterned].map((state) => (
        <Pattern key={state} id={id + state} state={state} />
      ))}
      {[...shown.values()].map(({ state, title, colour, ...band }, i) => {
        const own = colour === undefined ? Math.max(1.5, height * shapeOf(state).height) : height;
        const x = Math.min(right - MIN_WIDTH[unit], xOf(band.from));
        return (
          <rect
            key={i}
            x={`${x}${unit}`}
            y={top + (height - own) / (isCentered ? 2 : 1)}
            width={`${Math.max(MIN_WIDTH[unit], xOf(band.to) - x)}${unit}`}
            height={own}
            data-word={state}
            {...(colour === undefined ? paintOf(state, id + state) : { fill: colour })}
          >
            {title !== undefined && <title>{title}</title>}
          </rect>
        );
      })}
    </>
  );
};

/** One lane without names or an axis, for a row of a table. It is as wide as its container by default. */
export const LaneStrip = ({
  bands,
  to,
  spanMs,
  label,
  width = '100%',
}: {
  bands: readonly Band[];
  to: Ms;
  spanMs: Ms;
  label: string;
  width?: number | '100%';
}) => (
  <svg width={width} height="18" role="img" aria-label={label} className="block overflow-visible">
    <Lane bands={bands} scale={{ from: to - spanMs, to, left: 0, right: 100 }} top={0} height={18} unit="%" />
  </svg>
);

/** How a state looks in a lane, for a legend. */
export const LaneSwatch = ({ state, word }: { state: string; word: string }) => (
  <LegendSwatch word={word}>
    <Lane
      bands={[{ from: 0, to: 1, state }]}
      scale={{ from: 0, to: 1, left: 1, right: 21 }}
      top={0}
      height={12}
      isCentered
    />
  </LegendSwatch>
);
