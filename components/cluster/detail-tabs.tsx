import { StateLanes } from '#components/charts/lanes/state-lanes.tsx';
import { CommitIndex } from '#components/consensus/commit-index.tsx';
import { ConsumerGroups } from '#components/consensus/consumer-groups.tsx';
import { LogRulers } from '#components/consensus/log-rulers.tsx';
import { ReplicationGroups } from '#components/consensus/replication-groups.tsx';
import { Roles } from '#components/consensus/roles.tsx';
import { Statements } from '#components/consensus/statements.tsx';
import type { RoleHistory } from '#components/consensus/use-role-history.ts';
import { SectionHead } from '#components/marks/section-head.tsx';
import { Availability } from '#components/profile/availability.tsx';
import { EventList } from '#components/overview/event-list.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useRange } from '#components/shell/time-range.ts';
import { TopologyMap } from '#components/topology/topology-map.tsx';
import { useTranslations } from '#components/translations.tsx';
import { isFleet } from '#lib/model/clusters/size.ts';
import type { ClusterDto } from '#lib/status/schema.ts';

import { BrokenLinks } from './broken-links.tsx';
import { Matrix } from './matrix.tsx';

/** The tabs of a cluster besides the first. */

export const ReplicationTab = ({
  cluster,
  history,
}: {
  cluster: ClusterDto;
  history: RoleHistory | undefined;
}) => (
  <>
    <CommitIndex cluster={cluster} />
    <div className="grid grid-cols-1 gap-10 xl:grid-cols-2">
      <LogRulers cluster={cluster} successions={history?.successions ?? []} />
      {cluster.leader !== null && <Statements cluster={cluster} />}
    </div>
    {cluster.groups !== null && <ReplicationGroups id={cluster.id} groups={cluster.groups} />}
    {cluster.consumers !== null && cluster.consumers.total > 0 && (
      <ConsumerGroups consumers={cluster.consumers} />
    )}
  </>
);

export const NetworkTab = ({ cluster }: { cluster: ClusterDto }) => {
  const { nodes } = useSnapshot();
  return (
    <>
      {!isFleet(cluster.members.length) && <TopologyMap {...{ cluster, nodes }} edges="all" />}
      <div className="mt-4">
        <Matrix cluster={cluster} />
      </div>
      <BrokenLinks cluster={cluster} />
    </>
  );
};

export const HistoryTab = (props: React.ComponentProps<typeof Roles>) => {
  const t = useTranslations();
  const { spanMs } = useRange();
  const { id, leader, members, verdict } = props.cluster;
  return (
    <>
      {leader === null ? (
        <section className="mb-4">
          <SectionHead title={t('consensus.states')} />
          <StateLanes
            of={{ cluster: id, ...(isFleet(members.length) && { merge: 'worst' }) }}
            spanMs={spanMs}
          />
        </section>
      ) : (
        <Roles {...props} />
      )}
      <Availability of={{ cluster: id }} state={verdict.level} />
      <SectionHead title={t('ui.events')} note={t('ui.newest-first')} className="mt-3" />
      <EventList cluster={id} limit={20} />
    </>
  );
};
