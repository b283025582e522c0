import { SectionHead } from '#components/marks/section-head.tsx';
import { Segments } from '#components/marks/segments.tsx';
import { LoadingChart } from '#components/shell/failure.tsx';
import { useRange } from '#components/shell/time-range.ts';
import { useOptions } from '#components/shell/use-options.ts';
import { useTranslations } from '#components/translations.tsx';
import type { ClusterDto } from '#lib/status/schema.ts';

import { Leadership } from './leadership.tsx';
import { LanesLegend, RoleLanes } from './role-lanes.tsx';
import { RoleTable } from './role-table.tsx';
import type { RoleHistory } from './use-role-history.ts';

const VIEWS = ['lanes', 'table'] as const;

/** Who had which role over the page's range, as lanes or as a table. */
export const Roles = ({
  cluster,
  history,
  error,
}: {
  cluster: ClusterDto;
  history: RoleHistory | undefined;
  error: Error | undefined;
}) => {
  const t = useTranslations();
  const { options, setOptions } = useOptions();
  const { spanMs } = useRange();
  const view = options.get('view') === 'table' ? 'table' : 'lanes';
  return (
    <section className="mb-4">
      <SectionHead title={t('consensus.roles')} note={t('consensus.roles-note')} className="flex-wrap">
        <span className="ml-auto flex flex-wrap items-center gap-x-4 gap-y-2">
          {view === 'lanes' && <LanesLegend />}
          <Segments
            label={t('consensus.view')}
            values={VIEWS}
            chosen={view}
            choose={(next) => setOptions({ view: next })}
            textOf={(each) => t(each === 'table' ? 'ui.table' : 'consensus.lanes')}
          />
        </span>
      </SectionHead>
      <Leadership {...{ cluster, history }} />
      {history === undefined ? (
        <LoadingChart error={error} className="h-80" />
      ) : history.members.length === 0 ? (
        <p className="text-ink-3">{t('consensus.no-history')}</p>
      ) : view === 'table' ? (
        <RoleTable history={history} spanMs={spanMs} />
      ) : (
        <RoleLanes {...{ cluster, history, spanMs }} />
      )}
      {history?.truncated === true && <p className="note">{t('consensus.truncated')}</p>}
    </section>
  );
};
