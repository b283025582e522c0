'use client';

import useSWR from 'swr';

import { LangProvider, useTranslations } from '#components/translations.tsx';
import type { Address } from '#lib/view/api.ts';
import type { EmbedDto } from '#lib/embeds/api/schema.ts';
import { ApiError, getJson } from '#lib/view/client/http.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { syncClock } from '#lib/view/client/server-clock.ts';

import { AlertsPanel } from './alerts-panel.tsx';
import { overviewPage } from './addresses.ts';
import { ChartPanel } from './chart-panel.tsx';
import { ClusterPanel } from './cluster-panel.tsx';
import { PanelFrame, SnapshotProvider } from './frame.tsx';
import { IncidentsPanel } from './incidents-panel.tsx';
import { LeaderPanel } from './leader-panel.tsx';
import { OverviewPanel } from './overview-panel.tsx';
import { SuspicionPanel } from './suspicion-panel.tsx';
import { TopologyPanel } from './topology-panel.tsx';
import { UptimePanel } from './uptime-panel.tsx';

const Panel = ({ data }: { data: EmbedDto }) => {
  switch (data.panel) {
    case 'overview':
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

interface PanelSnapshot {
  readonly data: EmbedDto;
  readonly receivedAt: number | null;
}

const readSnapshot = async (address: Address<EmbedDto>): Promise<PanelSnapshot> => {
  // An embed has its token. The preview in the Embed dialog needs the reader's session instead.
  const data = await getJson(address, {
    credentials: address.startsWith('/embed/') ? 'omit' : 'same-origin',
  });
  const receivedAt = Date.now();
  if (!data.past) syncClock(data.at, receivedAt);
  return { data, receivedAt };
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
    errorRetryInterval: refreshMs,
    revalidateOnFocus: !isPast,
    keepPreviousData: true,
    onError: (cause) => {
      // Gets a new key, but no more often than the panel refreshes.
      if (isUnsigned && isRefusal(cause) && performance.now() > refreshMs) location.reload();
    },
    ...(first === null ? {} : { fallbackData: { data: first, receivedAt: null } }),
  });
  if (data === undefined || isRefusal(error))
    return (
      <PanelFrame
        title="Quorate"
        href={overviewPage(null)}
        glyph={error === undefined && problem === null ? null : 'down'}
        sentence={
          error === undefined
            ? (problem ?? t('ui.loading'))
            : error instanceof TypeError
              ? t('embed.unreachable')
              : error.message
        }
      />
    );
  return (
    <SnapshotProvider
      value={{
        receivedAt: data.receivedAt,
        pastAt: data.data.past ? data.data.at : null,
        refreshMs,
        isolated: data.data.isolated,
        isLost: error !== undefined && data.receivedAt !== null,
      }}
    >
      <Panel data={data.data} />
    </SnapshotProvider>
  );
};

/** A panel that refreshes by polling. It opens no stream, sends no cookies and stores nothing in the browser. */
export const EmbedPanel = (props: EmbedPanelProps) => (
  <LangProvider value={props.lang}>
    <Polled {...props} />
  </LangProvider>
);
