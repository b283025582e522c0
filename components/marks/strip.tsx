import type { Level } from '#lib/model/clusters/node.ts';

/** How a level is drawn over time: healthy is thin, problems are tall. */
export const LEVEL_SHAPES: Readonly<Record<Level, { readonly height: number; readonly fill: string }>> = {
  healthy: { height: 3, fill: 'var(--st-ok)' },
  unknown: { height: 3, fill: 'var(--st-unknown)' },
  degraded: { height: 8, fill: 'var(--st-suspect)' },
  'at-risk': { height: 13, fill: 'var(--st-suspect)' },
  lost: { height: 18, fill: 'var(--st-down)' },
};

/** A cluster's level over a range. Gaps are missing observations. */
export const LevelStrip = ({
  segments,
  until,
  spanMs,
  label,
  width,
}: {
  segments: readonly { readonly from: string; readonly to: string; readonly level: Level }[];
  until: number;
  spanMs: number;
  label: string;
  width: number;
}) => {
  const x = (iso: string): number => width * Math.max(0, 1 - (until - Date.parse(iso)) / spanMs);
  return (
    <svg
      viewBox={`0 0 ${width} 18`}
      width={width}
      height={18}
      role="img"
      aria-label={label}
      className="block"
    >
      {segments.map((segment) => (
        <rect
          key={segment.from}
          x={x(segment.from)}
          y={18 - LEVEL_SHAPES[segment.level].height}
          width={Math.max(1.2, x(segment.to) - x(segment.from))}
          {...LEVEL_SHAPES[segment.level]}
        />
      ))}
    </svg>
  );
};
