import { SectionHead } from '#components/marks/section-head.tsx';
import { Table } from '#components/marks/table.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { TargetsDto } from '#lib/metrics/api/schema.ts';

import { RelabelSteps } from './relabel-steps.tsx';

type Dropped = TargetsDto['data']['droppedTargets'];
const SHOWN = 100;

/** Discovered targets that aren't scraped, each with the rule or the error that caused it. */
export const DroppedTargets = ({
  targets,
  counts,
}: {
  targets: Dropped;
  counts: Readonly<Record<string, number>>;
}) => {
  const t = useTranslations();
  const count = Object.values(counts).reduce((sum, each) => sum + each, 0);
  if (count === 0) return null;
  return (
    <>
      <SectionHead title={t('ui.dropped-targets')} note={t('ui.dropped-targets-note', { count })} />
      <div className="mb-6">
        <Table columns={['ui.job', 'ui.address', 'ui.reason']}>
          {targets.slice(0, SHOWN).map(({ scrapePool, discoveredLabels, error }) => (
            <tr key={`${scrapePool} ${JSON.stringify(discoveredLabels)}`}>
              <td>{scrapePool}</td>
              <td className="wrap text-12">
                <RelabelSteps
                  pool={scrapePool}
                  labels={discoveredLabels}
                  title={discoveredLabels.__address__ ?? '?'}
                />
              </td>
              <td className="wrap">{error ?? t('ui.dropped-by-rule')}</td>
            </tr>
          ))}
        </Table>
      </div>
    </>
  );
};
