import { AlertCount } from '#components/alerts/marks.tsx';
import { StatusCount } from '#components/marks/state.tsx';
import { useAlertCounts } from '#components/shell/alert-counts.ts';
import { useSnapshot } from '#components/shell/live.ts';
import { useTranslations } from '#components/translations.tsx';
import { countStatuses, STATUS_WORD, STATUSES } from '#lib/model/status.ts';
import type { StatusCounts } from '#lib/model/status.ts';
import type { SitesDto } from '#lib/sites/api/schema.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';
import { shownCounts } from '#lib/view/site-counts.ts';

const ALERTS = ['critical', 'warning', 'pending', 'suppressed'] as const;

const Total = ({ id, word, children }: { id: string; word: string; children: React.ReactNode }) => (
  <span className="inline-flex gap-1" data-total={id}>
    {children} <span aria-hidden="true">{word}</span>
  </span>
);

const Line = ({ term, children }: { term: string; children: React.ReactNode }) => (
  <>
    <dt>{term}</dt>
    <dd className="flex flex-wrap gap-x-3">{children}</dd>
  </>
);

const StatusLine = ({
  term,
  own,
  others = {},
}: {
  term: string;
  own: StatusCounts;
  others: StatusCounts | undefined;
}) => {
  const t = useTranslations();
  const totals = STATUSES.flatMap((status) => {
    const count = (own[status] ?? 0) + (others[status] ?? 0);
    // Alerts have a total with that id.
    const id = status === 'critical' ? 'with-critical' : status;
    return count === 0 ? (
      []
    ) : (
      <Total key={id} id={id} word={t(STATUS_WORD[status])}>
        <StatusCount {...{ status, count }} />
      </Total>
    );
  });
  return totals.length > 0 && <Line term={term}>{totals}</Line>;
};

/** How many clusters, nodes and alerts are in each state. Zeros are left out. */
export const Totals = ({
  clusters,
  ofSites,
}: {
  clusters: readonly ClusterRowDto[];
  ofSites?: SitesDto['counts'] | undefined;
}) => {
  const t = useTranslations();
  const { nodes } = useSnapshot();
  const alerts = useAlertCounts();
  const sites = ofSites && shownCounts(ofSites);
  const alertsOf = (word: (typeof ALERTS)[number]): number =>
    (alerts?.[word] ?? 0) + (ofSites?.alerts[word] ?? 0);
  return (
    <dl className="grid w-84 grid-cols-[auto_1fr] gap-x-4 gap-y-1 pt-1.5 text-12 whitespace-nowrap text-ink-3 max-xl:hidden">
      <StatusLine term={t('ui.clusters')} own={countStatuses(clusters)} others={sites?.clusters} />
      <StatusLine term={t('ui.nodes')} own={countStatuses(nodes.values())} others={sites?.nodes} />
      <Line term={t('alerts.title')}>
        {ALERTS.map(
          (word) =>
            alerts !== null &&
            alertsOf(word) > 0 && (
              <Total key={word} id={word} word={t(`alerts.${word}`)}>
                <AlertCount word={word} count={alertsOf(word)} />
              </Total>
            ),
        )}
        {alerts !== null && ALERTS.every((word) => alertsOf(word) === 0) && t('ui.no-warnings')}
      </Line>
    </dl>
  );
};
