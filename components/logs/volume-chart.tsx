import { useRef, useState } from 'react';

import { EventMarks } from '#components/charts/event-marks.tsx';
import { TimeAxis } from '#components/charts/time-axis.tsx';
import { timeScale } from '#components/charts/time-scale.ts';
import type { TimeScale } from '#components/charts/time-scale.ts';
import { useWidth } from '#components/charts/use-width.ts';
import { zoomTo } from '#components/shell/travel.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useTranslations } from '#components/translations.tsx';
import type { LogLevel, LogVolumeDto } from '#lib/logs/api/schema.ts';
import type { EventDto } from '#lib/events/api/schema.ts';
import { compactText } from '#lib/view/format/number.ts';

import type { LogWindow } from './use-search.ts';

const HEIGHT = 132;
const TOP = 26;
const BOTTOM = HEIGHT - 22;
const MARK_Y = 11;
const LEFT = 44;
const RIGHT = 30;

const FILLS: Readonly<Record<LogLevel, string>> = {
  critical: 'var(--st-down)',
  error: 'var(--st-down)',
  warn: 'var(--st-suspect)',
  info: 'var(--role-follower)',
  debug: 'var(--line-2)',
  trace: 'var(--line-2)',
  unknown: 'var(--line-2)',
};

/** One path for each level, the most severe at the bottom. */
const pathsOf = (volume: LogVolumeDto, scale: TimeScale, most: number): { level: LogLevel; d: string }[] => {
  const from = Date.parse(volume.from);
  const heights = new Float64Array(volume.levels[0]?.counts.length ?? 0);
  return volume.levels.map(({ level, counts }) => {
    let d = '';
    counts.forEach((count, i) => {
      if (count === 0) return;
      const x = scale.x(from + i * volume.stepMs);
      const width = Math.max(1, scale.x(from + (i + 1) * volume.stepMs) - x - 0.5);
      const low = heights[i] ?? 0;
      const high = low + Math.max(1, (count / most) * (BOTTOM - TOP));
      heights[i] = high;
      d += `M${x.toFixed(1)} ${(BOTTOM - low).toFixed(1)}h${width.toFixed(1)}V${(BOTTOM - high).toFixed(1)}h${(-width).toFixed(1)}z`;
    });
    return { level, d };
  });
};

/** How many lines there are, by time and level, with the events of the clusters. A click selects, a drag zooms. */
export const VolumeChart = ({
  volume,
  events,
  window: chosen,
  onSelect,
}: {
  volume: LogVolumeDto;
  events: readonly EventDto[];
  window: LogWindow | null;
  onSelect: (window: LogWindow | null) => void;
}) => {
  const t = useTranslations();
  const { clock } = useTimes();
  const [box, width] = useWidth<HTMLDivElement>();
  const [drag, setDrag] = useState<{ readonly start: number; readonly end: number } | null>(null);
  const isDragging = useRef(false);
  const from = Date.parse(volume.from);
  const scale = timeScale(from, Date.parse(volume.to), LEFT, Math.max(LEFT + 1, width - RIGHT));
  const steps = volume.levels[0]?.counts.length ?? 1;
  const sums = (levels: LogVolumeDto['levels']): number[] =>
    Array.from({ length: steps }, (_, i) => levels.reduce((sum, { counts }) => sum + (counts[i] ?? 0), 0));
  const totals = sums(volume.levels);
  const errors = sums(volume.levels.filter(({ level }) => level === 'critical' || level === 'error'));
  const textAt = (step: number): string =>
    t('logs.volume-at', {
      at: clock(from + step * volume.stepMs),
      count: totals[step] ?? 0,
      errors: errors[step] ?? 0,
    });
  const most = Math.max(1, ...totals);
  const stepAt = (x: number): number =>
    Math.min(steps - 1, Math.max(0, Math.floor((scale.at(x) - from) / volume.stepMs)));
  const windowOf = ({ start, end }: { start: number; end: number }): LogWindow => ({
    from: from + Math.min(start, end) * volume.stepMs,
    to: from + (Math.max(start, end) + 1) * volume.stepMs,
  });
  const placeOf = (event: React.PointerEvent<SVGSVGElement>): number =>
    stepAt(event.clientX - event.currentTarget.getBoundingClientRect().left);
  const stop = (): void => {
    isDragging.current = false;
    setDrag(null);
  };
  const onKeyDown = (event: React.KeyboardEvent): void => {
    const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (by !== undefined) {
      const end = Math.min(steps - 1, Math.max(0, (drag?.end ?? steps) + by));
      setDrag({ start: event.shiftKey ? (drag?.start ?? end) : end, end });
    } else if ((event.key === 'Enter' || event.key === ' ') && drag !== null) {
      onSelect(windowOf(drag));
      stop();
    } else if (event.key === 'Escape' && (drag !== null || chosen !== null)) {
      stop();
      onSelect(null);
    } else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const shown = drag === null ? chosen : windowOf(drag);
  const at = drag?.end ?? steps - 1;
  return (
    <div ref={box} className="w-full min-w-0" style={{ minHeight: HEIGHT }} data-testid="log-volume">
      {width > LEFT && (
        <svg
          width={width}
          height={HEIGHT}
          className="block cursor-crosshair touch-pan-y select-none"
          role="slider"
          tabIndex={0}
          aria-label={t('logs.volume-label')}
          aria-valuemin={0}
          aria-valuemax={steps - 1}
          aria-valuenow={at}
          aria-valuetext={textAt(at)}
          onKeyDown={onKeyDown}
          onPointerDown={(event) => {
            if (event.button !== 0) return;
            isDragging.current = true;
            event.currentTarget.setPointerCapture(event.pointerId);
            const place = placeOf(event);
            setDrag({ start: place, end: place });
          }}
          onPointerMove={(event) => {
            if (isDragging.current && drag !== null) setDrag({ ...drag, end: placeOf(event) });
          }}
          onPointerUp={() => {
            if (isDragging.current && drag !== null) {
              const part = windowOf(drag);
              if (drag.start === drag.end) onSelect(part);
              else zoomTo(part.from, part.to, { window: null });
            }
            stop();
          }}
          onPointerCancel={stop}
        >
          <TimeAxis scale={scale} top={TOP} bottom={BOTTOM} hasRoom />
          <text x={LEFT - 8} y={TOP + 4} textAnchor="end" fontSize="11" fill="var(--ink-3)">
            {compactText(most)}
          </text>
          <text x={LEFT - 8} y={BOTTOM} textAnchor="end" fontSize="11" fill="var(--ink-3)">
            0
          </text>
          {pathsOf(volume, scale, most).map(({ level, d }) => (
            <path key={level} d={d} fill={FILLS[level]} shapeRendering="crispEdges" data-level={level} />
          ))}
          {totals.map((total, step) =>
            total === 0 ? null : (
              <rect
                key={step}
                x={scale.x(from + step * volume.stepMs)}
                y={TOP}
                width={Math.max(
                  1,
                  scale.x(from + (step + 1) * volume.stepMs) - scale.x(from + step * volume.stepMs),
                )}
                height={BOTTOM - TOP}
                fill="transparent"
              >
                <title>{textAt(step)}</title>
              </rect>
            ),
          )}
          <EventMarks
            events={events}
            labelOf={({ title, node }) => node ?? title.text}
            scale={scale}
            y={MARK_Y}
            line={[MARK_Y + 8, BOTTOM]}
          />
          {shown !== null && (
            <rect
              x={scale.x(shown.from)}
              y={TOP - 2}
              width={Math.max(2, scale.x(shown.to) - scale.x(shown.from))}
              height={BOTTOM - TOP + 2}
              fill="none"
              stroke="var(--ink)"
              strokeWidth="1.5"
            >
              <title>{`${clock(shown.from)} – ${clock(shown.to)}`}</title>
            </rect>
          )}
        </svg>
      )}
    </div>
  );
};
