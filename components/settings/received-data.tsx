'use client';

import { SectionHead } from '#components/marks/section-head.tsx';
import { Table } from '#components/marks/table.tsx';
import { useRead } from '#components/shell/read.ts';
import { SenderLines } from '#components/traces/sender-lines.tsx';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import { grouped } from '#lib/view/format/number.ts';

const REFRESH_MS = 5000;

/** What applications have sent, what wasn't stored and why, and how to make one send its traces. */
export const ReceivedData = () => {
  const t = useTranslations();
  const { data } = useRead(address('/api/pushes'), REFRESH_MS);
  const formats = data?.formats.filter(({ accepted, lost }) => accepted > 0 || lost.length > 0) ?? [];
  const listeners = data?.listeners ?? [];
  return (
    <>
      {formats.length > 0 && (
        <section className="mb-6">
          <SectionHead title={t('senders.received')} />
          <Table columns={['senders.format', ['senders.accepted', 'num'], 'senders.lost']}>
            {formats.map(({ format, accepted, lost }) => (
              <tr key={format}>
                <td>{t(`senders.${format}`)}</td>
                <td className="num">{grouped(String(accepted))}</td>
                <td className="wrap">
                  {lost.map(({ reason, count }) => (
                    <div key={reason}>{t(`push-loss.${reason}`, { count })}</div>
                  ))}
                </td>
              </tr>
            ))}
          </Table>
          {data !== undefined && data.sampledOut > 0 && (
            <p className="mt-2 text-ink-2">{t('senders.sampled', { count: data.sampledOut })}</p>
          )}
        </section>
      )}
      {data !== undefined && data.damages.length > 0 && (
        <section className="mb-6">
          <SectionHead title={t('senders.damages')} />
          {data.damages.map((part) => (
            <p key={part} className="font-mono text-12 wrap-anywhere">
              {part}
            </p>
          ))}
        </section>
      )}
      {listeners.length > 0 && (
        <section className="mb-6">
          <SectionHead title={t('senders.addresses')} />
          <Table columns={['ui.address', 'ui.state']}>
            {listeners.map(({ protocol, address: listen, error, lag }) => (
              <tr key={`${protocol} ${listen}`}>
                <td className="font-mono text-12 wrap-anywhere">
                  {protocol}://{listen}
                </td>
                <td className={error === null ? '' : 'wrap text-down-ink'}>
                  {error === 'insecure'
                    ? t('senders.insecure')
                    : (error ??
                      (lag === null || lag === 0 ? t('senders.open') : t('senders.lag', { count: lag })))}
                </td>
              </tr>
            ))}
          </Table>
        </section>
      )}
      <SectionHead title={t('senders.how')} />
      <SenderLines />
      {listeners.length === 0 && <p className="mt-5 text-ink-3">{t('senders.ports')}</p>}
    </>
  );
};
