'use client';

import { useRights } from '#components/accounts/rights.tsx';
import { NodeSignals } from '#components/logs/node-signals.tsx';
import { Button } from '#components/marks/button.tsx';
import { QuorumPips } from '#components/marks/pips.tsx';
import { Tolerance } from '#components/marks/tolerance.tsx';
import { Loading, showFailure } from '#components/shell/failure.tsx';
import { Lead } from '#components/shell/headline.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useRead } from '#components/shell/read.ts';
import { useNow } from '#components/shell/use-now.ts';
import { useBetween, useText, useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { IncidentPageDto } from '#lib/incidents/api/schema.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';
import { ApiError, request } from '#lib/view/client/http.ts';

import { Evidence } from './evidence.tsx';
import { Explanations, NextCheck } from './explanation.tsx';
import { Impact } from './impact.tsx';
import { IncidentAlerts } from './incident-alerts.tsx';
import { Cause, IncidentLink } from './news.tsx';
import { Owner } from './owner.tsx';
import { IncidentHistory } from './incident-history.tsx';

import { UnknownIncident } from '#components/shell/unknown.tsx';
import { wholeSeconds } from '#lib/view/format/time.ts';

import { useIncidentNews } from './use-incidents.ts';

const REFRESH_MS = 2000;
/** The first requests fail before the incident is noticed. */
const BEFORE_MS = 10_000;
/** Of how many nodes requests and log lines are shown. */
const MAX_NODES = 3;

const useConcerned = ({ clusters }: IncidentPageDto): ClusterRowDto[] => {
  const snapshot = useSnapshot();
  return snapshot.clusters.filter(({ id }) => clusters.some((cluster) => cluster.id === id));
};

/** How certain the cause is, its effect on each cluster and what to do, or how a closed incident ended. */
const Meaning = ({ incident }: { incident: IncidentPageDto }) => {
  const t = useTranslations();
  const write = useText();
  const between = useBetween();
  const concerned = useConcerned(incident);
  const { state, explanation, news, next, correction, endedAt, partOf } = incident;
  const mentioned = new Set(news.map(({ code }) => code));
  const sentences = [
    ...(state === 'open'
      ? concerned
          .map(({ verdict }) => verdict)
          .filter(({ level, sentence }) => level !== 'healthy' && !mentioned.has(sentence.code))
          .flatMap(({ sentence, headline, detail }) =>
            headline.text === incident.title.text ? (detail ?? []) : sentence,
          )
          .map(write)
      : []),
    ...(next === null ? [] : [write(next)]),
    ...(endedAt === null
      ? []
      : [
          t(
            incident.isUnmonitored
              ? 'incidents.unmonitored-since'
              : state === 'ending'
                ? 'incidents.recovered'
                : 'incidents.ended',
            { endedAt },
          ),
        ]),
    ...(correction === null ? [] : [write(correction)]),
  ];
  return (
    <p className="lede col-start-2 mt-1" data-testid="lede">
      <Cause incident={incident} />{' '}
      {explanation !== null && (
        <span data-testid="certainty">
          {t(`incidents.${explanation.certainty}`, {
            cause: write(explanation.cause),
            share: Math.min(explanation.hypotheses[0]?.share ?? 0, 0.99),
          })}
        </span>
      )}{' '}
      {sentences.join(between)}
      {partOf !== null && (
        <>
          {' '}
          {t('incidents.part-of', { id: partOf })} <IncidentLink id={partOf} />
        </>
      )}
    </p>
  );
};

const Fact = ({ term, children }: { term: string; children: React.ReactNode }) => (
  <div>
    <dt className="note">{term}</dt>
    <dd className="mt-0.5 flex h-9 items-center gap-2.5 whitespace-nowrap sm:h-7">{children}</dd>
  </div>
);

const Facts = ({ incident, refresh }: { incident: IncidentPageDto; refresh: () => void }) => {
  const t = useTranslations();
  const now = useNow();
  const concerned = useConcerned(incident);
  const { id, state, since, endedAt } = incident;
  const { isPast } = useInstant();
  const mayClose = useRights().mayChange(incident.clusters.map((cluster) => cluster.id));
  const close = (): void =>
    void request('post /api/incidents/{incident}/close', { incident: id }).then(refresh, showFailure);
  const spanMs = wholeSeconds((endedAt === null ? now : Date.parse(endedAt)) - Date.parse(since));
  return (
    <dl className="flex flex-wrap gap-x-9 gap-y-2">
      <Fact term={t('incidents.incident')}>
        <b>{id}</b>
        <span className="-ml-1" data-testid="lasting">
          {t(state === 'open' ? 'incidents.open-for' : 'incidents.lasted-for', { spanMs })}
        </span>
        {state === 'ending' && !isPast && mayClose && <Button onClick={close}>{t('incidents.close')}</Button>}
      </Fact>
      {state === 'open' &&
        concerned.map(
          ({ id: cluster, name, quorum, summary }) =>
            quorum !== null && (
              <Fact key={cluster} term={`${t('ui.survives')}${concerned.length > 1 ? `, ${name}` : ''}`}>
                <Tolerance quorum={quorum} />
                <QuorumPips voters={summary.voters} quorum={quorum} />
              </Fact>
            ),
        )}
      <Fact term={t('incidents.owner')}>
        <Owner incident={incident} refresh={refresh} />
      </Fact>
    </dl>
  );
};

/** Requests that failed on the nodes of the incident, and what their logs say. */
const Signals = ({ incident: { nodes, since, endedAt } }: { incident: IncidentPageDto }) => (
  <div className="mt-6 grid gap-6">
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

/** One incident: what broke and why, its impact and its history. */
export const IncidentPage = ({ id }: { id: string }) => {
  const news = useIncidentNews();
  const read = useRead(address('/api/incidents/{incident}', { incident: id }), REFRESH_MS, news);
  const { data: incident, error, refresh } = read;
  // The page's time may have moved to before the start of the incident.
  if (error instanceof ApiError && error.status === 404) return <UnknownIncident />;
  if (incident === undefined)
    return (
      <Loading error={error}>
        <div className="skeleton h-14 max-w-3xl" />
        <div className="grid gap-10 xl:grid-cols-[minmax(0,1.75fr)_minmax(0,1fr)]">
          <div className="skeleton h-96" />
          <div className="skeleton h-96" />
        </div>
      </Loading>
    );
  const { explanation, severity, state } = incident;
  return (
    <>
      <div className="mb-5 flex flex-wrap items-start gap-x-10 gap-y-3">
        <Lead
          glyph={state === 'open' ? severity : incident.isUnmonitored ? 'unknown' : 'up'}
          headline={incident.title.text}
          className="min-w-[min(100%,620px)] flex-1"
        >
          <Meaning incident={incident} />
        </Lead>
        <Facts incident={incident} refresh={refresh} />
      </div>
      <div className="grid gap-x-10 gap-y-6 border-t border-line-2 xl:grid-cols-[minmax(0,1.75fr)_minmax(0,1fr)]">
        <div className="min-w-0 pt-3">
          {explanation === null ? (
            <IncidentAlerts incident={incident} />
          ) : (
            <>
              <Explanations explanation={explanation} />
              {state === 'open' && <NextCheck explanation={explanation} />}
              <Evidence explanation={explanation} />
            </>
          )}
          <Signals incident={incident} />
        </div>
        <div className="grid min-w-0 content-start gap-6 border-line-2 pt-3 max-xl:border-t xl:border-l xl:pl-8">
          <IncidentHistory incident={incident} refresh={refresh} />
          <Impact incident={incident} />
          {explanation !== null && <IncidentAlerts incident={incident} />}
        </div>
      </div>
    </>
  );
};
