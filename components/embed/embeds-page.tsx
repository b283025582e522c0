'use client';

import dynamic from 'next/dynamic';

import { useTranslations } from '#components/translations.tsx';

import { SnippetList } from './snippet-list.tsx';

// A snippet has the address at which the browser opened Quorate.
const SnippetForm = dynamic(async () => (await import('./snippet-form.tsx')).SnippetForm, {
  ssr: false,
  loading: () => <div className="skeleton h-92" />,
});

/** Embeds any panel, and lists what has been embedded. */
export const Embeds = () => {
  const t = useTranslations();
  return (
    <>
      <h1 className="verdict">{t('embed.title')}</h1>
      <p className="lede mt-1 mb-4">{t('embed.note')}</p>
      <SnippetForm subject={{ panel: 'overview' }} />
      <SnippetList />
    </>
  );
};
