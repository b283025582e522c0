import { Marked } from '#components/marks/glyphs.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { Table } from '#components/marks/table.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { ReceiversDto } from '#lib/alerting/receivers/api/schema.ts';

/** The routes of the configuration file whose receiver sends nothing, and why. */
export const SilentRoutes = ({ routes = [] }: { routes: ReceiversDto['silentRoutes'] }) => {
  const t = useTranslations();
  if (routes.length === 0) return null;
  const distinct = new Map(routes.map((route) => [JSON.stringify(route), route]));
  return (
    <section className="mt-6">
      <SectionHead title={t('ui.silent-routes')} />
      <Table
        label={t('ui.silent-routes')}
        columns={['ui.receiver.name', 'ui.silent-route.reason', 'ui.receiver.takes']}
      >
        {Array.from(distinct, ([key, { receiver, matchers, leftOut }]) => (
          <tr key={key}>
            <td title={receiver}>{receiver}</td>
            <td>
              {leftOut.length === 0 ? (
                t('ui.silent-route.empty')
              ) : (
                <Marked
                  glyph="down"
                  ink="text-down-ink"
                  word={t('ui.silent-route.left-out', { keys: leftOut.join(', ') })}
                />
              )}
            </td>
            <td className="font-mono text-12">
              {matchers.length === 0 ? t('ui.silent-route.rest') : matchers.join(', ')}
            </td>
          </tr>
        ))}
      </Table>
    </section>
  );
};
