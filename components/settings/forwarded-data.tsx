'use client';

import { SectionHead } from '#components/marks/section-head.tsx';
import { Table } from '#components/marks/table.tsx';
import { useRead } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import { grouped } from '#lib/view/format/number.ts';

const REFRESH_MS = 5000;

/** The servers of `forward`, and how much each has got. Nothing without servers. */
export const ForwardedData = () => {
  const t = useTranslations();
  const { data } = useRead(address('/api/pushes'), REFRESH_MS);
  const destinations = data?.destinations ?? [];
  if (destinations.length === 0) return null;
  return (
    <section className="mb-6">
      <SectionHead title={t('senders.forwarded')} />
      <Table
        testId="forwarded"
        columns={[
          'senders.data',
          'ui.address',
          ['senders.sent', 'num'],
          ['senders.waiting', 'num'],
          ['senders.dropped', 'num'],
          'ui.last-error',
        ]}
      >
        {destinations.map(({ kind, name, url, sent, waiting, dropped, error }) => (
          <tr key={`${kind} ${name}`}>
            <td>{t(kind === 'traces' ? 'traces.spans' : 'logs.lines')}</td>
            <td className="font-mono text-12 wrap-anywhere">{url}</td>
            <td className="num">{grouped(String(sent))}</td>
            <td className="num">{grouped(String(waiting))}</td>
            <td className="num">{grouped(String(dropped))}</td>
            <td className="wrap text-down-ink">{error}</td>
          </tr>
        ))}
      </Table>
    </section>
  );
};
