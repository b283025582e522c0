'use client';

import { useState } from 'react';

import { CheckTable } from '#components/overview/check-table.tsx';
import { ClusterTable } from '#components/overview/cluster-table.tsx';
import { NoCluster } from '#components/overview/no-cluster.tsx';
import { AddButton } from '#components/settings/add-button.tsx';
import { Headline } from '#components/shell/headline.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useTranslations } from '#components/translations.tsx';
import { matchesAll } from '#lib/model/strings/word-filter.ts';
import { isCheck, worstFirst } from '#lib/status/summaries/clusters.ts';

/** Every cluster and check, worst first. */
export const ClusterList = () => {
  const t = useTranslations();
  const { isPast } = useInstant();
  const { clusters, naming, at } = useSnapshot();
  const [search, setSearch] = useState('');
  const found = worstFirst(clusters).filter(({ name, title = '', system }) =>
    matchesAll(search, [name, title, system]),
  );
  const { checks = [], others = [] } = Object.groupBy(found, (cluster) =>
    isCheck(cluster) ? 'checks' : 'others',
  );
  const paused = Object.entries(naming.checks).flatMap(([id, { node }]) =>
    node === null && !isPast && matchesAll(search, [id]) ? id : [],
  );
  if (at === null) return <div className="skeleton h-56" />;
  return (
    <>
      <div className="mb-4 flex flex-wrap items-center gap-3">
        <Headline className="mr-auto">
          {t(clusters.length === 0 ? 'ui.heading.nothing' : 'ui.clusters')}
        </Headline>
        <input
          type="search"
          className="field w-56"
          aria-label={t('grid.search')}
          placeholder={t('grid.search')}
          value={search}
          onChange={({ target }) => setSearch(target.value)}
        />
        <AddButton />
      </div>
      {clusters.length + paused.length === 0 && <NoCluster />}
      {others.length > 0 && <ClusterTable clusters={others} inHeadline={undefined} />}
      {checks.length + paused.length > 0 && <CheckTable {...{ checks, paused }} />}
    </>
  );
};
