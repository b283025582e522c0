import { Marked } from '#components/marks/glyphs.tsx';
import { Table } from '#components/marks/table.tsx';
import { serviceHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { CallDto } from '#lib/infrastructure/api/schema.ts';
import { percentText, valueText } from '#lib/view/format/number.ts';
import { spanOrUnknown } from '#lib/view/format/time.ts';

const CallState = ({
  call: { isFailing, hasFailed, requestsPerSecond, isTransferring },
}: {
  call: CallDto;
}) => {
  const t = useTranslations();
  if (isFailing) return <Marked glyph="suspect" ink="text-suspect-ink" word={t('services.failing')} />;
  if (requestsPerSecond === null)
    return <Marked glyph="unknown" ink="text-unknown-ink" word={t('ui.state.unknown')} />;
  if (hasFailed) return <Marked glyph="recovering" ink="text-ink-2" word={t('services.failed-earlier')} />;
  if (requestsPerSecond === 0 && !isTransferring)
    return <span className="text-ink-3">{t('services.idle')}</span>;
  return <Marked glyph="up" ink="text-ok-ink" word={t('services.ok')} />;
};

const End = ({ end }: { end: CallDto['from'] }) => {
  const t = useTranslations();
  return end.id === '' ? (
    <span className="text-ink-3">{t('services.unknown-caller')}</span>
  ) : (
    <Link href={serviceHref(end.id)} className="font-strong">
      {end.name}
    </Link>
  );
};

/** Which service calls which: how often, how many requests fail, and how long they take. */
export const CallTable = ({
  calls,
  numbersOf,
}: {
  calls: readonly CallDto[];
  /** The numbers to show instead of a call's own. */
  numbersOf?: (call: CallDto) => Pick<CallDto, 'requestsPerSecond' | 'errorShare' | 'p50Ms' | 'p99Ms'>;
}) => {
  const t = useTranslations();
  const lang = useLang();
  return (
    <Table
      label={t('services.calls')}
      testId="calls"
      columns={[
        'ui.state',
        'services.call',
        ['services.requests', 'wide num'],
        ['services.errors-now', 'num'],
        ['services.errors', 'wide num'],
        ['services.p50', 'wide num'],
        ['services.p99', 'num'],
      ]}
    >
      {calls.map((call) => {
        const { requestsPerSecond, errorShare, p50Ms, p99Ms } = numbersOf?.(call) ?? call;
        return (
          <tr key={`${call.from.id} ${call.to.id}`} data-call={`${call.from.id} ${call.to.id}`}>
            <td>
              <CallState call={call} />
            </td>
            <td className="wrap">
              <End end={call.from} /> → <End end={call.to} />{' '}
              {call.isTcp && <span className="note">TCP</span>}
            </td>
            <td className="wide num">
              {requestsPerSecond === null
                ? '?'
                : t('services.per-second', { rate: valueText(requestsPerSecond) })}
            </td>
            <td className={`num ${call.isFailing ? 'text-suspect-ink font-strong' : ''}`}>
              {call.currentErrorShare !== null
                ? percentText(call.currentErrorShare)
                : call.isFailing
                  ? t('services.no-response')
                  : call.requestsPerSecond === null
                    ? '?'
                    : '–'}
            </td>
            <td className="wide num">{errorShare === null ? '–' : percentText(errorShare)}</td>
            {[p50Ms, p99Ms].map((ms, i) => (
              <td key={i === 0 ? 'p50' : 'p99'} className={`num ${i === 0 ? 'wide' : ''}`}>
                {ms === null && requestsPerSecond !== null ? '–' : spanOrUnknown(ms, lang)}
              </td>
            ))}
          </tr>
        );
      })}
    </Table>
  );
};
