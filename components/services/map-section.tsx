import dynamic from 'next/dynamic';

import { useTranslations } from '#components/translations.tsx';
import type { InfrastructureDto } from '#lib/infrastructure/api/schema.ts';

const CallMap = dynamic(async () => (await import('./call-map.tsx')).CallMap, {
  loading: () => <div className="skeleton h-24" />,
});

/** The map on a page, which loads its layout library only when it is shown. Phones have the table instead. */
export const MapSection = ({ workloads, calls }: Pick<InfrastructureDto, 'workloads' | 'calls'>) => {
  const t = useTranslations();
  return (
    <div className="wide">
      <CallMap workloads={workloads} calls={calls} />
      <p className="note">{t('services.map-scope')}</p>
    </div>
  );
};
