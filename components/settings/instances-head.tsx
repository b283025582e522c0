'use client';

import { useTranslations } from '#components/translations.tsx';

export const InstancesHead = () => {
  const t = useTranslations();
  return (
    <>
      <h1 className="verdict">{t('instances.headline')}</h1>
      <p className="lede mt-1 mb-5">{t('instances.lede')}</p>
    </>
  );
};
