'use client';

import dynamic from 'next/dynamic';

import { useRouter } from 'next/navigation';
import { useEffect } from 'react';

import { EmbedButton } from '#components/actions/snippet-dialog.tsx';
import { ManualLinks } from '#components/shell/manual-links.tsx';
import { UnreadNotice } from '#components/kubernetes/unread-notice.tsx';
import { Glyph } from '#components/marks/glyphs.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { OpenRisks } from '#components/risks/open-risks.tsx';
import { InfrastructureSection, useWorst } from '#components/services/overview-section.tsx';
import type { FirstServices } from '#components/services/overview-section.tsx';
import { AddButton } from '#components/settings/add-button.tsx';
import { ReceiverNotice } from '#components/alerts/receiver-notice.tsx';
import { clusterHref } from '#components/shell/hrefs.ts';
import { useInstant } from '#components/shell/instant.tsx';
import { Link } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useSample } from '#components/shell/use-sample.ts';
import { useTranslations } from '#components/translations.tsx';
import { withAllMessages } from '#lib/messages/in-browser.ts';
import { isFleet } from '#lib/model/clusters/size.ts';
import type { ClusterRowDto, StatusDto } from '#lib/status/schema.ts';
import { largestFleet, sizeOf, worstFirst, worstVerdict } from '#lib/status/summaries/clusters.ts';

import { ClusterTable } from '#components/overview/cluster-table.tsx';
import { Totals } from '#components/overview/counts.tsx';
import { FiringAlerts } from '#components/overview/firing-alerts.tsx';
import { NamespaceChoice, useNamespace } from '#components/overview/namespace-choice.tsx';
import { NoCluster } from '#components/overview/no-cluster.tsx';
import { RecentChanges } from '#components/overview/recent-changes.tsx';
import { useKinds } from '#components/overview/use-kinds.ts';
import { Verdict } from '#components/overview/verdict.tsx';

// Most installations need only one of the two. With a `loading` fallback, the server would stream them after the
// page, and hydration would replace them with the fallback again.
const FleetSection = dynamic(async () => (await import('#components/fleet/fleet-section.tsx')).FleetSection);
const ClusterPicture = dynamic(
  async () => (await import('#components/topology/cluster-picture.tsx')).ClusterPicture,
);
const CheckTable = dynamic(async () => (await import('#components/overview/check-table.tsx')).CheckTable);
const FleetGrid = dynamic(async () => (await import('#components/fleet-grid/fleet-grid.tsx')).FleetGrid);

/** Of the fleet map. */
const MIN_ROWS = 4;
const MAX_ROWS = 12;

const HubOverview = dynamic(async () => (await withAllMessages(import('./hub-overview.tsx'))).HubOverview, {
  loading: () => <div className="skeleton mb-6 h-56" />,
});

const Topology = ({ cluster: { id, title = id } }: { cluster: ClusterRowDto }) => {
  const t = useTranslations();
  return (
    <section className="min-w-0" data-testid="worst-topology">
      <SectionHead title={title}>
        <Link href={clusterHref(id)} className="quiet ml-auto text-12 whitespace-nowrap">
          {t('ui.open-map')}
        </Link>
      </SectionHead>
      <ClusterPicture key={id} clusterId={id} compact />
    </section>
  );
};

/** Commits are normally one second apart. */
const DISK_SLOW_MS = 5000;

/** Problems of the monitor itself, which the user must know before trusting the rest. */
const Notices = ({ status }: { status: StatusDto | null }) => {
  const t = useTranslations();
  if (status === null) return null;
  const notices: string[] = [];
  if (status.config.error !== null) notices.push(status.config.error.text);
  if (status.disk.error === null && status.disk.behindMs >= DISK_SLOW_MS)
    notices.push(t('ui.disk-slow', { behindMs: status.disk.behindMs }));
  if (notices.length === 0) return null;
  return (
    <div role="alert" className="mb-4 grid gap-1">
      {notices.map((notice) => (
        <p key={notice} className="st flex whitespace-pre-wrap text-down-ink">
          <Glyph name="down" />{' '}
          <span>
            <ManualLinks text={notice} />
          </span>
        </p>
      ))}
    </div>
  );
};

/** Whether the monitor is degraded. This changes often, so the line is always there to keep the layout stable. */
const OwnTrouble = ({ status }: { status: StatusDto | null }) => (
  <p role="status" className="-mt-4 h-4 truncate text-12 text-suspect-ink" data-testid="degraded">
    {status?.monitor.degraded === true &&
      status.monitor.reasons
        .slice(0, status.monitor.reasons.length - status.monitor.troubleCount) // troubles are on every page
        .map(({ text }) => text)
        .join(' ')}
  </p>
);

/** Shown without clusters: a skeleton while they load, or a hint that none is monitored. */
const Nothing = () => {
  const t = useTranslations();
  const { at } = useSnapshot();
  return at === null ? <div className="skeleton h-40" aria-label={t('ui.loading')} /> : <NoCluster />;
};

/** The clusters of one namespace, without what belongs to none. */
const NamespaceOverview = ({ namespace }: { namespace: string }) => {
  const { clusters, status } = useSnapshot();
  const own = worstFirst(clusters.filter((cluster) => cluster.namespace === namespace));
  const worst = worstVerdict(own);
  return (
    <>
      <OwnTrouble status={status} />
      <Notices status={status} />
      <div className="mt-1.5 mb-5 flex">
        <Verdict clusters={own} services={undefined} namespace={namespace} />
      </div>
      <NamespaceChoice />
      <FiringAlerts namespace={namespace} />
      {own.length > 0 && <ClusterTable clusters={own} inHeadline={worst} />}
      <div className="mb-6 grid gap-x-8 gap-y-6 lg:grid-cols-2">
        {worst !== undefined && !isFleet(sizeOf(worst)) && <Topology cluster={worst} />}
        <RecentChanges limit={10} hasLanes={false} namespace={namespace} />
      </div>
    </>
  );
};

const WholeOverview = ({ firstServices }: { firstServices: FirstServices }) => {
  const router = useRouter();
  const { clusters, status, naming } = useSnapshot();
  const { isPast } = useInstant();
  const paused = Object.entries(naming.checks).flatMap(([id, { node }]) =>
    node === null && !isPast ? id : [],
  );
  const services = useWorst(firstServices);
  const kinds = useKinds(services);
  const sorted = worstFirst(kinds.clusters);
  const worst = worstVerdict(sorted);
  const isDrawn = worst !== undefined && !isFleet(sizeOf(worst));
  const fleet = isDrawn || worst === undefined ? largestFleet(clusters) : worst;
  const isFleetAlone = fleet?.protocol === 'none' && clusters.length === 1;
  const affected = sorted.filter(
    ({ verdict }) => verdict.level !== 'healthy' && verdict.level !== 'unknown',
  ).length;
  const table = (
    <>
      {clusters.some(({ namespace }) => namespace !== undefined) && <NamespaceChoice />}
      <FiringAlerts />
      <UnreadNotice />
      <OpenRisks limit={1} className="-mt-2 mb-3" />
      {affected > 1 ? (
        <FleetGrid clusters={sorted} rows={Math.min(MAX_ROWS, Math.max(affected, MIN_ROWS))} />
      ) : (
        !isFleetAlone &&
        sorted.length > 0 && <ClusterTable clusters={sorted} inHeadline={worstVerdict(clusters)} />
      )}
      {kinds.checks.length + paused.length > 0 && <CheckTable checks={kinds.checks} paused={paused} />}
    </>
  );
  // The sample's notice has its own button.
  const add = useSample().isAlone ? null : <AddButton />;
  const isHub = status?.isHub === true;
  const configured = isHub || (status?.configured ?? true);
  // The sample cluster was stopped, or the configuration is now empty. The first start has its own page.
  useEffect(() => {
    if (!configured) router.refresh();
  }, [configured, router]);
  return (
    <>
      <OwnTrouble status={status} />
      {/* On that line while it is empty, so that nothing moves. */}
      {status?.monitor.degraded === false && (
        <ReceiverNotice className="wide relative -mt-4 h-4 truncate text-12 text-ink-3" />
      )}
      <Notices status={status} />
      {isHub ? (
        <HubOverview clusters={clusters} services={services}>
          {table}
        </HubOverview>
      ) : (
        <>
          <div className="mt-1.5 mb-5 flex items-start gap-x-6">
            <Verdict clusters={clusters} services={services} />
            {!isFleetAlone && clusters.length > 0 && <Totals clusters={sorted} />}
            {/* With a fixed width, neither button moves when the other one appears. */}
            <span className="wide flex w-22 flex-none flex-wrap lg:w-40 lg:flex-nowrap">
              {add}
              <span className="ml-auto flex">
                <EmbedButton panel="overview" />
              </span>
            </span>
          </div>
          {clusters.length + paused.length === 0 && <Nothing />}
          {table}
        </>
      )}
      {/* On a phone, the summary needs the whole width. A hub has its own head. */}
      <div className={isHub ? 'mb-4' : 'phone mb-4'}>{add}</div>
      {isDrawn && (
        <div className="mb-6 grid gap-x-8 gap-y-6 lg:grid-cols-2">
          <Topology cluster={worst} />
          <RecentChanges limit={6} hasLanes />
        </div>
      )}
      {fleet !== null && <FleetSection key={fleet.id} cluster={fleet} isAlone={isFleetAlone} />}
      <InfrastructureSection data={services} />
      {!isDrawn && <RecentChanges limit={14} hasLanes={!isHub || clusters.length > 0} />}
    </>
  );
};

export const Overview = ({ firstServices }: { firstServices: FirstServices }) => {
  const namespace = useNamespace();
  return namespace === undefined ? (
    <WholeOverview firstServices={firstServices} />
  ) : (
    <NamespaceOverview namespace={namespace} />
  );
};
