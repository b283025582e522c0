import type { Level } from '#lib/model/clusters/node.ts';

/** How a level is drawn over time: healthy is thin, problems are tall. */
export const LEVEL_SHAPES: Readonly<Record<Level, { readonly height: number; readonly fill: string }>> = {
  healthy: { height: 3, fill: 'var(--st-ok)' },
  unknown: { height: 3, fill: 'var(--st-unknown)' },
  degraded: { height: 8, fill: 'var(--st-suspect)' },
  'at-risk': { height: 13, fill: 'var(--st-suspect)' },
  lost: { height: 18, fill: 'var(--st-down)' },
};

/** A cluster's level over six hours. Gaps are missing observations. */
export const LevelStrip = ({
  segments,
  until,
  label,
  width = 154,
}: {
  segments: readonly { readonly from: string; readonly to: string; readonly level: Level }[];
  until: string;
  label: string;
  width?: number;
}) => {
  const end = Date.parse(until);
  const start = end - 6 * 3_600_000;
  const x = (iso: string): number => (width * Math.max(0, Date.parse(iso) - start)) / (end - start);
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
