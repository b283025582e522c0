import { useSize } from './use-fit.ts';

/** Smaller text can't be read. */
const MIN_SCALE = 0.65;

/** A picture that shrinks to the room that the frame leaves. Without a frame, it takes the height that it needs. */
export const Picture = ({
  minWidth,
  small,
  children,
}: {
  /** It is laid out at least this wide, in pixels. */
  minWidth: number;
  /** Stands in for it where it would be too small to read. */
  small?: React.ReactNode;
  children: React.ReactNode;
}) => {
  const [room, measureRoom] = useSize();
  const [whole, measureWhole] = useSize();
  const width = Math.max(minWidth, room?.width ?? 0);
  const across = (room?.width ?? width) / width;
  const height = whole?.height ?? 0;
  const scale = height === 0 ? across : Math.min(across, (room?.height ?? 0) / height);
  const isSmall = small !== undefined && scale < MIN_SCALE;
  return (
    <div
      ref={measureRoom}
      className="panel-picture"
      style={{ height: isSmall && across < MIN_SCALE ? undefined : Math.ceil(height * across) }}
    >
      <div
        ref={measureWhole}
        className={`absolute top-1/2 left-1/2 -translate-1/2 ${isSmall ? 'invisible' : ''}`}
        style={{ width, scale: String(scale) }}
      >
        {children}
      </div>
      {isSmall && small}
    </div>
  );
};
