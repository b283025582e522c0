'use client';

import { useEffect } from 'react';

import { useTranslations } from '#components/translations.tsx';
import { withBasePath } from '#lib/model/base-path.ts';
import { RUNBOOKS } from '#lib/model/alerts/runbooks.ts';

/** What to do about each built-in alert. Notifications link to its section. */
export const Runbooks = () => {
  const t = useTranslations();
  useEffect(() => {
    const wanted = RUNBOOKS.find((name) => name === new URLSearchParams(location.search).get('alert'));
    if (wanted !== undefined && location.hash === '') location.replace(`#${wanted}`);
  }, []);
  return (
    <>
      <h1 className="verdict mb-4">{t('runbooks.title')}</h1>
      {RUNBOOKS.map((name) => (
        <section
          key={name}
          id={name}
          className="max-w-3xl scroll-mt-20 border-l-2 border-transparent px-3 py-3 target:border-ink"
        >
          <h2 className="font-semibold">{name}</h2>
          <p className="text-ink-2">
            {t(`runbook.${name}`)}{' '}
            <a className="underline" href={withBasePath(`/rules/ready-${name}`)}>
              {t('runbooks.rule')}
            </a>
          </p>
        </section>
      ))}
    </>
  );
};
