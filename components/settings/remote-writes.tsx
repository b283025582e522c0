import { SectionHead } from '#components/marks/section-head.tsx';
import { Table } from '#components/marks/table.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useRead } from '#components/shell/read.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import { grouped } from '#lib/view/format/number.ts';
import { spanOrUnknown } from '#lib/view/format/time.ts';

const REFRESH_MS = 5000;

/** The servers of `remote_write`, and how far each has the samples. Nothing for past times, or without servers. */
export const RemoteWrites = () => {
  const t = useTranslations();
  const lang = useLang();
  const { isPast } = useInstant();
  const { data } = useRead(isPast ? null : address('/api/remote-writes'), REFRESH_MS);
  const destinations = data?.destinations ?? [];
  if (isPast || destinations.length === 0) return null;
  return (
    <>
      <SectionHead title={t('ui.remote-writes')} />
      <div className="mb-6">
        <Table
          columns={[
            'ui.address',
            ['ui.lag', 'num'],
            ['ui.samples', 'num'],
            ['ui.remote-refused', 'num'],
            'ui.last-error',
          ]}
        >
          {destinations.map(({ name, url, behindMs, samples, failed, dropped, error }) => (
            <tr key={name}>
              <td className="font-mono text-12 wrap-anywhere">{url}</td>
              <td className="num">{spanOrUnknown(behindMs, lang)}</td>
              <td className="num">{grouped(String(samples))}</td>
              <td className="num">{grouped(String(failed + dropped))}</td>
              <td className="wrap text-down-ink">{error}</td>
            </tr>
          ))}
        </Table>
      </div>
    </>
  );
};
