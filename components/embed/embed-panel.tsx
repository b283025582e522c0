'use client';

import dynamic from 'next/dynamic';
import useSWR from 'swr';

import { LangProvider, TitlesProvider, useTranslations, WithinCluster } from '#components/translations.tsx';
import type { Address } from '#lib/view/api.ts';
import type { EmbedDto } from '#lib/embeds/api/schema.ts';
import { ApiError, ProxyLoginError } from '#lib/view/client/http.ts';
import type { Lang } from '#lib/messages/lang.ts';

import { AlertsPanel } from './alerts-panel.tsx';
import { overviewPage } from './addresses.ts';
import { ChartPanel } from './chart-panel.tsx';
import { ClusterPanel } from './cluster-panel.tsx';
import { FleetPanel } from './fleet-panel.tsx';
import { PanelFrame, SnapshotProvider } from './frame.tsx';
import { IncidentsPanel } from './incidents-panel.tsx';
import { LeaderPanel } from './leader-panel.tsx';
import { OverviewPanel } from './overview-panel.tsx';
import type { PanelSnapshot } from './polling.ts';
import { pollingOf, readSnapshot } from './polling.ts';
import { RisksPanel } from './risks-panel.tsx';
import { ServicesPanel } from './services-panel.tsx';
import { SuspicionPanel } from './suspicion-panel.tsx';
import { TimelinePanel } from './timeline-panel.tsx';
import { TopologyPanel } from './topology-panel.tsx';
import { UptimePanel } from './uptime-panel.tsx';

const DashboardPanel = dynamic(() => import('./dashboard-panel.tsx'));

const Panel = ({ data }: { data: EmbedDto }) => {
  switch (data.panel) {
    case 'overview':
    case 'tile':
    case 'dashboard':
      return null; // only scripts ask for the full overview, and a dashboard draws its own tiles
    case 'timeline':
      return <TimelinePanel data={data} />;
    case 'fleet':
      return <FleetPanel data={data} />;
    case 'services':
      return <ServicesPanel data={data} />;
    case 'brief-overview':
      return <OverviewPanel data={data} />;
    case 'status':
      return (
        <div className="status-page">
          <UptimePanel data={data} />
          <IncidentsPanel data={data} />
        </div>
      );
    case 'incidents':
      return <IncidentsPanel data={data} />;
    case 'uptime':
      return <UptimePanel data={data} />;
    case 'cluster':
      return <ClusterPanel data={data} />;
    case 'topology':
      return <TopologyPanel data={data} />;
    case 'suspicion':
      return <SuspicionPanel data={data} />;
    case 'leader':
      return <LeaderPanel data={data} />;
    case 'alerts':
      return <AlertsPanel data={data} />;
    case 'risks':
      return <RisksPanel data={data} />;
    case 'chart':
      return <ChartPanel data={data} />;
  }
};

const Named = ({ data }: { data: EmbedDto }) => (
  <TitlesProvider value={data.titles}>
    {'cluster' in data ? (
      <WithinCluster id={data.cluster.id} members={data.cluster.summary.voters.map(({ node }) => node)}>
        <Panel data={data} />
      </WithinCluster>
    ) : (
      <Panel data={data} />
    )}
  </TitlesProvider>
);

interface EmbedPanelProps {
  readonly lang: Lang;
  /** Absent: the browser's. */
  readonly timeZone?: string | undefined;
  /** The URL of the panel's data, with all options in the query. */
  readonly address: Address<EmbedDto>;
  readonly refreshMs: number;
  /** The snapshot to show until the panel has fetched its own. If it is null, `problem` contains the reason. */
  readonly first: EmbedDto | null;
  readonly problem: string | null;
  /** Whether `address` has a key of this page instead of a token. The key ends when Quorate restarts. */
  readonly isUnsigned?: boolean;
}

/** Seen only if the panel's files are missing, as behind a proxy that passes on only its page. The style sheet hides it. */
const Frozen = ({ at }: { at: string }) => (
  <p className="hidden">
    <b>{useTranslations()('embed.no-files', { time: `${at.slice(0, 19).replace('T', ' ')} UTC` })}</b>
  </p>
);

const isRefusal = (error: unknown): boolean => error instanceof ApiError && error.status === 403;

const Polled = ({ address, refreshMs, first, problem, isUnsigned = false }: EmbedPanelProps) => {
  const t = useTranslations();
  const { data, error } = useSWR<PanelSnapshot, Error>(address, readSnapshot, {
    ...pollingOf(refreshMs, first?.past ?? false),
    onError: (cause) => {
      // Gets a new key, but no more often than the panel refreshes.
      if (isUnsigned && isRefusal(cause) && performance.now() > refreshMs) location.reload();
    },
    ...(first === null ? {} : { fallbackData: { data: first, readAt: null } }),
  });
  const said = error instanceof ApiError ? error.problem : null;
  const failure =
    error === undefined
      ? null
      : said?.code === 'too-many-requests'
        ? t('embed.busy')
        : (said?.message ?? t(error instanceof ProxyLoginError ? 'embed.proxy-login' : 'embed.unreachable'));
  if (data === undefined || isRefusal(error))
    return (
      <PanelFrame
        title="Quorate"
        href={overviewPage(null)}
        glyph={error === undefined && problem === null ? null : 'down'}
        sentence={failure ?? problem ?? t('ui.loading')}
      />
    );
  return (
    <SnapshotProvider
      value={{
        readAt: data.readAt,
        pastAt: data.data.past ? data.data.at : null,
        refreshMs,
        isolated: data.data.isolated,
        failure,
      }}
    >
      {data.readAt === null && !data.data.past && <Frozen at={data.data.at} />}
      {data.data.panel === 'dashboard' ? (
        <DashboardPanel data={data.data} {...{ address, refreshMs }} />
      ) : (
        <Named data={data.data} />
      )}
    </SnapshotProvider>
  );
};

/** A panel that refreshes by polling. It opens no stream, and stores nothing in the browser. */
export const EmbedPanel = (props: EmbedPanelProps) => (
  <LangProvider value={props.lang} timeZone={props.timeZone}>
    <Polled {...props} />
  </LangProvider>
);
