'use client';

import { useRef } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Loading } from '#components/shell/failure.tsx';
import { Lead } from '#components/shell/headline.tsx';
import { SERVICES_HREF } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useRead } from '#components/shell/read.ts';
import { useRange } from '#components/shell/time-range.ts';
import { Unread } from '#components/shell/unread.tsx';
import { useOptions } from '#components/shell/use-options.ts';
import { useRowKeys } from '#components/shell/use-row-keys.ts';
import { useBetween, useLang, useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { TracesDto } from '#lib/traces/api/schema.ts';
import { parseDuration } from '#lib/model/time.ts';
import { preciseSpan } from '#lib/view/traces/duration-scale.ts';

import { Latency } from './latency.tsx';
import { readArea, writeArea } from './latency-area.ts';
import { NoTraces } from './no-traces.tsx';
import { usePartyText } from './party-text.ts';
import { TraceFilters } from './trace-filters.tsx';
import { TraceTable } from './trace-table.tsx';

const REFRESH_MS = 5000;
const PAGE = 50;
const MAX_LISTED = 1000;

const Verdict = ({
  data: { from, searchedFrom, traces, worst },
  sort,
  hasMore,
}: {
  data: TracesDto;
  sort: 'newest' | 'slowest';
  /** More traces may match than were found. */
  hasMore: boolean;
}) => {
  const t = useTranslations();
  const lang = useLang();
  const between = useBetween();
  const partyText = usePartyText();
  const failed = traces.filter(({ errors }) => errors > 0).length;
  const slowest = Math.max(...traces.map(({ durationMs }) => durationMs));
  if (traces.length === 0) {
    const isWhole = searchedFrom <= from;
    return (
      <Lead
        glyph="unknown"
        headline={isWhole ? t('traces.no-match') : t('traces.no-match-since', { at: searchedFrom })}
      >
        <p className="lede col-start-2 mt-1 mb-4">
          {t(isWhole ? 'traces.no-match-lede' : 'traces.no-match-since-lede')}
        </p>
      </Lead>
    );
  }
  return (
    <Lead
      glyph={failed > 0 ? 'degraded' : 'up'}
      headline={
        failed === traces.length
          ? t('traces.all-failing', { count: failed, more: hasMore ? 'yes' : 'no' })
          : t(failed > 0 ? 'traces.failing' : 'traces.well', { failed, count: traces.length, sort })
      }
    >
      <p className="lede col-start-2 mt-1 mb-4">
        {[
          ...(worst === null || 2 * worst.failed <= worst.of
            ? []
            : [t('traces.worst', { of: worst.of, failed: worst.failed, callee: partyText(worst.callee) })]),
          ...(traces.length > 1 ? [t('traces.slowest', { time: preciseSpan(slowest, lang) })] : []),
        ].join(between)}{' '}
        <Link href={SERVICES_HREF} className="quiet">
          {t('traces.map')}
        </Link>
      </p>
    </Lead>
  );
};

/** The service that most requests reach first. */
const entranceOf = (traces: TracesDto['traces']): string => {
  const counts = new Map<string, number>();
  for (const { root } of traces) counts.set(root.service, (counts.get(root.service) ?? 0) + 1);
  return [...counts].reduce((most, each) => (each[1] > most[1] ? each : most), ['', 0] as const)[0];
};

/** Finds traces, and shows the latency of a service over time. */
export const TracesPage = () => {
  const t = useTranslations();
  const { spanMs } = useRange();
  const { options, setOptions } = useOptions();
  const none = useRef<HTMLInputElement>(null);
  useRowKeys('[data-trace] a', none);
  const shown = Math.min(MAX_LISTED, Math.max(PAGE, Number(options.get('show')) || PAGE));
  const area = readArea(options.get('area'));
  const service = options.get('service');
  const min = options.get('min');
  const sort = options.get('sort') === 'slowest' ? 'slowest' : 'newest';
  const { data, error } = useRead(
    address('/api/traces', {
      service,
      operation: options.get('operation'),
      attributes: options.get('attributes'),
      node: options.get('node'),
      only: options.get('only') === 'failed' ? 'failed' : null,
      sort: sort === 'newest' ? null : sort,
      minMs: area?.minMs ?? (min === null ? null : parseDuration(min)),
      limit: shown,
      ...(area === null
        ? { spanMs }
        : {
            from: new Date(area.from).toISOString(),
            to: new Date(area.to).toISOString(),
            maxMs: area.maxMs,
          }),
    }),
    REFRESH_MS,
  );
  if (data === undefined)
    return (
      <Loading error={error}>
        <div className="skeleton h-14 max-w-2xl" />
        <div className="skeleton h-96" />
      </Loading>
    );
  if (data.isEmpty)
    return (
      <>
        <Unread servers={data.unread} />
        <NoTraces />
      </>
    );
  const entrance = service ?? entranceOf(data.traces);
  return (
    <>
      <Verdict
        data={data}
        sort={sort}
        hasMore={data.searchedFrom > data.from || data.traces.length === shown}
      />
      <Unread servers={data.unread} />
      <TraceFilters />
      {entrance !== '' && (
        <Latency
          service={entrance}
          operation={service === null ? null : options.get('operation')}
          spanMs={spanMs}
          area={area}
          onSelect={(chosen) =>
            setOptions({
              area: chosen === null ? null : writeArea(chosen),
              ...(chosen === null ? {} : { service: entrance }),
            })
          }
        />
      )}
      {data.traces.length > 0 && <TraceTable traces={data.traces} subject={options.toString()} />}
      <div className="mt-3 flex items-center gap-3">
        {data.traces.length === shown && shown < MAX_LISTED && (
          <Button onClick={() => setOptions({ show: String(shown + PAGE) })}>
            {t('ui.show-more', { count: PAGE })}
          </Button>
        )}
        {data.searchedFrom > data.from && data.traces.length > 0 && data.traces.length < shown && (
          <span className="note">{t('traces.searched-until', { at: data.searchedFrom })}</span>
        )}
      </div>
    </>
  );
};
