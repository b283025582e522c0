import { useRef } from 'react';

import { SubjectLead } from '#components/summary/subject-lead.tsx';
import { EmbedButton } from '#components/actions/snippet-dialog.tsx';
import { useOpenIncidents } from '#components/incidents/use-incidents.ts';
import { SectionHead } from '#components/marks/section-head.tsx';
import { Failure } from '#components/shell/failure.tsx';
import { SearchBox } from '#components/shell/search-box.tsx';
import { useDebounced } from '#components/shell/use-debounced.ts';
import { useOptions } from '#components/shell/use-options.ts';
import { Sentences } from '#components/summary/sentences.tsx';
import { useTranslate, useTranslations } from '#components/translations.tsx';
import { isOfService } from '#lib/status/summaries/incidents.ts';
import { servicesHeadline } from '#lib/status/summaries/services.ts';

import { CallsSection } from './calls-section.tsx';
import { HostTable } from './host-table.tsx';
import { ServiceIncidentLead } from './incident-lead.tsx';
import { MapSection } from './map-section.tsx';
import { ServiceTable } from './service-table.tsx';
import { useInfrastructure } from './use-infrastructure.ts';

const TYPING_MS = 300;

/** All services: who calls whom, their replicas and their machines. @param children the tabs of the page */
export const ServicesView = ({ children }: { children: React.ReactNode }) => {
  const t = useTranslations();
  const { options, setOptions } = useOptions();
  const field = useRef<HTMLInputElement>(null);
  const q = useDebounced(options.get('q') ?? '', TYPING_MS);
  const { data: all } = useInfrastructure();
  const selected = { q: q === '' ? null : q };
  const { data: found, error } = useInfrastructure(selected);
  const translate = useTranslate();
  const incidents = useOpenIncidents().filter(isOfService);
  if (all === undefined || found === undefined)
    return error === undefined ? <div className="skeleton h-96" /> : <Failure message={error.message} />;
  const { counts } = all;
  const { mark, title, cause } = servicesHeadline(all, incidents, translate);
  const totals = `${t('services.counts', counts)} ${counts.unknown > 0 ? t('services.unread', counts) : ''}`;
  return (
    <>
      {incidents.length > 0 ? (
        <ServiceIncidentLead incidents={incidents} about={{ service: '*' }}>
          {totals}
        </ServiceIncidentLead>
      ) : (
        <SubjectLead
          about={{ service: '*' }}
          mark={mark}
          headline={translate(title)}
          lede={
            <p className="lede col-start-2 mt-1">
              <Sentences texts={cause} /> {totals}
            </p>
          }
        />
      )}
      {children}
      <div className="my-4 flex flex-wrap items-center gap-3">
        <SearchBox
          box={field}
          value={q}
          onChange={(text) => setOptions({ q: text })}
          label={t('services.search')}
          hint={t('services.search')}
        />
        <span className="note">
          {t('services.some-calls', { shown: found.calls.length, count: counts.calls })}
        </span>
        <EmbedButton panel="services" />
      </div>
      {found.calls.length > 0 && (
        <>
          <MapSection workloads={found.workloads} calls={found.calls} />
          <CallsSection calls={found.calls} selected={selected} className="mt-6" />
        </>
      )}
      <div className="mt-6 grid gap-8 xl:grid-cols-2">
        {found.workloads.some(({ kind }) => kind !== null) && (
          <section className="min-w-0">
            <SectionHead title={t('services.workloads')} note={`Kubernetes · ${t('services.latest')}`} />
            <ServiceTable workloads={found.workloads} />
          </section>
        )}
        {found.hosts.length > 0 && (
          <section className="min-w-0">
            <SectionHead title={t('hosts.title')} note={t('services.latest')} />
            <HostTable hosts={found.hosts} />
          </section>
        )}
      </div>
    </>
  );
};
