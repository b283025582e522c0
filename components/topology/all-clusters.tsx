import { useState } from 'react';

import { EmbedButton } from '#components/embed/snippet-dialog.tsx';
import { FleetGrid } from '#components/fleet-grid/fleet-grid.tsx';
import { Verdict } from '#components/overview/verdict.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { Pending } from '#components/shell/opening.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { InfrastructureDto } from '#lib/infrastructure/api/schema.ts';
import { matchesAll } from '#lib/model/strings/word-filter.ts';

import { ViewTabs } from './view-bar.tsx';

const ROWS = 30;

/** The topology of all clusters. */
export const AllClusters = ({ services }: { services: InfrastructureDto | undefined }) => {
  const t = useTranslations();
  const { clusters } = useSnapshot();
  const [search, setSearch] = useState('');
  const found = clusters.filter(({ name, title = '' }) => matchesAll(search, [name, title]));
  return (
    <>
      <Verdict clusters={clusters} services={services} />
      <div className="my-3 border-b border-line">
        {services === undefined ? (
          <Pending />
        ) : (
          services.counts.workloads > 0 && <ViewTabs views={['map', 'services']} view="map" />
        )}
      </div>
      <FleetGrid clusters={found} rows={ROWS}>
        <input
          type="search"
          className="field mr-auto w-44"
          aria-label={t('grid.search')}
          placeholder={t('grid.search')}
          value={search}
          onChange={({ target }) => setSearch(target.value)}
        />
        <span className="note wide">{t('grid.hint')}</span>
        <EmbedButton panel="fleet" />
      </FleetGrid>
    </>
  );
};
