import { SectionHead } from '#components/marks/section-head.tsx';
import { logsHref, traceHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useRead } from '#components/shell/read.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { NodeSignalsDto } from '#lib/logs/api/schema.ts';
import { preciseSpan } from '#lib/view/traces/duration-scale.ts';

import { ShortLines } from './short-lines.tsx';

const REFRESH_MS = 5000;
const LINES = 8;

const counts = ({ failed, total, hasMore }: NodeSignalsDto['requests']['before']) => ({
  failed,
  total,
  more: hasMore ? 'yes' : 'no',
});

/**
 * Failed requests that a node took part in, and the warnings and errors in its log and about it. Nothing if there are
 * none.
 */
export const NodeSignals = ({
  node,
  from = null,
  to = null,
  spanMs = null,
}: {
  node: string;
  from?: string | null;
  to?: string | null;
  spanMs?: number | null;
}) => {
  const t = useTranslations();
  const lang = useLang();
  const { clock } = useTimes();
  const name = useSnapshot().nodes.get(node)?.name ?? node;
  const { data } = useRead(
    address('/api/nodes/{node}/signals', { node, from, to, spanMs, only: 'severe', limit: LINES }),
    REFRESH_MS,
  );
  if (data === undefined) return null;
  const { requests, failed, lines, aboutIt } = data;
  return (
    <>
      {failed.length > 0 && (
        <section data-testid="failed-requests">
          <SectionHead title={t('logs.failed-requests', { name })} />
          <p className="mb-1 text-ink-2">
            {t('logs.failed-share', counts(requests))}{' '}
            {requests.before.total > 0 && t('logs.failed-before', counts(requests.before))}
          </p>
          <ol>
            {failed.map((trace) => (
              <li key={trace.id} className="border-b border-line">
                <Link href={traceHref(trace.id)} className="flex min-h-7 items-baseline gap-3 py-1">
                  <span className="text-ink-3">{clock(trace.startedAt)}</span>
                  <b className="min-w-0 flex-1 truncate">
                    {trace.root.service} {trace.root.name}
                  </b>
                  <span className="text-down-ink">{t('traces.error-count', { count: trace.errors })}</span>
                  <span className="text-ink-2">{preciseSpan(trace.durationMs, lang)}</span>
                </Link>
              </li>
            ))}
          </ol>
        </section>
      )}
      {lines.length > 0 && (
        <section data-testid="node-log">
          <SectionHead title={t('logs.severe-of', { name })}>
            <Link href={logsHref(`node:${node}`)} className="quiet ml-auto text-12">
              {t('logs.all-lines')}
            </Link>
          </SectionHead>
          <ShortLines lines={lines} />
        </section>
      )}
      {aboutIt.length > 0 && (
        <section>
          <SectionHead title={t('logs.about', { name })} />
          <ShortLines lines={aboutIt} hasNode />
        </section>
      )}
    </>
  );
};
