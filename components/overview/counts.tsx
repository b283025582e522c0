import { AlertCount } from '#components/alerts/marks.tsx';
import { useCritical } from '#components/alerts/use-critical.ts';
import { LEVEL_GLYPH, LEVEL_INK } from '#components/marks/glyphs.tsx';
import { Count, StateCount } from '#components/marks/state.tsx';
import { useAlertCounts } from '#components/shell/alert-counts.ts';
import { useSnapshot } from '#components/shell/live.ts';
import { useTranslations } from '#components/translations.tsx';
import type { Level } from '#lib/model/clusters/node.ts';
import { shownState } from '#lib/model/clusters/shown.ts';
import type { ShownState } from '#lib/model/clusters/shown.ts';
import type { SitesDto } from '#lib/sites/api/schema.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';
import { isCritical } from '#lib/status/summaries/critical.ts';

export const STATES_WORST_FIRST = ['down', 'suspect', 'recovering', 'unknown', 'up'] as const;
export const SHOWN_STATES = [
  'down',
  'suspect',
  'recovering',
  'degraded',
  'unknown',
  'up',
  'maintenance',
] as const;
export const LEVELS_WORST_FIRST = ['lost', 'at-risk', 'degraded', 'unknown', 'healthy'] as const;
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

/** How many clusters, nodes and alerts are in each state. Zeros are left out. */
export const Totals = ({
  clusters,
  ofSites,
}: {
  clusters: readonly ClusterRowDto[];
  ofSites?: (SitesDto['counts'] & { nodes: { maintenance?: number } }) | undefined;
}) => {
  const t = useTranslations();
  const { nodes } = useSnapshot();
  const alerts = useAlertCounts();
  const besides = useCritical();
  const { critical = [], ...byLevel } = Object.groupBy(clusters, (cluster) =>
    isCritical(cluster, besides) ? 'critical' : cluster.verdict.level,
  );
  const byState = Object.groupBy(nodes.values(), shownState);
  const inLevel = (level: Level): number => (byLevel[level]?.length ?? 0) + (ofSites?.clusters[level] ?? 0);
  const inState = (state: ShownState): number =>
    (byState[state]?.length ?? 0) + (state === 'degraded' ? 0 : (ofSites?.nodes[state] ?? 0));
  const alertsOf = (word: (typeof ALERTS)[number]): number =>
    (alerts?.[word] ?? 0) + (ofSites?.alerts[word] ?? 0);
  return (
    <dl className="grid w-84 grid-cols-[auto_1fr] gap-x-4 gap-y-1 pt-1.5 text-12 whitespace-nowrap text-ink-3 max-xl:hidden">
      {(critical.length > 0 || LEVELS_WORST_FIRST.some((level) => inLevel(level) > 0)) && (
        <Line term={t('ui.clusters')}>
          {critical.length > 0 && (
            <Total id="critical-clusters" word={t('alerts.critical')}>
              <AlertCount word="critical" count={critical.length} />
            </Total>
          )}
          {LEVELS_WORST_FIRST.map(
            (level) =>
              inLevel(level) > 0 && (
                <Total key={level} id={level} word={t(`ui.level.${level}`)}>
                  <Count
                    glyph={LEVEL_GLYPH[level]}
                    ink={LEVEL_INK[level]}
                    word={t(`ui.level.${level}`)}
                    count={inLevel(level)}
                  />
                </Total>
              ),
          )}
        </Line>
      )}
      <Line term={t('ui.nodes')}>
        {SHOWN_STATES.map(
          (state) =>
            inState(state) > 0 && (
              <Total key={state} id={state} word={t(`ui.state.${state}`)}>
                <StateCount state={state} count={inState(state)} />
              </Total>
            ),
        )}
      </Line>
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
