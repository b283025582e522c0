interface LaneShape {
  readonly height: number;
  readonly fill: string;
}

const UNKNOWN: LaneShape = { height: 3, fill: 'var(--st-unknown)' };

/** Healthy states are thin, problems are tall. */
const SHAPES: Readonly<Record<string, LaneShape>> = {
  up: { height: 3, fill: 'var(--st-ok)' },
  recovering: { height: 5, fill: 'var(--st-ok)' },
  degraded: { height: 5, fill: 'var(--st-suspect)' },
  suspect: { height: 8, fill: 'var(--st-suspect)' },
  down: { height: 16, fill: 'var(--st-down)' },
  maintenance: { height: 5, fill: 'var(--st-maint)' },
  leader: { height: 10, fill: 'var(--role-leader)' },
  follower: { height: 5, fill: 'var(--role-follower)' },
  candidate: { height: 5, fill: 'var(--st-suspect)' },
  suppressed: { height: 4, fill: 'var(--st-unknown)' },
  pending: { height: 4, fill: 'var(--st-suspect)' },
  info: { height: 5, fill: 'var(--st-unknown)' },
  warning: { height: 8, fill: 'var(--st-suspect)' },
  critical: { height: 16, fill: 'var(--st-down)' },
};

/** One segment of a lane, drawn upwards from the lane's baseline. */
export const LaneBar = ({
  word,
  from,
  to,
  base,
  title,
}: {
  word: string;
  from: number;
  to: number;
  /** The y position of the baseline. */
  base: number;
  title?: string;
}) => {
  const { height, fill } = SHAPES[word] ?? UNKNOWN;
  return (
    <rect
      x={from}
      y={base - height}
      width={Math.max(1.5, to - from)}
      height={height}
      fill={fill}
      data-word={word}
    >
      {title !== undefined && <title>{title}</title>}
    </rect>
  );
};
