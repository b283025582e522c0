'use client';

import { ChevronLeft, ChevronRight } from 'lucide-react';
import { NodeMoment } from '#components/logs/node-moment.tsx';
import { useCallback, useRef, useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Segments } from '#components/marks/segments.tsx';
import { Failure, Loading } from '#components/shell/failure.tsx';
import { Headline } from '#components/shell/headline.tsx';
import { Link } from '#components/shell/link.tsx';
import { useJson } from '#components/shell/read.ts';
import { SearchBox } from '#components/shell/search-box.tsx';
import { Unread } from '#components/shell/unread.tsx';
import { useDebounced } from '#components/shell/use-debounced.ts';
import { useOptions } from '#components/shell/use-options.ts';
import { useRowKeys } from '#components/shell/use-row-keys.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { TraceDto } from '#lib/traces/api/schema.ts';
import { ApiError } from '#lib/view/client/http.ts';
import type { TraceWindow } from '#lib/view/traces/duration-scale.ts';
import { serverNow } from '#lib/view/client/server-clock.ts';

import { ActivityStrip } from './activity-strip.tsx';
import { mayGrow } from './may-grow.ts';
import { SpanPanel } from './span-panel.tsx';
import { TraceComparison } from './trace-comparison.tsx';
import { Clocks, Waits } from './trace-sides.tsx';
import { TraceVerdict } from './trace-verdict.tsx';
import { useOpenSpan } from './use-span.ts';
import { Waterfall } from './waterfall.tsx';

const REFRESH_MS = 5000;
/** If other work went on for that much longer than the request, only the time of the request is shown at first. */
const LONGER_FACTOR = 1.5;

/** The matches of a search in the trace, of which one is current. */
const useMatches = (trace: string) => {
  const [text, setText] = useState('');
  const [chosen, setChosen] = useState(0);
  const q = useDebounced(text.trim(), 250);
  const { data } = useJson(q === '' ? null : address('/api/traces/{trace}/found', { trace, q }), {
    revalidateOnFocus: false,
  });
  const rows = q === '' ? [] : (data?.rows ?? []);
  const place = rows.length === 0 ? 0 : chosen % rows.length;
  return {
    isSearch: q !== '' && data !== undefined,
    count: data?.count ?? 0,
    place,
    row: rows[place] ?? null,
    search: (typed: string): void => {
      setText(typed);
      setChosen(0);
    },
    move: (by: number): void => setChosen((place + by + rows.length) % Math.max(1, rows.length)),
  };
};

const Spans = ({ trace, onChanged }: { trace: TraceDto; onChanged: () => void }) => {
  const t = useTranslations();
  const { options, setOptions } = useOptions();
  const field = useRef<HTMLInputElement>(null);
  useRowKeys('#main [role="tree"]', field);
  const clock = options.get('clock') === 'received' ? 'received' : 'corrected';
  const whole = { fromMs: 0, toMs: trace.durationMs };
  const [zoom, setZoom] = useState<TraceWindow | null>(null);
  const requestMs = trace.request.toMs - trace.request.fromMs;
  const shown =
    zoom ?? (trace.durationMs > LONGER_FACTOR * requestMs && requestMs > 0 ? trace.request : whole);
  const isWhole = shown.fromMs === 0 && shown.toMs === trace.durationMs;
  const matches = useMatches(trace.id);
  const open = useOpenSpan(trace.id, clock);
  const isCorrected = trace.nodes.some((node) => node.clock !== null && node.clock.shiftMs !== 0);
  return (
    <div className={`grid gap-x-6 gap-y-5 ${open.name === null ? '' : 'xl:grid-cols-[minmax(0,1fr)_364px]'}`}>
      <div className="min-w-0">
        <div className="mb-3 flex flex-wrap items-center gap-3">
          <SearchBox
            box={field}
            value=""
            onChange={matches.search}
            label={t('traces.find')}
            hint={t('traces.find-hint')}
          />
          {matches.isSearch && (
            <span className="flex items-center gap-1" role="status">
              <span className="note">
                {matches.row === null
                  ? t('traces.found-none')
                  : t('traces.found', { place: matches.place + 1, count: matches.count })}
              </span>
              {matches.row !== null && (
                <>
                  <Button
                    className="ghost"
                    aria-label={t('traces.previous')}
                    onClick={() => matches.move(-1)}
                  >
                    <ChevronLeft size={14} aria-hidden="true" />
                  </Button>
                  <Button className="ghost" aria-label={t('traces.next')} onClick={() => matches.move(1)}>
                    <ChevronRight size={14} aria-hidden="true" />
                  </Button>
                </>
              )}
            </span>
          )}
          {!isWhole && <Button onClick={() => setZoom(whole)}>{t('traces.zoom-all')}</Button>}
          {isCorrected && (
            <Segments
              label={t('traces.times')}
              values={['corrected', 'received'] as const}
              chosen={clock}
              choose={(value) => setOptions({ clock: value === 'corrected' ? null : value })}
              textOf={(value) => t(`traces.times.${value}`)}
              className="max-sm:py-2"
            />
          )}
          <span className="wide ml-auto flex gap-4 text-12 text-ink-2">
            <span className="flex items-center gap-1.5">
              <span className="inline-block h-2 w-5 bg-(--role-leader)" aria-hidden="true" />
              {t('traces.critical')}
            </span>
            <span className="flex items-center gap-1.5">
              <span className="inline-block h-2 w-5 bg-(--role-follower) opacity-50" aria-hidden="true" />
              {t('traces.other-time')}
            </span>
          </span>
        </div>
        <ActivityStrip trace={trace} shown={shown} onZoom={setZoom} />
        <Waterfall
          trace={trace}
          clock={clock}
          shown={shown}
          onZoom={setZoom}
          openRow={open.detail?.row.row ?? null}
          foundRow={matches.row}
          onChanged={onChanged}
        />
      </div>
      {open.detail !== undefined && <SpanPanel span={open.detail} />}
      {open.detail === undefined && <Failure message={open.error?.message} />}
    </div>
  );
};

/** One trace: which hop failed or what took the time, and all its spans. */
export const TracePage = ({
  id,
  first,
}: {
  id: string;
  /** What the server has read for the first view of the page; null: the browser reads it. */
  first: TraceDto | null;
}) => {
  const t = useTranslations();
  const { options, setOptions } = useOptions();
  const { data, error, mutate } = useJson(address('/api/traces/{trace}', { trace: id }), {
    ...(first === null ? {} : { fallbackData: first }),
    revalidateOnFocus: false,
    // SWR doesn't pass the fallback, and doesn't ask again if its own first read brings nothing new.
    refreshInterval: (latest) => {
      const shown = latest ?? first;
      return shown !== null && mayGrow(shown, serverNow()) ? REFRESH_MS : 0;
    },
    refreshWhenHidden: true, // or a tab in the background would keep what it had, as if no more had arrived
  });
  const changed = useCallback(() => void mutate(), [mutate]);
  if (error instanceof ApiError && error.status === 404)
    return (
      <>
        <Headline>{t('traces.unknown', { id })}</Headline>
        <p className="lede mt-1 mb-4">{t('traces.unknown-lede')}</p>
        <Link href="/traces" className="btn">
          {t('traces.all')}
        </Link>
      </>
    );
  if (data === undefined)
    return (
      <Loading error={error}>
        <div className="skeleton h-14 max-w-2xl" />
        <div className="skeleton h-96" />
      </Loading>
    );
  const view = options.get('view') === 'comparison' ? 'comparison' : 'spans';
  const hasFailures = data.outcome === 'failed' || data.outcome === 'recovered';
  const blamed = hasFailures ? (data.hops[0]?.callee.node ?? null) : null;
  // An open span takes the place of the node's log lines, so that the waterfall stays where it is.
  const isBeside = blamed !== null && view === 'spans' && !options.has('span');
  return (
    <>
      <Unread servers={data.unread} />
      <div
        className={
          isBeside ? 'xl:grid xl:grid-cols-[minmax(0,1fr)_364px] xl:grid-rows-[auto_1fr] xl:gap-x-6' : ''
        }
      >
        <TraceVerdict trace={data} />
        {blamed !== null && (
          <div className={`mb-5 min-w-0 ${isBeside ? 'xl:row-span-2' : 'xl:hidden'}`}>
            <NodeMoment
              node={blamed}
              at={new Date(Date.parse(data.startedAt) + data.durationMs).toISOString()}
            />
          </div>
        )}
        <div className="min-w-0">
          <div className="mb-4">
            <Segments
              label={t('traces.view')}
              values={['spans', 'comparison'] as const}
              chosen={view}
              choose={(each) => setOptions({ view: each === 'spans' ? null : each })}
              textOf={(each) => t(`traces.view.${each}`)}
              className="max-sm:py-2"
            />
          </div>
          {view === 'spans' ? <Spans trace={data} onChanged={changed} /> : <TraceComparison id={id} />}
        </div>
      </div>
      <div className="mt-8 grid gap-8 xl:grid-cols-2">
        <Waits trace={data} />
        <Clocks trace={data} />
      </div>
    </>
  );
};
