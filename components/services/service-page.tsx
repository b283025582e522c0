'use client';

import { Marked } from '#components/marks/glyphs.tsx';
import { LEVEL_GLYPH } from '#components/marks/glyphs.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { Table } from '#components/marks/table.tsx';
import { PageFailure } from '#components/shell/failure.tsx';
import { Headline, Lead } from '#components/shell/headline.tsx';
import { SERVICES_HREF } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { InfrastructureDto } from '#lib/infrastructure/api/schema.ts';
import { serviceLevel } from '#lib/view/topology/service-state.ts';

import { CallMap } from './call-map.tsx';
import { CallsSection } from './calls-section.tsx';
import { KIND_NAMES, Replicas } from './replicas.tsx';
import { useTroubleText } from './service-text.ts';
import { useInfrastructure } from './use-infrastructure.ts';

const PodState = ({ isReady }: { isReady: boolean | null }) => {
  const t = useTranslations();
  return isReady === null ? (
    <Marked glyph="unknown" ink="text-unknown-ink" word={t('ui.state.unknown')} />
  ) : isReady ? (
    <Marked glyph="up" ink="text-ok-ink" word={t('services.ready')} />
  ) : (
    <Marked glyph="down" ink="text-down-ink" word={t('services.not-ready')} />
  );
};

/** Pods with the Kubernetes node that each runs on. */
export const PodTable = ({ pods }: { pods: InfrastructureDto['pods'] }) => {
  const t = useTranslations();
  return (
    <Table label={t('services.pods')} testId="pods" columns={['ui.state', 'services.pod', 'ui.node']}>
      {pods.map(({ name, namespace, node, isReady }) => (
        <tr key={`${namespace} ${name}`}>
          <td>
            <PodState isReady={isReady} />
          </td>
          <td className="wrap">{name}</td>
          <td className="wrap text-ink-2">{node || '–'}</td>
        </tr>
      ))}
    </Table>
  );
};

/** One service: its replicas, where they run, who calls it and what it calls. */
export const ServicePage = ({ id }: { id: string }) => {
  const t = useTranslations();
  const { data, error } = useInfrastructure({ workload: id });
  const troubleText = useTroubleText();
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
  const level = serviceLevel(workload, data.calls);
  const trouble = troubleText({ calls: data.calls, workloads: [workload] }, 2);
  const { name, namespace, kind } = workload;
  return (
    <>
      <Lead
        glyph={LEVEL_GLYPH[trouble.headline !== null && level === 'healthy' ? 'degraded' : level]}
        headline={
          trouble.headline ?? t(level === 'unknown' ? 'services.one-unknown' : 'services.one-well', { name })
        }
      >
        <p className="lede col-start-2 mt-1 flex flex-wrap gap-x-4">
          {trouble.detail !== '' && <span className="w-full">{trouble.detail}</span>}
          <span>{[kind === null ? null : KIND_NAMES[kind], namespace].filter(Boolean).join(', ')}</span>
          <span>
            <Replicas workload={workload} />
          </span>
          <Link href={SERVICES_HREF} className="quiet">
            {t('services.all')}
          </Link>
        </p>
      </Lead>
      {data.calls.length > 0 && (
        <section className="mt-6">
          <CallMap workloads={data.workloads} calls={data.calls} />
          <p className="note">{t('services.map-scope')}</p>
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
