'use client';

import { SubjectLead } from '#components/alerts/subject-lead.tsx';
import { ClusterActions } from '#components/maintenance/actions.tsx';
import { RestartPlan } from '#components/maintenance/restart-plan.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { Segments } from '#components/marks/segments.tsx';
import { Loading, LoadingChart } from '#components/shell/failure.tsx';
import { CursorProvider } from '#components/charts/cursor.tsx';
import { StateLanes } from '#components/charts/lanes/state-lanes.tsx';
import { EmbedButton } from '#components/embed/snippet-dialog.tsx';
import { FleetSection } from '#components/fleet/fleet-section.tsx';
import { Availability } from '#components/node/availability.tsx';
import { KeyCharts } from '#components/node/key-charts.tsx';
import { OwnAlerts } from '#components/node/own-alerts.tsx';
import { EventList } from '#components/overview/event-list.tsx';
import { ClusterSensitivity } from '#components/sensitivity/cluster-sensitivity.tsx';
import { topologyHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useCluster } from '#components/shell/use-cluster.ts';
import { useRange } from '#components/shell/time-range.ts';
import { useOptions } from '#components/shell/use-options.ts';
import { MemberTable } from '#components/topology/member-table.tsx';
import { useText, useTranslations, WithinCluster } from '#components/translations.tsx';
import { isFleet } from '#lib/model/clusters/size.ts';
import type { ClusterDto } from '#lib/status/schema.ts';

import { Basis } from './basis.tsx';
import { ConsumerGroups } from './consumer-groups.tsx';
import { KeyFacts } from './key-facts.tsx';
import { LogRulers } from './log-rulers.tsx';
import { LanesLegend, RoleLanes } from './role-lanes.tsx';
import { ReplicationGroups } from './replication-groups.tsx';
import { RoleTable } from './role-table.tsx';
import { Statements } from './statements.tsx';
import { useRoleHistory } from './use-role-history.ts';
import type { RoleHistory } from './use-role-history.ts';
import { Verdict } from './verdict.tsx';

const VIEWS = ['lanes', 'table'] as const;

const Roles = ({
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
    <section className="border-t border-line-2 pt-3">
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
          <EmbedButton panel="leader" cluster={cluster.id} />
        </span>
      </SectionHead>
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

const Body = ({ cluster, changed }: { cluster: ClusterDto; changed: string }) => {
  const t = useTranslations();
  const { spanMs } = useRange();
  const { history, error } = useRoleHistory(cluster.id, spanMs, changed);
  return (
    <CursorProvider>
      <div className="mb-5 flex flex-wrap items-start gap-x-10 gap-y-3">
        <Verdict cluster={cluster} history={history} />
        <KeyFacts cluster={cluster} />
      </div>
      <Availability of={{ cluster: cluster.id }} state={cluster.verdict.level} />
      <OwnAlerts of={{ cluster: cluster.id }} />
      <Roles {...{ cluster, history, error }} />
      <div className="my-3.5 grid grid-cols-1 gap-10 border-t border-line-2 pt-3 xl:grid-cols-[minmax(0,620px)_minmax(0,1fr)]">
        <LogRulers cluster={cluster} successions={history?.successions ?? []} />
        <Statements cluster={cluster} />
      </div>
      <RestartPlan cluster={cluster} />
      <KeyCharts of={{ cluster: cluster.id }} />
      {cluster.groups !== null && <ReplicationGroups id={cluster.id} groups={cluster.groups} />}
      {cluster.consumers !== null && cluster.consumers.total > 0 && (
        <ConsumerGroups consumers={cluster.consumers} />
      )}
      <div className="mt-5 border-t border-line-2 pt-3">
        <SectionHead title={t('ui.what-changed')} note={t('ui.newest-first')}>
          <Link href={topologyHref(cluster.id)} className="ml-auto text-12 text-ink-2">
            {t('ui.topology')} →
          </Link>
        </SectionHead>
        <EventList cluster={cluster.id} limit={8} />
      </div>
    </CursorProvider>
  );
};

/** A group without a leader. Only the states of its nodes are relevant. */
const StatesOnly = ({ cluster }: { cluster: ClusterDto }) => {
  const t = useTranslations();
  const text = useText();
  const { nodes } = useSnapshot();
  const { spanMs } = useRange();
  const isLarge = cluster.protocol === 'none' && isFleet(cluster.members.length);
  // An outage matters more than what kind of group this is.
  const isPlain = cluster.quorum === null && cluster.system !== 'auto' && cluster.verdict.level !== 'lost';
  return (
    <>
      <SubjectLead
        about={{ cluster: cluster.id }}
        mark={cluster.verdict.level}
        headline={
          isPlain ? t('consensus.no-consensus', { name: cluster.name }) : text(cluster.verdict.headline)
        }
        className="mb-5"
        lede={
          <p className="lede col-start-2 mt-1">
            {!isPlain && cluster.verdict.detail !== null && `${text(cluster.verdict.detail)} `}
            {isPlain
              ? t('consensus.no-consensus-lede', { verdict: text(cluster.verdict.sentence) })
              : cluster.quorum !== null && t('consensus.equal-lede')}
            {cluster.verdict.why !== null && ` ${text(cluster.verdict.why)}`}
          </p>
        }
      >
        <Basis cluster={cluster} />
        <ClusterActions cluster={cluster} />
      </SubjectLead>
      <Availability of={{ cluster: cluster.id }} state={cluster.verdict.level} />
      <OwnAlerts of={{ cluster: cluster.id }} />
      <section className="border-t border-line-2 pt-3">
        <SectionHead title={t('consensus.states')} />
        <StateLanes of={{ cluster: cluster.id, ...(isLarge ? { merge: 'worst' } : {}) }} spanMs={spanMs} />
        <div className="my-5">
          {isLarge ? (
            <FleetSection cluster={cluster} isAlone />
          ) : (
            <MemberTable cluster={cluster} nodes={nodes} />
          )}
        </div>
      </section>
      <RestartPlan cluster={cluster} />
      <CursorProvider>
        <KeyCharts of={{ cluster: cluster.id }} />
      </CursorProvider>
      {cluster.groups !== null && <ReplicationGroups id={cluster.id} groups={cluster.groups} />}
    </>
  );
};

/** One cluster: who leads which term, who supports or contradicts the leader, and the history. */
export const Consensus = ({ id }: { id: string }) => {
  const row = useSnapshot().clusters.find((cluster) => cluster.id === id);
  const { data: cluster, error } = useCluster(id, row);
  if (cluster === undefined)
    return (
      <Loading error={error}>
        <div className="skeleton h-14 max-w-3xl" />
        <div className="skeleton h-80" />
        <div className="grid gap-10 xl:grid-cols-2">
          <div className="skeleton h-52" />
          <div className="skeleton h-52" />
        </div>
      </Loading>
    );
  return (
    <WithinCluster id={cluster.id} members={cluster.members.map(({ node }) => node)}>
      {cluster.leader === null ? (
        <StatesOnly cluster={cluster} />
      ) : (
        <Body cluster={cluster} changed={JSON.stringify(row?.leader)} />
      )}
      <ClusterSensitivity cluster={cluster.id} />
      {cluster.tried !== null && <p className="note mt-5">{cluster.tried.text}</p>}
    </WithinCluster>
  );
};
