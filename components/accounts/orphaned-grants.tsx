import { useState } from 'react';
import { useSWRConfig } from 'swr';

import { SectionHead } from '#components/marks/section-head.tsx';
import { useJson } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';

import { GrantList } from './grant-list.tsx';

/** Returns a function that reads again the lists of tokens and links. */
export const useRefreshGrants = (): (() => void) => {
  const { mutate } = useSWRConfig();
  return () => {
    void mutate(address('/api/orphaned-grants'));
    void mutate(address('/api/tokens'));
  };
};

/** Tokens and links whose maker has left or has a lower role. Without any, it shows nothing. */
export const OrphanedGrants = () => {
  const t = useTranslations();
  const grants = useJson(address('/api/orphaned-grants')).data?.grants ?? [];
  const refresh = useRefreshGrants();
  const [showsSecret, setShowsSecret] = useState(false);
  if (grants.length === 0 && !showsSecret) return null;
  return (
    <section className="mb-8" aria-label={t('accounts.review')}>
      <SectionHead title={t('accounts.review')} note={t('accounts.review-note')} />
      <GrantList
        grants={grants}
        isReview
        onChange={(hasNewSecret) => {
          if (hasNewSecret) setShowsSecret(true);
          refresh();
        }}
      />
    </section>
  );
};
