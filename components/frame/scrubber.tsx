import { startTransition, useEffect, useRef, useState } from 'react';

import { useLatest } from '#components/charts/use-latest.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { EventDensityDto } from '#lib/events/api/schema.ts';
import { getJson } from '#lib/view/client/http.ts';
import { clockTime } from '#lib/view/format/time.ts';
import { serverNow } from '#lib/view/client/server-clock.ts';

import { useInstant } from '#components/shell/instant.tsx';
import { useRange } from '#components/shell/time-range.ts';
import { goTo, watchChoices } from '#components/shell/travel.ts';
import { useClock } from '#components/shell/use-now.ts';

const BUCKETS = 90;
const REFRESH_MS = 10_000;
/** The page shows a new time after the handle has rested this long. */
const REST_MS = 150;
const HEIGHT = 22;
const TALLEST = 15;
const STEPS = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1, PageDown: -10, PageUp: 10 } as const;
const isStep = (key: string): key is keyof typeof STEPS => key in STEPS;

const FILLS = [
  ['critical', 'var(--st-down)'],
  ['warning', 'var(--st-suspect)'],
  ['info', 'var(--line-2)'],
] as const;

/** The number of events over the range, most severe at the bottom. The bar of the fullest bucket is the tallest. */
const Bars = ({ density }: { density: EventDensityDto }) => {
  const most = Math.max(1, ...density.buckets.map((each) => each.info + each.warning + each.critical));
  const width = 100 / density.buckets.length;
  return density.buckets.map((counts, i) => {
    let base = HEIGHT - 3;
    const total = counts.info + counts.warning + counts.critical;
    const scale = total === 0 ? 0 : (3 + (TALLEST - 3) * (Math.log1p(total) / Math.log1p(most))) / total;
    return FILLS.map(([severity, fill]) => {
      const height = counts[severity] * scale;
      base -= height;
      return height === 0 ? null : (
        <rect
          key={`${i} ${severity}`}
          x={`${i * width}%`}
          y={base}
          width={`${width * 0.75}%`}
          height={height}
          fill={fill}
        />
      );
    });
  });
};

/** A range that contains the page's time. It ends now unless that time is too long ago. */
const windowOf = (at: number | null, now: number, spanMs: number): { from: number; to: number } => {
  const to = at !== null && at < now - spanMs ? at + spanMs / 2 : now;
  return { from: to - spanMs, to };
};

/** The event log as a bar chart with a handle. Dragging it or pressing arrow keys selects the page's time. */
export const Scrubber = () => {
  const t = useTranslations();
  const lang = useLang();
  const clock = useClock();
  const { at } = useInstant();
  const { spanMs } = useRange();
  /** Where the track was when the drag began, since showing the past moves it; null: there is no drag. */
  const dragged = useRef<DOMRect | null>(null);
  const chosen = at?.getTime() ?? null;
  /** The position of the handle during a drag, or until the page shows that time. */
  const [held, setHeld] = useState<number | null>(null);
  const { from, to } = windowOf(chosen, Math.ceil(clock / REFRESH_MS) * REFRESH_MS, spanMs);
  const { data } = useLatest(clock === 0 ? null : ['density', spanMs], to, () =>
    getJson(
      address('/api/events/density', {
        from: new Date(from).toISOString(),
        to: new Date(to).toISOString(),
        buckets: BUCKETS,
      }),
    ),
  );

  const settle = (value: number): void => {
    setHeld(null);
    goTo(value >= Math.min(to, serverNow()) ? null : Math.max(from, value), 'replace');
  };
  useEffect(() => {
    if (held === null) return;
    const isOutdated = watchChoices();
    const rest = setTimeout(() => {
      const hasMoved = !isOutdated() && goTo(held >= serverNow() ? null : held, 'replace');
      if (!hasMoved) setHeld(null);
      // The router shows the new time in a transition too, so the handle doesn't jump back in between.
      else if (dragged.current === null) startTransition(() => setHeld(null));
    }, REST_MS);
    return () => clearTimeout(rest);
  }, [held]);

  const shown = held ?? chosen ?? clock;
  const isNow = shown >= clock;
  const share = clock === 0 ? 1 : Math.min(1, Math.max(0, (shown - from) / (to - from)));
  const valueAt = (event: React.PointerEvent, track: DOMRect): number =>
    from + ((to - from) * (event.clientX - track.left)) / track.width;
  const onKeyDown = (event: React.KeyboardEvent): void => {
    const step = (to - from) / BUCKETS;
    if (isStep(event.key)) setHeld(Math.min(clock, Math.max(from, shown + STEPS[event.key] * step)));
    else if (event.key === 'Home') settle(from);
    else if (event.key === 'End') settle(to);
    else return;
    event.preventDefault();
  };
  const clockText = clock === 0 ? '' : clockTime(new Date(shown).toISOString(), lang, clock);
  return (
    <div
      className="scrubber"
      role="slider"
      tabIndex={0}
      aria-label={t('ui.time.scrubber')}
      aria-valuemin={Math.round(from)}
      aria-valuemax={Math.round(to)}
      aria-valuenow={Math.round(Math.min(to, Math.max(from, shown)))}
      aria-valuetext={
        isNow ? t('ui.now') : t('ui.time.value', { clock: clockText, agoMs: Math.max(0, clock - shown) })
      }
      onKeyDown={onKeyDown}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        dragged.current = event.currentTarget.getBoundingClientRect();
        setHeld(valueAt(event, dragged.current));
      }}
      onPointerMove={(event) => {
        if (held !== null && dragged.current !== null) setHeld(valueAt(event, dragged.current));
      }}
      onPointerUp={(event) => {
        if (held !== null && dragged.current !== null) settle(valueAt(event, dragged.current));
      }}
      onLostPointerCapture={() => (dragged.current = null)}
      onPointerCancel={() => setHeld(null)}
    >
      <svg width="100%" height={HEIGHT} aria-hidden="true">
        <path d={`M0 ${HEIGHT - 2.5}H2000`} stroke="var(--line-2)" />
        {data !== undefined && <Bars density={data} />}
      </svg>
      <span className="hand" style={{ left: `${share * 100}%` }} />
      {held !== null && !isNow && (
        <span className="chip" style={{ left: `${share * 100}%` }}>
          {clockText}
        </span>
      )}
    </div>
  );
};
