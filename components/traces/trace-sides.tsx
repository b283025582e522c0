import { SectionHead } from '#components/marks/section-head.tsx';
import { Table } from '#components/marks/table.tsx';
import { nodeHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { TraceDto } from '#lib/traces/api/schema.ts';
import { percentText } from '#lib/view/format/number.ts';
import { preciseSpan } from '#lib/view/traces/duration-scale.ts';

import { usePartyText } from './party-text.ts';

const Share = ({ share }: { share: number }) => (
  <span className="inline-flex items-center justify-end gap-2">
    <svg width="60" height="6" aria-hidden="true" className="flex-none">
      <rect width={60 * share} height="6" fill="var(--role-leader)" />
    </svg>
    <span className="w-11 text-right">{percentText(share)}</span>
  </span>
);

/** What the request waited for, by service and node. */
export const Waits = ({ trace: { waits } }: { trace: TraceDto }) => {
  const t = useTranslations();
  const lang = useLang();
  const partyText = usePartyText();
  if (waits.length === 0) return null;
  return (
    <section className="min-w-0" data-testid="waits">
      <SectionHead title={t('traces.waits')} note={t('traces.waits-note')} />
      <Table
        label={t('traces.waits')}
        columns={['traces.service', ['traces.duration', 'num'], ['traces.share', 'num']]}
      >
        {waits.map((wait) => (
          <tr key={`${wait.service} ${wait.node}`}>
            <td>{partyText(wait)}</td>
            <td className="num">{preciseSpan(wait.ms, lang)}</td>
            <td className="num">
              <Share share={wait.share} />
            </td>
          </tr>
        ))}
      </Table>
    </section>
  );
};

/** The clocks of the nodes compared with that of the first one. */
export const Clocks = ({ trace: { nodes } }: { trace: TraceDto }) => {
  const t = useTranslations();
  const lang = useLang();
  const known = useSnapshot().nodes;
  if (nodes.length < 2) return null;
  return (
    <section className="min-w-0" data-testid="clocks">
      <SectionHead title={t('traces.nodes')} note={t('traces.clocks-note')} />
      <Table
        label={t('traces.nodes')}
        columns={['ui.node', ['traces.spans', 'num'], ['traces.clock', 'num']]}
      >
        {nodes.map(({ node, spans, clock }) => (
          <tr key={node}>
            <td>
              {known.has(node) ? (
                <Link href={nodeHref(node)} className="font-strong">
                  {known.get(node)?.name}
                </Link>
              ) : (
                <b>{node}</b>
              )}
            </td>
            <td className="num">{spans.toLocaleString('en')}</td>
            <td className="num text-ink-2">
              {clock === null
                ? '?'
                : clock.errorMs === 0
                  ? t('traces.clock-reference')
                  : clock.shiftMs === 0
                    ? t('traces.clock-right', { error: preciseSpan(clock.errorMs, lang) })
                    : t(clock.shiftMs < 0 ? 'traces.clock-ahead' : 'traces.clock-behind', {
                        time: preciseSpan(Math.abs(clock.shiftMs), lang),
                        error: preciseSpan(clock.errorMs, lang),
                      })}
            </td>
          </tr>
        ))}
      </Table>
    </section>
  );
};
