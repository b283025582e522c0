import { X } from 'lucide-react';
import { useEffect, useRef } from 'react';

import { NodeMoment } from '#components/logs/node-moment.tsx';
import { Fact } from '#components/marks/fact.tsx';
import { Marked } from '#components/marks/glyphs.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { traceHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';

import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { SpanDto } from '#lib/traces/api/schema.ts';
import { preciseSpan } from '#lib/view/traces/duration-scale.ts';

import { openSpan } from './use-span.ts';

/** How much of the panel must be visible, in pixels. */
const PEEK = 120;

const Attributes = ({ entries }: { entries: SpanDto['attributes'] }) => (
  <dl className="grid grid-cols-[minmax(0,2fr)_minmax(0,3fr)] gap-x-3 text-12">
    {entries.map(({ key, value }, i) => (
      // A sender may repeat a key.
      <div key={`${key} ${i}`} className="contents">
        <dt className="border-b border-line py-1 text-ink-3 wrap-anywhere">{key}</dt>
        <dd className="border-b border-line py-1 font-mono wrap-anywhere whitespace-pre-wrap">{value}</dd>
      </div>
    ))}
  </dl>
);

/** Everything that was received of a span. */
export const SpanPanel = ({ span }: { span: SpanDto }) => {
  const t = useTranslations();
  const lang = useLang();
  const { clock } = useTimes();
  const { row, dropped } = span;
  const panel = useRef<HTMLElement>(null);
  useEffect(() => {
    // On small screens, it is below the waterfall.
    const top = panel.current?.getBoundingClientRect().top ?? 0;
    if (top > innerHeight - PEEK) panel.current?.scrollIntoView({ block: 'start' });
  }, [row.span]);
  const durationMs = row.fromMs === null || row.toMs === null ? null : row.toMs - row.fromMs;
  const endedAt = new Date(Date.parse(span.startedAt) + (durationMs ?? 0)).toISOString();
  return (
    <aside
      ref={panel}
      className="grid scroll-mt-14 content-start gap-5"
      aria-label={t('traces.span')}
      data-testid="span"
    >
      <div>
        <div className="flex items-start gap-2">
          <h2 className="text-18 font-head wrap-anywhere">
            {row.name || row.service || t('traces.unnamed')}
          </h2>
          <button
            type="button"
            className="btn ghost ml-auto"
            aria-label={t('ui.close')}
            onClick={() => openSpan(null)}
          >
            <X size={16} aria-hidden="true" />
          </button>
        </div>
        <p className="text-ink-2">
          {row.service || t('traces.unnamed')}, {t(`traces.kind.${row.kind}`)}
        </p>
        {row.isFailed && (
          <div className="mt-2">
            <Marked glyph="down" ink="text-down-ink" word={t('traces.failed')} />
            {span.status !== '' && <pre className="well mt-1">{span.status}</pre>}
          </div>
        )}
      </div>
      <dl className="flex flex-wrap gap-x-6 gap-y-2">
        <Fact label={t('traces.duration')} className="text-18 font-head">
          {preciseSpan(durationMs, lang)}
        </Fact>
        <Fact label={t('traces.exclusive')}>{preciseSpan(span.exclusiveMs, lang)}</Fact>
        <Fact label={t('traces.started')}>
          {clock(span.startedAt)} <span className="text-ink-3">+{preciseSpan(row.fromMs, lang)}</span>
        </Fact>
      </dl>
      {row.node !== null && <NodeMoment node={row.node} at={endedAt} />}
      {span.attributes.length > 0 && (
        <section>
          <SectionHead title={t('traces.attributes')} />
          <Attributes entries={span.attributes} />
        </section>
      )}
      {span.events.length > 0 && (
        <section>
          <SectionHead title={t('traces.events')} />
          {span.events.map(({ ms, name, attributes }, i) => (
            <div key={`${name} ${i}`} className="mb-2">
              <p>
                <b>{name}</b> <span className="text-ink-3">+{preciseSpan(ms, lang)}</span>
              </p>
              <Attributes entries={attributes} />
            </div>
          ))}
        </section>
      )}
      {span.links.length > 0 && (
        <section>
          <SectionHead title={t('traces.links')} />
          {span.links.map(({ traceId, spanId, attributes }) => (
            <div key={`${traceId} ${spanId}`} className="mb-2">
              <Link href={traceHref(traceId, spanId)} className="quiet font-mono text-12">
                {traceId.slice(0, 16)}…
              </Link>
              <Attributes entries={attributes} />
            </div>
          ))}
        </section>
      )}
      <section>
        <SectionHead title={t('traces.resource')} note={span.scope} />
        <Attributes entries={span.resource} />
      </section>
      {dropped.attributes + dropped.events + dropped.links > 0 && (
        <p className="note">{t('traces.dropped', dropped)}</p>
      )}
    </aside>
  );
};
