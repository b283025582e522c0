'use client';

import { useRouter } from 'next/navigation';
import { useEffect } from 'react';

import { SectionHead } from '#components/marks/section-head.tsx';
import { Headline, Lead } from '#components/shell/headline.tsx';
import { AlertCount } from '#components/alerts/marks.tsx';
import { EmbedButton } from '#components/embed/snippet-dialog.tsx';
import { FleetSection } from '#components/fleet/fleet-section.tsx';
import { IncidentLink } from '#components/incidents/news.tsx';
import { openIncidentOf, useIncidents } from '#components/incidents/use-incidents.ts';
import { Glyph, LEVEL_GLYPH, LEVEL_INK } from '#components/marks/glyphs.tsx';
import { StateCount } from '#components/marks/state.tsx';
import { InfrastructureSection, useWorst } from '#components/services/overview-section.tsx';
import type { FirstServices } from '#components/services/overview-section.tsx';
import { useTroubleText } from '#components/services/service-text.ts';
import { ReceiverNotice } from '#components/settings/receiver-notice.tsx';
import { useAlertCounts } from '#components/shell/alert-counts.ts';
import { useSnapshot } from '#components/shell/live.ts';
import { useRead } from '#components/shell/read.ts';
import { useRange } from '#components/shell/time-range.ts';
import { Headings } from '#components/topology/headings.tsx';
import { useBetween, useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { ClusterRowDto, StatusDto } from '#lib/status/schema.ts';
import type { InfrastructureDto } from '#lib/infrastructure/api/schema.ts';

import { ChangeLanes } from './change-lanes.tsx';
import { ClusterTable } from './cluster-table.tsx';
import { EventList } from './event-list.tsx';
import { largestFleet, useHeadline, worstFirst } from './headline.ts';
import { NoCluster } from './no-cluster.tsx';

/** The page's summary sentence. Problems with services come first if all clusters are healthy. */
const Verdict = ({
  clusters,
  services,
}: {
  clusters: readonly ClusterRowDto[];
  services: InfrastructureDto | undefined;
}) => {
  const t = useTranslations();
  const headline = useHeadline(clusters);
  const { at } = useSnapshot();
  const troubleText = useTroubleText();
  const between = useBetween();
  const incident = openIncidentOf(useIncidents(), worstFirst(clusters)[0]?.id);
  if (headline === null)
    return at === null ? (
      <div className="skeleton h-14 grow basis-110" />
    ) : (
      <Headline className="min-w-0 grow basis-110">{t('ui.heading.nothing')}</Headline>
    );
  const { level, sentence, lede } = headline;
  const trouble = services === undefined ? '' : troubleText(services, 1);
  const isFirst = level === 'healthy' && trouble !== '';
  return (
    <Lead
      glyph={LEVEL_GLYPH[isFirst ? 'degraded' : level]}
      headline={isFirst ? `${trouble}${between}${sentence}` : sentence}
      className="min-w-0 grow basis-110"
    >
      <p className="lede col-start-2 mt-1">
        {lede} {!isFirst && trouble}{' '}
        {services !== undefined && services.counts.unknown > 0 && t('services.some-unread', services.counts)}{' '}
        {incident !== undefined && <IncidentLink id={incident.id} />}
      </p>
    </Lead>
  );
};

const Totals = ({ clusters }: { clusters: readonly ClusterRowDto[] }) => {
  const t = useTranslations();
  const { nodes } = useSnapshot();
  const alerts = useAlertCounts();
  const states = [...nodes.values()];
  const isKnown = states.length > 0;
  const count = (state: 'up' | 'suspect' | 'down' | 'unknown' | 'recovering'): number | null =>
    isKnown ? states.filter((node) => node.state === state).length : null;
  return (
    <div className="wide grid grid-cols-[auto_repeat(5,auto)] items-center gap-x-4 gap-y-0.5 pt-1 text-12 whitespace-nowrap">
      <span className="text-ink-3">{t('ui.clusters')}</span>
      {(['lost', 'at-risk', 'degraded', 'unknown', 'healthy'] as const).map((level) => {
        const found = clusters.filter((cluster) => cluster.verdict.level === level).length;
        return (
          <span key={level} className={`st ${found === 0 ? 'zero' : LEVEL_INK[level]}`}>
            <Glyph name={LEVEL_GLYPH[level]} size={11} />
            {found} <span className="font-normal text-ink-3">{t(`ui.level.${level}`)}</span>
          </span>
        );
      })}
      <span className="text-ink-3">{t('ui.nodes')}</span>
      {(['down', 'suspect', 'recovering', 'unknown', 'up'] as const).map((state) => (
        <span key={state} className="inline-flex gap-1">
          <StateCount state={state} count={count(state)} />{' '}
          <span className="text-ink-3">{t(`ui.state.${state}`)}</span>
        </span>
      ))}
      <span className="text-ink-3">{t('alerts.title')}</span>
      {(['critical', 'warning', 'pending', 'suppressed'] as const).map((word) => (
        <span key={word} className="inline-flex gap-1" data-total={word}>
          <AlertCount word={word} count={alerts?.[word] ?? null} />{' '}
          <span className="text-ink-3" aria-hidden="true">
            {t(`alerts.${word}`)}
          </span>
        </span>
      ))}
    </div>
  );
};

/** The four headings of the worst cluster. */
const WorstHeadings = ({ clusters }: { clusters: readonly ClusterRowDto[] }) => {
  const t = useTranslations();
  const [worst] = worstFirst(clusters.filter((cluster) => cluster.quorum !== null));
  const { data } = useRead(
    worst === undefined ? null : address('/api/clusters/{cluster}', { cluster: worst.id }),
    2000,
  );
  if (data === undefined) return null;
  return (
    <section>
      <h2 className="font-head">{t('ui.headings-of', { cluster: data.name })}</h2>
      <Headings cluster={data} />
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
          <Glyph name="down" /> {notice}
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
        .filter(({ code }) => !code.startsWith('trouble.')) // those are on every page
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

export const Overview = ({ firstServices }: { firstServices: FirstServices }) => {
  const t = useTranslations();
  const router = useRouter();
  const { clusters, status } = useSnapshot();
  const range = useRange();
  const services = useWorst(firstServices);
  const fleet = largestFleet(clusters);
  const isFleetAlone = fleet !== null && clusters.length === 1;
  const configured = status?.configured ?? true;
  // The sample cluster was stopped, or the configuration is now empty. The first start has its own page.
  useEffect(() => {
    if (!configured) router.refresh();
  }, [configured, router]);
  return (
    <>
      <OwnTrouble status={status} />
      {/* On that line while it is empty, so that nothing moves. */}
      {status?.monitor.degraded === false && (
        <ReceiverNotice className="wide relative -mt-4 mr-40 h-4 truncate text-12 text-ink-3" />
      )}
      <Notices status={status} />
      <div className="mb-5 flex flex-wrap items-start gap-x-10 gap-y-3">
        <Verdict clusters={clusters} services={services} />
        {!isFleetAlone && <Totals clusters={clusters} />}
        <span className="wide">
          <EmbedButton panel="overview" />
        </span>
      </div>
      {clusters.length === 0 && <Nothing />}
      {!isFleetAlone && clusters.length > 0 && <ClusterTable clusters={clusters} />}
      {fleet !== null && <FleetSection cluster={fleet} isAlone={isFleetAlone} />}
      <InfrastructureSection data={services} />
      <WorstHeadings clusters={clusters} />
      <section className="grid gap-8 border-t border-line-2 pt-3 xl:grid-cols-[minmax(0,1.6fr)_minmax(0,1fr)]">
        <div className="wide">
          <SectionHead title={t('ui.what-changed')} note={t(`ui.time.range.${range.name}`)} />
          <ChangeLanes spanMs={range.spanMs} />
        </div>
        <div>
          <SectionHead title={t('ui.events')} note={t('ui.newest-first')} />
          <EventList limit={14} />
        </div>
      </section>
    </>
  );
};
