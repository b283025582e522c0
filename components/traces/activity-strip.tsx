import { useRef, useState } from 'react';

import { useWidth } from '#components/charts/use-width.ts';
import { useTranslations } from '#components/translations.tsx';
import type { TraceDto } from '#lib/traces/api/schema.ts';
import type { TraceWindow } from '#lib/view/traces/duration-scale.ts';

const HEIGHT = 32;
/** A shorter drag is a click. */
const MIN_DRAG = 4;

/** How many spans ran at the same time. Dragging over it zooms the waterfall. */
export const ActivityStrip = ({
  trace: { activity, durationMs },
  shown,
  onZoom,
}: {
  trace: TraceDto;
  shown: TraceWindow;
  onZoom: (shown: TraceWindow) => void;
}) => {
  const t = useTranslations();
  const [box, width] = useWidth<HTMLDivElement>();
  const start = useRef<number | null>(null);
  const [drag, setDrag] = useState<readonly [number, number] | null>(null);
  const most = activity.reduce((high, { running }) => Math.max(high, running), 1);
  const step = width / Math.max(1, activity.length);
  const x = (ms: number): number => (width * ms) / Math.max(durationMs, Number.MIN_VALUE);
  const path = (valueOf: (each: TraceDto['activity'][number]) => number): string =>
    activity
      .map((each, i) => {
        const height = (HEIGHT * Math.sqrt(valueOf(each))) / Math.sqrt(most);
        return height === 0
          ? ''
          : `M${(i * step).toFixed(1)} ${HEIGHT}v${(-height).toFixed(1)}h${step.toFixed(2)}v${height.toFixed(1)}z`;
      })
      .join('');
  const at = (event: React.PointerEvent<SVGSVGElement>): number =>
    Math.min(width, Math.max(0, event.clientX - event.currentTarget.getBoundingClientRect().left));
  const isZoomed = shown.fromMs > 0 || shown.toMs < durationMs;
  const [from, to] = drag ?? [x(shown.fromMs), x(shown.toMs)];
  return (
    <div ref={box} className="mb-2 w-full" style={{ minHeight: HEIGHT }}>
      {width > 0 && (
        <svg
          width={width}
          height={HEIGHT}
          className="block cursor-col-resize touch-pan-y border-b border-line-2"
          role="img"
          aria-label={t('traces.activity')}
          onPointerDown={(event) => {
            start.current = at(event);
            event.currentTarget.setPointerCapture(event.pointerId);
          }}
          onPointerMove={(event) => {
            if (start.current === null) return;
            const end = at(event);
            setDrag([Math.min(start.current, end), Math.max(start.current, end)]);
          }}
          onPointerUp={() => {
            start.current = null;
            setDrag(null);
            if (drag === null || drag[1] - drag[0] < MIN_DRAG) return;
            onZoom({ fromMs: (drag[0] / width) * durationMs, toMs: (drag[1] / width) * durationMs });
          }}
          onPointerCancel={() => {
            start.current = null;
            setDrag(null);
          }}
        >
          <path d={path(({ running }) => running)} fill="var(--role-follower)" fillOpacity="0.55" />
          <path d={path(({ failed }) => failed)} fill="var(--st-down)" />
          {(isZoomed || drag !== null) && (
            <>
              <path
                d={`M0 0H${from}V${HEIGHT}H0zM${to} 0H${width}V${HEIGHT}H${to}z`}
                fill="var(--ground)"
                fillOpacity="0.7"
              />
              <path d={`M${from} 0V${HEIGHT}M${to} 0V${HEIGHT}`} stroke="var(--ink)" strokeWidth="1.5" />
            </>
          )}
        </svg>
      )}
    </div>
  );
};
