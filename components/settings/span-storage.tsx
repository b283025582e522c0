'use client';

import { SectionHead } from '#components/marks/section-head.tsx';
import { Table } from '#components/marks/table.tsx';
import { useRead } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import { bytesText, percentText } from '#lib/view/format/number.ts';

const REFRESH_MS = 30_000;

/** How much disk space each column of the stored spans takes. Nothing while there are none on disk. */
export const SpanStorage = () => {
  const t = useTranslations();
  const { data } = useRead(address('/api/traces/storage'), REFRESH_MS);
  if (data === undefined || data.bytes === 0) return null;
  const { spans, bytes, columns } = data;
  const others = bytes - columns.reduce((sum, column) => sum + column.bytes, 0);
  return (
    <section className="mt-8">
      <SectionHead
        title={t('senders.storage')}
        note={t('senders.storage-note', { spans, size: bytesText(bytes) })}
      />
      <Table columns={['senders.column', ['senders.size', 'num'], ['traces.share', 'num']]}>
        {[...columns, { name: '', bytes: others }]
          .filter((column) => column.bytes >= 1)
          .map((column) => (
            <tr key={column.name}>
              <td className={column.name === '' ? '' : 'font-mono text-12 wrap-anywhere'}>
                {column.name || t('senders.other-columns')}
              </td>
              <td className="num">{bytesText(column.bytes)}</td>
              <td className="num">{percentText(column.bytes / bytes)}</td>
            </tr>
          ))}
      </Table>
    </section>
  );
};
