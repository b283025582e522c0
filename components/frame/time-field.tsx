import { ChevronDown, History } from 'lucide-react';
import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Glyph } from '#components/marks/glyphs.tsx';
import { glyphOf } from '#components/overview/event-list.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import { clockTime, localInput, sinceSpan } from '#lib/view/format/time.ts';
import { serverNow } from '#lib/view/client/server-clock.ts';

import { useInstant } from '#components/shell/instant.tsx';
import { LazyPopover } from '#components/shell/on-demand.tsx';
import { RangePicker } from '#components/shell/range-picker.tsx';
import { useJson } from '#components/shell/read.ts';
import { Scrubber } from './scrubber.tsx';
import { goTo, isZoomed, NOTABLE, resetZoom } from '#components/shell/travel.ts';
import { useClock, useNow, useStoppedAt } from '#components/shell/use-now.ts';

const MINUTE_MS = 60_000;
const PRESETS_MS = [5, 15, 60, 360, 1440].map((minutes) => minutes * MINUTE_MS);
const LISTED = 40;

/** A field for an exact time, to the second, in the user's time zone. */
const Exact = ({ onGo }: { onGo: (at: number) => void }) => {
  const t = useTranslations();
  const { now } = useInstant();
  const [written, setWritten] = useState(() => localInput(new Date(now())));
  const [isFuture, setFuture] = useState(false);
  return (
    <form
      className="grid gap-1"
      onSubmit={(event) => {
        event.preventDefault();
        const at = new Date(written).getTime();
        if (Number.isNaN(at)) return;
        setFuture(at > serverNow());
        if (at <= serverNow()) onGo(at);
      }}
    >
      <label className="note" htmlFor="exact-instant">
        {t('ui.time.exact')} · {Intl.DateTimeFormat().resolvedOptions().timeZone}
      </label>
      <span className="flex gap-2">
        <input
          id="exact-instant"
          className="select flex-1"
          type="datetime-local"
          step="1"
          required
          value={written}
          aria-describedby={isFuture ? 'exact-future' : undefined}
          onChange={(event) => setWritten(event.target.value)}
        />
        <Button type="submit">{t('ui.time.go')}</Button>
      </span>
      {isFuture && (
        <p id="exact-future" role="alert" className="st text-12 text-down-ink">
          <Glyph name="down" />
          {t('ui.time.future')}
        </p>
      )}
    </form>
  );
};

const NotableEvents = ({ onGo }: { onGo: (at: number) => void }) => {
  const t = useTranslations();
  const lang = useLang();
  const clock = useClock();
  const { data, error } = useJson(address('/api/events', { limit: LISTED, lang, kind: NOTABLE }));
  return (
    <section className="grid gap-1">
      <h3 className="note">{t('ui.time.events')}</h3>
      {error !== undefined && <p className="text-down-ink">{error.message}</p>}
      {data?.events.length === 0 && <p className="text-ink-3">{t('ui.time.no-events')}</p>}
      <ul className="max-h-64 overflow-y-auto" data-testid="notable-events">
        {data?.events.map((event) => (
          <li key={event.id}>
            <button type="button" className="event" onClick={() => onGo(Date.parse(event.at))}>
              <time className="text-ink-3" dateTime={event.at}>
                {clockTime(event.at, lang, clock)}
              </time>
              <Glyph name={glyphOf(event)} />
              <span className="min-w-0 flex-1 truncate text-left">{event.title.text}</span>
              <span className="text-ink-3">{sinceSpan(event.at, lang, clock)}</span>
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
};

/** Selects the time that the page shows: live, or a past time by date, offset, event or scrubber. */
export const TimeField = ({ open, onOpen }: { open: boolean; onOpen: (open: boolean) => void }) => {
  const t = useTranslations();
  const lang = useLang();
  const clock = useClock();
  const { isPast, text: at } = useInstant();
  const [button, setButton] = useState<HTMLElement | null>(null);
  const go = (instant: number | null): void => {
    goTo(instant);
    onOpen(false);
  };
  const now = useNow();
  const isLost = useStoppedAt() !== null;
  const shown = clock === 0 ? '' : clockTime(new Date(now).toISOString(), lang, clock);
  const zone = clock === 0 ? '' : Intl.DateTimeFormat().resolvedOptions().timeZone;
  return (
    <>
      <div className={isPast ? 'time-field past' : 'time-field'} data-testid="time-field">
        <button
          type="button"
          ref={setButton}
          aria-haspopup="dialog"
          aria-expanded={open}
          onClick={() => onOpen(!open)}
          className="instant"
          title={t('ui.time.open', { zone })}
        >
          {isPast ? (
            <>
              <History size={14} strokeWidth={1.5} aria-hidden="true" className="wide" />
              <b>{shown}</b>
            </>
          ) : (
            <>
              <Glyph name={isLost ? 'unknown' : 'up'} size={9} />
              <b>{t(isLost ? 'ui.last-known' : 'ui.now')}</b>
              <span className="wide text-ink-3">{shown}</span>
            </>
          )}
          <ChevronDown size={12} strokeWidth={1.5} aria-hidden="true" />
        </button>
        {button !== null && (
          <LazyPopover
            className="time-pop"
            align="start"
            aria-label={t('ui.time')}
            open={open}
            onClose={() => onOpen(false)}
            button={button}
          >
            <div className="min-[1100px]:hidden">
              <Scrubber />
              <div className="mt-1 flex justify-end">
                <RangePicker />
              </div>
            </div>
            {isZoomed(at) && (
              <Button className="justify-center" onClick={resetZoom}>
                {t('ui.time.reset-zoom')}
              </Button>
            )}
            <Exact onGo={go} />
            <div className="flex flex-wrap gap-1.5" role="group" aria-label={t('ui.time.presets')}>
              {PRESETS_MS.map((spanMs) => (
                <Button key={spanMs} onClick={() => go(serverNow() - spanMs)}>
                  {t('ui.time.ago', { spanMs })}
                </Button>
              ))}
            </div>
            <NotableEvents onGo={go} />
            {isPast && (
              <Button className="primary justify-center" onClick={() => go(null)}>
                {t('ui.time.now-button')}
              </Button>
            )}
          </LazyPopover>
        )}
        <div className="max-[1100px]:hidden">
          <Scrubber />
        </div>
        <div className="max-[1100px]:hidden">
          <RangePicker />
        </div>
      </div>
      {isPast && (
        <Button className="wide" onClick={isZoomed(at) ? resetZoom : () => go(null)}>
          {t(isZoomed(at) ? 'ui.time.reset-zoom' : 'ui.time.now-button')}
        </Button>
      )}
    </>
  );
};
