'use client';

import useSWR from 'swr';

import { LangProvider, TitlesProvider, useTranslations, WithinCluster } from '#components/translations.tsx';
import type { Address } from '#lib/view/api.ts';
import type { EmbedDto } from '#lib/embeds/api/schema.ts';
import { ApiError, getAgedJson } from '#lib/view/client/http.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { syncClock } from '#lib/view/client/server-clock.ts';

import { AlertsPanel } from './alerts-panel.tsx';
import { overviewPage } from './addresses.ts';
import { ChartPanel } from './chart-panel.tsx';
import { ClusterPanel } from './cluster-panel.tsx';
import { FleetPanel } from './fleet-panel.tsx';
import { PanelFrame, SnapshotProvider } from './frame.tsx';
import { IncidentsPanel } from './incidents-panel.tsx';
import { LeaderPanel } from './leader-panel.tsx';
import { OverviewPanel } from './overview-panel.tsx';
import { ServicesPanel } from './services-panel.tsx';
import { SuspicionPanel } from './suspicion-panel.tsx';
import { TimelinePanel } from './timeline-panel.tsx';
import { TopologyPanel } from './topology-panel.tsx';
import { UptimePanel } from './uptime-panel.tsx';

const Panel = ({ data }: { data: EmbedDto }) => {
  switch (data.panel) {
    case 'overview':
      return null; // only scripts ask for the full answer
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

interface PanelSnapshot {
  readonly data: EmbedDto;
  readonly readAt: number | null;
}

/** Longer than the server takes to say that it is busy. */
const TIMEOUT_MS = 10_000;

const readSnapshot = async (address: Address<EmbedDto>): Promise<PanelSnapshot> => {
  // An embed has its token. The preview in the Embed dialog needs the reader's session instead.
  const { data, ageMs } = await getAgedJson(address, {
    signal: AbortSignal.timeout(TIMEOUT_MS),
    credentials: address.startsWith('/embed/') ? 'omit' : 'same-origin',
  });
  const readAt = Date.now() - ageMs;
  if (!data.past) syncClock(data.at, readAt);
  return { data, readAt };
};

interface EmbedPanelProps {
  readonly lang: Lang;
  /** The URL of the panel's data, with all options in the query. */
  readonly address: Address<EmbedDto>;
  readonly refreshMs: number;
  /** The snapshot to show until the panel has fetched its own. If it is null, `problem` contains the reason. */
  readonly first: EmbedDto | null;
  readonly problem: string | null;
  /** Whether `address` has a key of this page instead of a token. The key ends when Quorate restarts. */
  readonly isUnsigned?: boolean;
}

const isRefusal = (error: unknown): boolean => error instanceof ApiError && error.status === 403;

const Polled = ({ address, refreshMs, first, problem, isUnsigned = false }: EmbedPanelProps) => {
  const t = useTranslations();
  const isPast = first?.past ?? false;
  const { data, error } = useSWR<PanelSnapshot, Error>(address, readSnapshot, {
    refreshInterval: isPast ? 0 : refreshMs,
    refreshWhenOffline: true,
    // By default, the pauses would grow to most of an hour.
    onErrorRetry: (_cause, _key, _config, retry, options) =>
      void setTimeout(() => void retry(options), refreshMs),
    revalidateOnFocus: !isPast,
    keepPreviousData: true,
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
        : (said?.message ?? t('embed.unreachable'));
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
      <Named data={data.data} />
    </SnapshotProvider>
  );
};

/** A panel that refreshes by polling. It opens no stream, sends no cookies and stores nothing in the browser. */
export const EmbedPanel = (props: EmbedPanelProps) => (
  <LangProvider value={props.lang}>
    <Polled {...props} />
  </LangProvider>
);
