'use client';

import { ChartColumn, Link2, Zap } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { useEffect } from 'react';

import { useRights } from '#components/accounts/rights.tsx';
import { FoundClusters } from '#components/kubernetes/found-clusters.tsx';
import { Button } from '#components/marks/button.tsx';
import { Marked } from '#components/marks/glyphs.tsx';
import { CopyButton } from '#components/shell/copy-button.tsx';
import { WatchAddress } from '#components/settings/add-address.tsx';
import { Failure, useSubmit } from '#components/shell/failure.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useTranslations } from '#components/translations.tsx';
import { request } from '#lib/view/client/http.ts';
import { bytesText } from '#lib/view/format/number.ts';
import { STARTER_CONFIG } from '#lib/view/format/starter-config.ts';

const Door = ({
  icon: Icon,
  title,
  text,
  children,
}: {
  icon: typeof Zap;
  title: string;
  text: string;
  children: React.ReactNode;
}) => (
  <section className="grid content-start gap-3 py-6 md:px-7 md:first:pl-0 md:last:pr-0">
    <Icon size={20} strokeWidth={1.5} aria-hidden="true" />
    <h2 className="text-18 font-head">{title}</h2>
    <p className="text-ink-2">{text}</p>
    {children}
  </section>
);

const SampleDoor = () => {
  const t = useTranslations();
  const router = useRouter();
  const { error, isBusy, submit } = useSubmit(async () => {
    await request('post /api/demo', { body: {} });
    router.refresh();
  });
  return (
    <Door icon={Zap} title={t('ui.start.sample')} text={t('ui.start.sample-text')}>
      <Button className="justify-self-start" disabled={isBusy} onClick={submit}>
        {t(isBusy ? 'ui.start.starting' : 'ui.start.sample-do')}
      </Button>
      <Failure message={error} />
    </Door>
  );
};

/** A configuration file to start with. */
const StarterFile = () => {
  const t = useTranslations();
  return (
    <details className="border-t border-line pt-3">
      <summary className="cursor-pointer">{t('ui.start.config')}</summary>
      <p className="my-2 text-ink-2">{t('ui.start.config-text')}</p>
      <textarea
        className="well mb-3 h-[18rem] w-full resize-none"
        readOnly
        aria-label="quorate.yml"
        value={STARTER_CONFIG}
      />
      <CopyButton text={STARTER_CONFIG} className="justify-self-start" />
    </details>
  );
};

/** Uses a running Prometheus, or its configuration file. */
const PrometheusDoor = () => {
  const t = useTranslations();
  const router = useRouter();
  return (
    <Door icon={ChartColumn} title={t('ui.start.prometheus')} text={t('ui.start.prometheus-text')}>
      <WatchAddress only="prometheus" onAdded={() => router.refresh()} />
      <p className="text-12 text-ink-2">
        {t('ui.start.prometheus-file')} <code className="font-mono">--config prometheus.yml</code>
      </p>
      <StarterFile />
    </Door>
  );
};

/** The status of the monitor before any target is added. */
const Readiness = () => {
  const t = useTranslations();
  const { status } = useSnapshot();
  if (status === null) return null;
  return (
    <p className="flex flex-wrap gap-x-7 gap-y-2 pt-4">
      <Marked
        glyph={status.ready ? 'up' : 'unknown'}
        ink="text-ok-ink"
        word={t(status.ready ? 'ui.start.ready' : 'ui.start.waits')}
      />
      <Marked
        glyph={status.disk.error === null ? 'up' : 'down'}
        ink="text-ok-ink"
        word={t('ui.start.disk', { free: bytesText(status.disk.freeBytes) })}
      />
      {status.config.file === null && <span className="note ml-auto">{t('ui.start.no-file')}</span>}
    </p>
  );
};

/**
 * Shown while nothing is configured: three ways to start, with the focus on the first.
 * @param systems the names of all systems that are detected
 */
export const FirstStart = ({ systems }: { systems: readonly string[] }) => {
  const t = useTranslations();
  const router = useRouter();
  const { isEditor } = useRights();
  const { status } = useSnapshot();
  const hasFound = status?.kubernetes != null && status.configured;
  useEffect(() => {
    if (hasFound) router.refresh();
  }, [hasFound, router]);
  if (!isEditor) return <h1 className="verdict">{t('accounts.nothing-to-read')}</h1>;
  return (
    <div className="mx-auto max-w-[1160px] pt-16">
      <h1 className="verdict">{t('ui.start.verdict')}</h1>
      <p className="lede mt-1">{t('ui.start.lede')}</p>
      <div className="mt-8 empty:hidden">
        <FoundClusters />
      </div>
      <div className="mt-8 grid border-y border-line-2 max-md:divide-y md:grid-cols-3 md:divide-x divide-line-2">
        <Door icon={Link2} title={t('ui.watch.title')} text={t('ui.watch.text')}>
          <WatchAddress focus onAdded={() => router.refresh()} />
          <details className="border-t border-line pt-3">
            <summary className="cursor-pointer">{t('ui.start.systems', { count: systems.length })}</summary>
            <ul className="mt-2 columns-2 text-ink-2">
              {systems
                .toSorted((a, b) => a.localeCompare(b, 'en'))
                .map((name) => (
                  <li key={name}>{name}</li>
                ))}
            </ul>
          </details>
        </Door>
        <PrometheusDoor />
        <SampleDoor />
      </div>
      <Readiness />
    </div>
  );
};
