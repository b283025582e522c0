'use client';

import dynamic from 'next/dynamic';

import { useRights } from '#components/accounts/rights.tsx';
import { AcknowledgeButton } from '#components/alerts/acknowledge.tsx';
import { SilenceButton } from '#components/alerts/silence-button.tsx';
import { NodeSignals } from '#components/logs/node-signals.tsx';
import { Button } from '#components/marks/button.tsx';
import { Folded } from '#components/marks/folded.tsx';
import { Loading, showFailure } from '#components/shell/failure.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { Link } from '#components/shell/link.tsx';
import { useRead } from '#components/shell/read.ts';
import { UnknownIncident } from '#components/shell/unknown.tsx';
import { useNow } from '#components/shell/use-now.ts';
import { PublicUpdate } from '#components/status-pages/public-update.tsx';
import { SummaryLead } from '#components/summary/summary.tsx';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { IncidentDto, IncidentPageDto } from '#lib/incidents/api/schema.ts';
import { ApiError, request } from '#lib/view/client/http.ts';
import { wholeSeconds } from '#lib/view/format/time.ts';

import { Evidence } from '#components/incidents/evidence.tsx';
import { Explanations, NextCheck } from '#components/incidents/explanation.tsx';
import { ReportButtons } from '#components/incidents/export.tsx';
import { Found } from '#components/incidents/found.tsx';
import { Impact } from '#components/incidents/impact.tsx';
import { IncidentAlerts } from './incident-alerts.tsx';
import { IncidentLink } from '#components/incidents/news.tsx';
import { Owner } from '#components/incidents/owner.tsx';
import { AllEvents, IncidentHistory } from './incident-history.tsx';
import { Replay } from './replay.tsx';
import { useIncidentNews } from '#components/incidents/use-incidents.ts';

const ServiceIncidentSection = dynamic(
  async () => (await import('#components/services/incident-section.tsx')).ServiceIncidentSection,
  { loading: () => <div className="skeleton h-48" /> },
);

const REFRESH_MS = 2000;
/** The first requests fail before the incident is noticed. */
const BEFORE_MS = 10_000;
/** Of how many nodes requests and log lines are shown. */
const MAX_NODES = 3;

/** Its number, how long it has lasted, and how it ended. */
const Status = ({
  incident: { id, state, since, endedAt, isUnmonitored, partOf },
}: {
  incident: IncidentDto;
}) => {
  const t = useTranslations();
  const now = useNow();
  const spanMs = wholeSeconds((endedAt === null ? now : Date.parse(endedAt)) - Date.parse(since));
  const end = state === 'ending' ? 'incidents.recovered' : 'incidents.ended';
  return (
    <p className="mt-1 text-ink-3">
      {t('incidents.number', { id })} ·{' '}
      {partOf === null ? (
        <span data-testid="lasting">
          {(now !== 0 || endedAt !== null) &&
            t(state === 'open' ? 'incidents.open-for' : 'incidents.lasted-for', { spanMs })}
        </span>
      ) : (
        <>
          {t('incidents.part-of', { id: partOf })} <IncidentLink id={partOf} />
        </>
      )}
      {endedAt !== null &&
        now !== 0 &&
        ` · ${t(isUnmonitored ? 'incidents.unmonitored-since' : end, { endedAt })}`}
    </p>
  );
};

const Actions = ({ incident, refresh }: { incident: IncidentPageDto; refresh: () => void }) => {
  const t = useTranslations();
  const { id, state, alerts, clusters } = incident;
  const { isPast } = useInstant();
  const mayClose = useRights().mayChange(clusters.map((cluster) => cluster.id));
  const close = (): void =>
    void request('post /api/incidents/{incident}/close', { incident: id }).then(refresh, showFailure);
  const active = alerts.filter((alert) => alert.state !== 'resolved');
  const isActive = state !== 'closed' && active.some((alert) => alert.state !== 'suppressed');
  return (
    <div className="mt-3 mb-4 flex flex-wrap items-center gap-2 sm:pl-8" data-testid="incident-actions">
      {isActive && <AcknowledgeButton alerts={active} />}
      <Owner incident={incident} refresh={refresh} />
      {isActive && <SilenceButton alerts={active} label="silences.silence" />}
      {state === 'ending' && !isPast && mayClose && <Button onClick={close}>{t('incidents.close')}</Button>}
      {!isPast && <PublicUpdate incident={incident} />}
      <ReportButtons incident={incident} />
    </div>
  );
};

/** The other pages, at the time of the incident. */
const Links = ({ incident: { since, endedAt, at } }: { incident: IncidentPageDto }) => {
  const t = useTranslations();
  const minutes = Math.ceil((Date.parse(endedAt ?? at) - Date.parse(since)) / 60_000) + 1;
  const query = new URLSearchParams({ range: `${minutes}m`, ...(endedAt !== null && { at: endedAt }) });
  return (
    <p className="flex flex-wrap gap-x-4">
      {(['logs', 'traces', 'explore'] as const).map((page) => (
        <Link key={page} href={`/${page}?${query.toString()}`} className="quiet">
          {t(`incidents.open-${page}`)}
        </Link>
      ))}
    </p>
  );
};

/** Requests that failed on the nodes of the incident, and what their logs say. */
const Signals = ({ incident: { nodes, since, endedAt } }: { incident: IncidentPageDto }) => (
  <div className="mt-4 grid gap-6 empty:hidden">
    {nodes.slice(0, MAX_NODES).map((node) => (
      <NodeSignals
        key={node}
        node={node}
        from={new Date(Date.parse(since) - BEFORE_MS).toISOString()}
        to={endedAt}
      />
    ))}
  </div>
);

const Details = ({ incident, refresh }: { incident: IncidentPageDto; refresh: () => void }) => {
  const t = useTranslations();
  const { id, explanation, state, summary, history, clusters, impacts } = incident;
  return (
    <>
      <Actions incident={incident} refresh={refresh} />
      {incident.service !== undefined && state !== 'closed' && (
        <ServiceIncidentSection id={incident.service} summary={summary} />
      )}
      <Found key={`found ${id}`} incident={incident} refresh={refresh} />
      {clusters.length > 0 && <Replay key={id} incident={incident} />}
      <div className="grid gap-x-10 gap-y-4 border-t border-line-2 pt-3 pb-4 *:min-w-0 lg:grid-cols-2">
        <IncidentHistory incident={incident} refresh={refresh} />
        <IncidentAlerts incident={incident} />
      </div>
      <Folded title={t('incidents.all-events', { count: history.length })}>
        <AllEvents incident={incident} />
      </Folded>
      {impacts.length > 0 && (
        <Folded title={t('incidents.by-cluster')}>
          <Impact incident={incident} />
        </Folded>
      )}
      {explanation !== null && (
        <Folded title={t('incidents.evidence-and-causes')}>
          <Explanations explanation={explanation} />
          {state === 'open' && <NextCheck explanation={explanation} />}
          <Evidence explanation={explanation} />
        </Folded>
      )}
      <Folded title={t('incidents.signals')}>
        <Links incident={incident} />
        <Signals incident={incident} />
      </Folded>
    </>
  );
};

/** One incident: what broke and why, its impact and its history. Its summary comes with the page, the rest later. */
export const IncidentPage = ({
  id,
  first,
}: {
  id: string;
  /** What the server has read, and for which time; null: now. */
  first: { readonly at: string | null; readonly read: IncidentDto | null };
}) => {
  const { text: at } = useInstant();
  const asked = address('/api/incidents/{incident}', { incident: id, brief: '1' });
  const { data: incident, error, refresh } = useRead(asked, REFRESH_MS, useIncidentNews());
  // The page's time may have moved to before the start of the incident.
  if (error instanceof ApiError && error.status === 404) return <UnknownIncident />;
  const head = incident ?? (first.at === at && error === undefined ? first.read : null);
  return (
    <>
      {head !== null && (
        <SummaryLead
          mark={head.state === 'open' ? head.severity : head.isUnmonitored ? 'unknown' : 'up'}
          summary={head.summary}
        >
          <Status incident={head} />
        </SummaryLead>
      )}
      {incident === undefined ? (
        <Loading error={error}>
          <div className="skeleton mt-3 h-8 max-w-3xl" />
          <div className="skeleton h-96" />
        </Loading>
      ) : (
        <Details incident={incident} refresh={refresh} />
      )}
    </>
  );
};
