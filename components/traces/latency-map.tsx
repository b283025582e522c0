import { useRef, useState } from 'react';

import { ticksOf } from '#components/charts/time-scale.ts';
import { useWidth } from '#components/charts/use-width.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { LatencyDto } from '#lib/traces/api/schema.ts';
import { axisTime } from '#lib/view/format/time.ts';
import { preciseSpan } from '#lib/view/traces/duration-scale.ts';

import type { LatencyArea } from './latency-area.ts';
import { BOTTOM, HEIGHT, latencyGrid, TOP } from './latency-grid.ts';
import type { Drag, LatencyGrid, Place } from './latency-grid.ts';

const LABEL_HEIGHT = 22;
/** Few spans must remain visible. */
const MIN_OPACITY = 0.2;

/** The axes, and a cell for each time and duration that spans have. */
const Cells = ({ grid }: { grid: LatencyGrid }) => {
  const lang = useLang();
  const { scale, rows, rowHeight, boundMs, timeOf } = grid;
  const cells = [...grid.cells.values()];
  const most = cells.reduce((high, { spans }) => Math.max(high, spans), 1);
  const every = Math.ceil(LABEL_HEIGHT / rowHeight);
  return (
    <>
      {ticksOf(scale).map((tick) => (
        <g key={tick}>
          <path d={`M${scale.x(tick)} ${TOP}V${BOTTOM}`} stroke="var(--grid)" />
          <text x={scale.x(tick)} y={BOTTOM + 15} textAnchor="middle" fontSize="11" fill="var(--ink-3)">
            {axisTime(tick, scale.stepMs, lang)}
          </text>
        </g>
      ))}
      {Array.from({ length: Math.floor(rows / every) + 1 }, (_, i) => i * every).map((row) => (
        <text
          key={row}
          x={scale.left - 8}
          y={BOTTOM - row * rowHeight + 3}
          textAnchor="end"
          fontSize="11"
          fill="var(--ink-3)"
        >
          {preciseSpan(Number(boundMs(row).toPrecision(2)), lang)}
        </text>
      ))}
      {cells.map(({ column, row, spans, errors }) => {
        const place = {
          x: scale.x(timeOf(column)),
          y: BOTTOM - (row + 1) * rowHeight,
          height: Math.max(1.5, rowHeight - 0.5),
        };
        const width = Math.max(1, scale.x(timeOf(column + 1)) - place.x - 0.5);
        const opacity = MIN_OPACITY + (1 - MIN_OPACITY) * Math.sqrt(spans / most);
        return (
          <g key={`${column} ${row}`}>
            <rect {...place} width={width} fill="var(--series-1)" fillOpacity={opacity} />
            {errors > 0 && <rect {...place} width={Math.min(3, width)} fill="var(--st-down)" />}
          </g>
        );
      })}
    </>
  );
};

/** Moves the selection with the arrow keys; undefined: the key doesn't move it. */
const moved = (event: React.KeyboardEvent, grid: LatencyGrid, drag: Drag | null): Drag | undefined => {
  const by = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, 1], ArrowDown: [0, -1] }[event.key];
  if (by === undefined) return undefined;
  const at = drag?.end ?? { column: grid.columns - 1, row: grid.rows - 1 };
  const end = grid.inside({ column: at.column + (by[0] ?? 0), row: at.row + (by[1] ?? 0) });
  return { start: event.shiftKey ? (drag?.start ?? end) : end, end };
};

/**
 * How many spans took how long, over time: darker cells have more spans, red marks are errors. An area can be selected
 * with the pointer or the keyboard.
 */
export const LatencyMap = ({
  data,
  label,
  area,
  onSelect,
}: {
  data: LatencyDto;
  label: string;
  area: LatencyArea | null;
  onSelect: (area: LatencyArea | null) => void;
}) => {
  const t = useTranslations();
  const lang = useLang();
  const { clock } = useTimes();
  const [box, width] = useWidth<HTMLDivElement>();
  const [drag, setDrag] = useState<Drag | null>(null);
  const [hovered, setHovered] = useState<Place | null>(null);
  const isDragging = useRef(false);
  const grid = latencyGrid(data, width);
  const stop = (): void => {
    isDragging.current = false;
    setDrag(null);
  };
  const placeAt = (event: React.PointerEvent<SVGSVGElement>): Place => {
    const { left, top } = event.currentTarget.getBoundingClientRect();
    return grid.at(event.clientX - left, event.clientY - top);
  };
  const onKeyDown = (event: React.KeyboardEvent): void => {
    const next = moved(event, grid, drag);
    if (next !== undefined) setDrag(next);
    else if ((event.key === 'Enter' || event.key === ' ') && drag !== null) {
      onSelect(grid.areaOf(drag));
      stop();
    } else if (event.key === 'Escape' && (drag !== null || area !== null)) {
      stop();
      onSelect(null);
    } else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const shown = drag === null ? area : grid.areaOf(drag);
  const end = drag?.end ?? { column: grid.columns - 1, row: 0 };
  const textOf = ({ column, row }: Place): string => {
    const cell = grid.cells.get(`${column} ${row}`);
    return t('traces.latency-cell', {
      from: clock(grid.timeOf(column)),
      low: preciseSpan(grid.boundMs(row), lang),
      high: preciseSpan(grid.boundMs(row + 1), lang),
      count: cell?.spans ?? 0,
      errors: cell?.errors ?? 0,
    });
  };
  return (
    <div ref={box} className="w-full min-w-0" style={{ minHeight: HEIGHT }} data-testid="latency">
      {width > 0 && (
        <svg
          width={width}
          height={HEIGHT}
          className="block cursor-crosshair touch-pan-y select-none"
          role="slider"
          aria-label={`${label}. ${t('traces.latency-keys')}`}
          aria-valuemin={0}
          aria-valuemax={grid.columns - 1}
          aria-valuenow={end.column}
          aria-valuetext={textOf(end)}
          tabIndex={0}
          onKeyDown={onKeyDown}
          onPointerDown={(event) => {
            if (event.button !== 0) return;
            isDragging.current = true;
            event.currentTarget.setPointerCapture(event.pointerId);
            const place = placeAt(event);
            setDrag({ start: place, end: place });
          }}
          onPointerMove={(event) => {
            const place = placeAt(event);
            if (place.column !== hovered?.column || place.row !== hovered.row) setHovered(place);
            if (isDragging.current && drag !== null) setDrag({ ...drag, end: place });
          }}
          onPointerUp={() => {
            if (isDragging.current && drag !== null) onSelect(grid.areaOf(drag));
            stop();
          }}
          onPointerCancel={stop}
        >
          {hovered !== null && <title>{textOf(hovered)}</title>}
          <Cells grid={grid} />
          {shown !== null && (
            <rect {...grid.boxOf(shown)} fill="none" stroke="var(--ink)" strokeWidth="1.5" />
          )}
        </svg>
      )}
    </div>
  );
};
