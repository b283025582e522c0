'use client';

import { Play, Square } from 'lucide-react';
import { useRef, useState } from 'react';

import { useEventLog } from '#components/charts/use-event-log.ts';
import { EVENTS } from '#components/explore/explore.tsx';
import { Button } from '#components/marks/button.tsx';
import { Segments } from '#components/marks/segments.tsx';
import { Failure, Loading, LoadingChart } from '#components/shell/failure.tsx';
import { Lead } from '#components/shell/headline.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useRead } from '#components/shell/read.ts';
import { Unread } from '#components/shell/unread.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useRange } from '#components/shell/time-range.ts';
import { useRowKeys } from '#components/shell/use-row-keys.ts';
import { useBetween, useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { LogPatternDto, LogVolumeDto } from '#lib/logs/api/schema.ts';

import { Facets } from './facets.tsx';
import { LineList } from './line-list.tsx';
import { LinePanel } from './line-panel.tsx';
import { NoLogs } from './no-logs.tsx';
import { Patterns } from './patterns.tsx';
import { SearchField } from './search-field.tsx';
import { useLogSearch } from './use-search.ts';
import { useTail } from './use-tail.ts';
import { VolumeChart } from './volume-chart.tsx';

/** What is marked above the lines. */
const MARKED = {
  ...EVENTS,
  events: { kind: [...EVENTS.events.kind, 'alert.firing'] },
} as const;
const REFRESH_MS = 5000;
const PATTERNS_MS = 15_000;
const PAGE = 500;
const MAX_LISTED = 5000;
const QUOTED = 90;
const SEVERE = ['critical', 'error', 'warn'];

const sumOf = (volume: LogVolumeDto | undefined, ...levels: readonly string[]): number =>
  (volume?.levels ?? [])
    .filter(({ level }) => levels.length === 0 || levels.includes(level))
    .reduce((sum, { counts }) => sum + counts.reduce((all, count) => all + count, 0), 0);

/** The newest problem that occurred for the first time, or how many errors there are. */
const Verdict = ({
  volume,
  patterns,
  hasLines,
}: {
  volume: LogVolumeDto | undefined;
  patterns: readonly LogPatternDto[];
  hasLines: boolean;
}) => {
  const t = useTranslations();
  const between = useBetween();
  const { clock } = useTimes();
  const { nodes } = useSnapshot();
  const lines = sumOf(volume);
  // New lines may be there before they are counted.
  if (volume === undefined || (lines === 0 && hasLines))
    return <div className="skeleton mb-4 h-9 max-w-2xl" />;
  const errors = sumOf(volume, 'critical', 'error');
  const [news] = patterns
    .filter(({ reason, level }) => reason === 'new' && SEVERE.includes(level))
    .toSorted(
      (a, b) => SEVERE.indexOf(a.level) - SEVERE.indexOf(b.level) || (a.firstSeen < b.firstSeen ? 1 : -1),
    );
  if (lines === 0) return <Lead glyph="unknown" headline={t('logs.no-match')} className="mb-4" />;
  const counts = t('logs.verdict', { errors, count: lines });
  const unknown = sumOf(volume, 'unknown');
  const notCounted = unknown === 0 ? [] : [t('logs.no-level', { count: unknown })];
  if (news === undefined)
    return (
      <Lead
        glyph={errors > 0 ? 'degraded' : unknown === lines ? 'unknown' : 'up'}
        headline={counts}
        className="mb-4"
      >
        {unknown > 0 && <p className="lede col-start-2 mt-1">{notCounted}</p>}
      </Lead>
    );
  const text = news.example.length > QUOTED ? `${news.example.slice(0, QUOTED)}…` : news.example;
  const sources =
    news.nodes.length > 0 ? news.nodes.map((node) => nodes.get(node)?.name ?? node) : news.services;
  return (
    <Lead glyph="degraded" headline={t('logs.new', { text })} className="mb-4">
      <p className="lede col-start-2 mt-1">
        {[
          t('logs.new-since', { at: clock(news.firstSeen), count: news.lines, names: sources.join(', ') }),
          counts,
          ...notCounted,
        ].join(between)}
      </p>
    </Lead>
  );
};

/** The log lines of all nodes: search, volume over time, patterns, and live tail. */
export const LogsPage = () => {
  const t = useTranslations();
  const { isPast } = useInstant();
  const { spanMs } = useRange();
  const search = useLogSearch();
  const field = useRef<HTMLInputElement>(null);
  useRowKeys('[data-line]', field);
  const [shown, setShown] = useState(PAGE);
  const [isFollowed, follow] = useState(false);
  const isLive = isFollowed && !isPast && search.window === null && search.view === 'lines';
  const newest = useSnapshot().events[0];
  const { log } = useEventLog(spanMs, MARKED, newest);
  // Also while lines are followed: it has those that arrived just before.
  const refreshMs = search.window === null ? REFRESH_MS : 0;
  const { data, error } = useRead(address('/api/logs', { ...search.selected, limit: shown }), refreshMs);
  const { data: volume, error: volumeError } = useRead(address('/api/logs/volume', search.range), REFRESH_MS);
  const { data: found, error: patternsError } = useRead(
    address('/api/logs/patterns', search.selected),
    PATTERNS_MS,
  );
  const tail = useTail(search.q, isLive);
  if (data === undefined && error === undefined)
    return (
      <Loading error={undefined}>
        <div className="skeleton h-14 max-w-2xl" />
        <div className="skeleton h-32" />
        <div className="skeleton h-96" />
      </Loading>
    );
  const unread = <Unread servers={data?.unread ?? []} />;
  if (data?.isEmpty === true)
    return (
      <>
        {unread}
        <NoLogs />
      </>
    );
  const known = new Set(tail.lines.map(({ id }) => id));
  const lines = [...tail.lines, ...(data?.lines ?? []).filter(({ id }) => !known.has(id))];
  const open = lines.find(({ id }) => id === search.line);
  return (
    <>
      <Verdict volume={volume} patterns={found?.patterns ?? []} hasLines={lines.length > 0} />
      <SearchField field={field} search={search} expression={data?.expression ?? null} />
      <Failure message={error?.message} className="mb-3" />
      {unread}
      {volume === undefined ? (
        <LoadingChart error={volumeError} className="h-32" />
      ) : (
        <VolumeChart
          volume={volume}
          events={log?.events.events ?? []}
          window={search.window}
          onSelect={search.select}
        />
      )}
      <div className="mt-3 mb-3 flex flex-wrap items-center gap-3">
        <Segments
          label={t('logs.view')}
          values={['lines', 'patterns'] as const}
          chosen={search.view}
          choose={(view) => search.setOptions({ view: view === 'lines' ? null : view })}
          textOf={(view) => t(`logs.view.${view}`)}
          className="max-sm:py-2"
        />
        {search.window !== null && <Button onClick={() => search.select(null)}>{t('traces.clear')}</Button>}
        {!isPast && search.window === null && search.view === 'lines' && (
          <Button aria-pressed={isFollowed} onClick={() => follow(!isFollowed)}>
            {isFollowed ? <Square size={12} aria-hidden="true" /> : <Play size={12} aria-hidden="true" />}
            {t(isFollowed ? 'logs.stop' : 'logs.follow')}
          </Button>
        )}
        <span className="note" role="status">
          {tail.dropped > 0 && t('logs.dropped', { count: tail.dropped })}
          {tail.error}
        </span>
      </div>
      <div
        className={`grid gap-x-6 gap-y-5 ${open === undefined ? 'lg:grid-cols-[minmax(0,1fr)_220px]' : 'xl:grid-cols-[minmax(0,1fr)_364px]'}`}
      >
        <div className={`min-w-0 ${open === undefined ? '' : 'max-xl:order-2'}`}>
          {search.view === 'patterns' ? (
            found === undefined ? (
              <LoadingChart error={patternsError} className="h-96" />
            ) : (
              <Patterns patterns={found.patterns} search={search} />
            )
          ) : lines.length === 0 ? (
            sumOf(volume) > 0 && data !== undefined && <p className="text-ink-2">{t('logs.no-match')}</p>
          ) : (
            <LineList lines={lines} open={search.line} onOpen={(line) => search.setOptions({ line })} />
          )}
          {search.view === 'lines' && data?.hasMore === true && shown < MAX_LISTED && (
            <Button className="mt-3" onClick={() => setShown(Math.min(MAX_LISTED, shown + PAGE))}>
              {t('ui.show-more', { count: PAGE })}
            </Button>
          )}
        </div>
        {open === undefined ? (
          <Facets search={search} volume={volume} />
        ) : (
          <LinePanel line={open} search={search} />
        )}
      </div>
    </>
  );
};
