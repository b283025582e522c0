'use client';

import { useRights } from '#components/accounts/rights.tsx';
import { SubjectLead } from '#components/summary/subject-lead.tsx';
import { BriefIncidents } from '#components/incidents/brief-incidents.tsx';
import { useIncidents } from '#components/incidents/use-incidents.ts';
import { SectionHead } from '#components/marks/section-head.tsx';
import { CreateAlert } from '#components/actions/create-alert.tsx';
import { PageFailure } from '#components/shell/failure.tsx';
import { Headline } from '#components/shell/headline.tsx';
import { SERVICES_HREF } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { CallDto } from '#lib/infrastructure/api/schema.ts';
import { FAILING_SHARE } from '#lib/model/service.ts';
import { ownStatusOf } from '#lib/model/status.ts';
import { isOfService } from '#lib/status/summaries/incidents.ts';

import { CallsSection } from './calls-section.tsx';
import { ServiceIncidentLead } from './incident-lead.tsx';
import { MapSection } from './map-section.tsx';
import { PodTable } from './pod-table.tsx';
import { KIND_NAMES, Replicas } from './replicas.tsx';
import { FailingSince, seriesOf, ServiceCharts } from './service-charts.tsx';
import { useTroubleText } from './service-text.ts';
import { useInfrastructure } from './use-infrastructure.ts';

/** One service: its rate, errors and latency, its pods, who calls it and what it calls. */
export const ServicePage = ({ id }: { id: string }) => {
  const t = useTranslations();
  const { data, error } = useInfrastructure({ workload: id });
  const { isEditor } = useRights();
  const troubleText = useTroubleText();
  const incidents = (useIncidents() ?? []).filter(isOfService);
  if (data === undefined)
    return error === undefined ? <div className="skeleton h-96" /> : <PageFailure error={error} />;
  const workload = data.workloads.find((each) => each.id === id);
  if (workload === undefined)
    return (
      <>
        <Headline>{t('services.gone', { name: id })}</Headline>
        <Link href={SERVICES_HREF} className="btn mt-3">
          {t('services.all')}
        </Link>
      </>
    );
  const status = ownStatusOf(workload);
  const isOwnFailure = ({ to, isFailing }: CallDto): boolean => isFailing && to.id === id;
  const calls = data.calls.toSorted((a, b) => Number(isOwnFailure(b)) - Number(isOwnFailure(a)));
  const trouble = troubleText({ calls, workloads: [workload] }, 2);
  const { name, kind } = workload;
  const incoming = data.calls.filter(({ to }) => to.id === id);
  const own = incidents.filter(({ service }) => service === id);
  const rule = `${seriesOf('errors', id)} > ${FAILING_SHARE}`;
  const facts = (
    <>
      {kind === null ? t('services.service') : KIND_NAMES[kind]} {id}
      {kind !== null && ' · '}
      <Replicas workload={workload} />
    </>
  );
  return (
    <>
      {own.length > 0 ? (
        <ServiceIncidentLead incidents={own} about={{ service: id }}>
          {facts} ·
        </ServiceIncidentLead>
      ) : (
        <SubjectLead
          about={{ service: id }}
          mark={status}
          headline={
            trouble.headline ??
            t(
              `services.one-${status === 'unknown' ? status : status === 'recovering' ? 'failed-lately' : 'well'}`,
              { name },
            )
          }
          lede={
            <div className="lede col-start-2 mt-1">
              <p>{trouble.detail}</p>
              <p className="flex flex-wrap gap-x-4">
                {calls.some(isOwnFailure) && <FailingSince id={id} />}
                <span>{facts}</span>
              </p>
              <BriefIncidents
                incidents={incidents.filter(({ summary }) => summary.subjects.some((each) => each.id === id))}
              />
            </div>
          }
        />
      )}
      <div className="mt-3 flex flex-wrap gap-2 sm:pl-8">
        {isEditor && incoming.length > 0 && (
          <CreateAlert
            chart={{ query: rule, unit: 'percentunit', title: t('services.chart-errors') }}
            className="btn"
          />
        )}
        <Link href={SERVICES_HREF} className="btn">
          {t('services.all')}
        </Link>
      </div>
      {incoming.length > 0 && <ServiceCharts id={id} isTcp={incoming.every(({ isTcp }) => isTcp)} />}
      {data.calls.length > 0 && (
        <section className="mt-6">
          <MapSection workloads={data.workloads} calls={data.calls} />
          <CallsSection calls={data.calls} selected={{ workload: id }} className="mt-6" />
        </section>
      )}
      {data.pods.length > 0 && (
        <section className="mt-6">
          <SectionHead title={t('services.pods')} note={t('services.latest')} />
          <PodTable pods={data.pods} />
        </section>
      )}
    </>
  );
};
