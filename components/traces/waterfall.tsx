import { useEffect, useEffectEvent, useId, useRef } from 'react';

import { useWidth } from '#components/charts/use-width.ts';
import { Failure } from '#components/shell/failure.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { TraceDto, TraceRowDto } from '#lib/traces/api/schema.ts';
import { preciseSpan, roundTimes, zoomed } from '#lib/view/traces/duration-scale.ts';
import type { TraceWindow } from '#lib/view/traces/duration-scale.ts';

import { useScrolledRows } from './use-scrolled-rows.ts';
import { openSpan } from './use-span.ts';
import { useTraceRows } from './use-trace-rows.ts';
import type { ClockChoice } from './use-trace-rows.ts';
import { useTreeRows } from './use-tree-rows.ts';
import { WaterfallRow } from './waterfall-row.tsx';

const ROW = 24;
const NARROW_ROW = 42;
const NARROW = 560;
const MAX_HEIGHT = 640;
/** Leaves room on a phone to scroll the page. */
const NARROW_HEIGHT = 460;
const TICKS = 5;
/** More than are ever drawn at once. While scrolling, the elements of rows that leave are used for those that enter. */
const POOL = 64;

/** Times above the lanes. */
const Axis = ({ shown }: { shown: TraceWindow }) => {
  const lang = useLang();
  const length = shown.toMs - shown.fromMs;
  return (
    <div className="span-row axis" aria-hidden="true">
      <span className="name" />
      <span className="lane">
        {roundTimes(shown, TICKS).map((ms) => (
          <span key={ms} className="tick" style={{ left: `${(100 * (ms - shown.fromMs)) / length}%` }}>
            {preciseSpan(ms, lang)}
          </span>
        ))}
      </span>
      <span className="took" />
    </div>
  );
};

/** The zoom after a key was pressed; null: the key doesn't zoom. */
const zoomBy = (
  key: string,
  shown: TraceWindow,
  row: TraceRowDto,
  durationMs: number,
): TraceWindow | null => {
  const middle = ((row.fromMs ?? shown.fromMs) + (row.toMs ?? shown.toMs)) / 2;
  if (key === '0') return { fromMs: 0, toMs: durationMs };
  return key === '+' || key === '-' ? zoomed(shown, key === '+' ? 0.5 : 2, middle, durationMs) : null;
};

/** Opens the span of a row. Of a parent that wasn't received, there is nothing to show. */
const open = ({ span, isMissing }: TraceRowDto): void => {
  if (!isMissing) openSpan(span);
};

/** The spans of a trace below each other. Only the visible rows are read and drawn, so it can have any length. */
export const Waterfall = ({
  trace,
  clock,
  shown,
  onZoom,
  openRow,
  foundRow,
  onChanged,
}: {
  trace: TraceDto;
  clock: ClockChoice;
  shown: TraceWindow;
  onZoom: (shown: TraceWindow) => void;
  /** The row of the open span, and the current match of the search. They are scrolled into view. */
  openRow: number | null;
  foundRow: number | null;
  onChanged: () => void;
}) => {
  const t = useTranslations();
  const base = useId();
  const { nodes } = useSnapshot();
  const [measure, width] = useWidth<HTMLDivElement>();
  const scroller = useRef<HTMLDivElement>(null);
  const wantedRow = foundRow ?? openRow;
  const reason = foundRow === null ? 'open' : 'found';
  const { list, collapsed, toggle, active, setActive } = useTreeRows(
    trace.rows,
    wantedRow === null ? null : { row: wantedRow, reason },
  );
  const isNarrow = width < NARROW;
  const view = useScrolledRows(
    list.count,
    isNarrow ? NARROW_ROW : ROW,
    isNarrow ? NARROW_HEIGHT : MAX_HEIGHT,
  );
  const visible = view.places.map(list.rowAt);
  const { rows, error } = useTraceRows(trace, clock, visible, onChanged);
  const outdent = Math.max(0, Math.min(...visible.map((row) => rows.get(row)?.depth ?? Infinity)) - 2);

  const isMeasured = width > 0;
  const scrollTo = (place: number, isCentered: boolean): void => {
    if (scroller.current !== null) scroller.current.scrollTop = view.scrollTopFor(place, isCentered);
  };
  const reveal = useEffectEvent((row: number): void => scrollTo(list.placeOf(row), true));
  useEffect(() => {
    if (isMeasured && wantedRow !== null) reveal(wantedRow);
  }, [isMeasured, wantedRow, reason]);

  const go = (place: number): void => {
    const within = Math.min(list.count - 1, Math.max(0, place));
    setActive(list.rowAt(within));
    scrollTo(within, false);
  };
  const onKeyDown = (event: React.KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const place = list.placeOf(active);
    const row = rows.get(active);
    const places: Readonly<Record<string, number>> = {
      ArrowDown: place + 1,
      ArrowUp: place - 1,
      PageDown: place + view.page,
      PageUp: place - view.page,
      Home: 0,
      End: list.count - 1,
    };
    const next = places[event.key];
    const zoom = row === undefined ? null : zoomBy(event.key, shown, row, trace.durationMs);
    if (next !== undefined) go(next);
    else if (event.key === 'Escape') openSpan(null);
    else if (row === undefined) return;
    else if (zoom !== null) onZoom(zoom);
    else if (event.key === 'Enter' || event.key === ' ') open(row);
    else if (event.key === 'ArrowRight' && row.descendants > 0)
      if (collapsed.has(active)) toggle(active, row.descendants);
      else go(place + 1);
    else if (event.key === 'ArrowLeft')
      if (row.descendants > 0 && !collapsed.has(active)) toggle(active, row.descendants);
      else go(list.placeOf(row.parent ?? active));
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const onClick = ({ target }: React.MouseEvent): void => {
    const clicked = target instanceof Element ? target : null;
    const row = rows.get(Number(clicked?.closest<HTMLElement>('[data-row]')?.dataset.row ?? NaN));
    if (row === undefined) return;
    setActive(row.row);
    if (clicked?.closest('[data-fold]') != null && row.descendants > 0) toggle(row.row, row.descendants);
    else open(row);
  };

  const isActiveDrawn = visible.includes(active) && rows.has(active);
  return (
    <div ref={measure} className="min-w-0" data-testid="waterfall">
      <Failure message={error?.message} />
      {!isNarrow && <Axis shown={shown} />}
      <div
        ref={scroller}
        className="relative overflow-x-hidden overflow-y-auto"
        style={{ height: view.height }}
        role="tree"
        aria-label={t('traces.waterfall')}
        tabIndex={0}
        {...(isActiveDrawn ? { 'aria-activedescendant': `${base}${active}` } : {})}
        onScroll={view.onScroll}
        onKeyDown={onKeyDown}
        onClick={onClick}
      >
        <div role="presentation" style={{ height: view.scrollHeight }}>
          <div role="presentation" className="sticky top-0 overflow-hidden" style={{ height: view.height }}>
            <div
              role="presentation"
              className="will-change-transform"
              style={{ transform: `translateY(${view.shift}px)` }}
            >
              {visible.map((place, i) => {
                const row = rows.get(place);
                const key = ((view.places[i] ?? 0) % POOL) + (row === undefined ? POOL : 0);
                return row === undefined ? (
                  <div
                    key={key}
                    role="presentation"
                    style={{ height: isNarrow ? NARROW_ROW : ROW }}
                    className="py-1.5"
                  >
                    <div className="skeleton h-3 w-1/3" />
                  </div>
                ) : (
                  <WaterfallRow
                    key={key}
                    id={`${base}${place}`}
                    row={row}
                    shown={shown}
                    outdent={outdent}
                    isCollapsed={collapsed.has(place)}
                    isActive={place === active}
                    isOpen={place === openRow}
                    isFound={place === foundRow}
                    isNarrow={isNarrow}
                    nodeName={row.node === null ? null : (nodes.get(row.node)?.name ?? row.node)}
                  />
                );
              })}
            </div>
          </div>
        </div>
      </div>
    </div>
  );
};
