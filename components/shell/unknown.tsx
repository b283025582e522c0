'use client';

import { useParams } from 'next/navigation';

import { Name } from '#components/marks/short-name.tsx';
import { useTranslations } from '#components/translations.tsx';

import { clusterHref } from './hrefs.ts';
import { Link } from './link.tsx';
import { useSnapshot } from './live.ts';

/** Shown if the URL names something that doesn't exist, or didn't exist at the page's time. */
const Unknown = ({ title, children }: { title: string; children: React.ReactNode }) => (
  <div role="alert">
    <h1 className="verdict mb-4">{title}</h1>
    {children}
  </div>
);

const ButtonLink = ({ href, children }: { href: string; children: React.ReactNode }) => (
  <Link href={href} className="btn">
    {children}
  </Link>
);

/** The name that the URL gives. */
const useName = (parameter: string): string =>
  decodeURIComponent(useParams<Record<string, string>>()[parameter] ?? '');

/** Lists the clusters that are monitored. */
export const UnknownCluster = () => {
  const t = useTranslations();
  const { clusters } = useSnapshot();
  return (
    <Unknown title={t('consensus.unknown-cluster', { name: useName('cluster') })}>
      {clusters.length === 0 ? (
        <ButtonLink href="/">{t('ui.to-overview')}</ButtonLink>
      ) : (
        <>
          <p className="lede mb-3">{t('consensus.known')}</p>
          <ul className="flex flex-wrap gap-2">
            {clusters.map(({ id }) => (
              <li key={id}>
                <ButtonLink href={clusterHref(id)}>
                  <Name kind="cluster" id={id} />
                </ButtonLink>
              </li>
            ))}
          </ul>
        </>
      )}
    </Unknown>
  );
};

export const UnknownCheck = () => {
  const t = useTranslations();
  return (
    <Unknown title={t('checks.unknown', { id: useName('check') })}>
      <ButtonLink href="/">{t('ui.to-overview')}</ButtonLink>
    </Unknown>
  );
};

export const UnknownNode = () => {
  const t = useTranslations();
  return (
    <Unknown title={t('ui.unknown-node', { name: useName('node') })}>
      <ButtonLink href="/nodes">{t('ui.nodes')}</ButtonLink>
    </Unknown>
  );
};

export const UnknownIncident = () => {
  const t = useTranslations();
  return (
    <Unknown title={t('incidents.unknown', { id: useName('incident') })}>
      <ButtonLink href="/incidents">{t('incidents.title')}</ButtonLink>
    </Unknown>
  );
};

export const UnknownRule = () => {
  const t = useTranslations();
  return (
    <Unknown title={t('ui.rules.not-then')}>
      <ButtonLink href="/rules">{t('ui.rules')}</ButtonLink>
    </Unknown>
  );
};
