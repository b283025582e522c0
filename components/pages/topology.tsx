'use client';

import { ClusterPage } from '#components/cluster/cluster-page.tsx';
import { EmbedButton } from '#components/actions/snippet-dialog.tsx';
import { PageTabs } from '#components/shell/page-tabs.tsx';
import { NoCluster } from '#components/overview/no-cluster.tsx';
import { ServicesView } from '#components/services/services-view.tsx';
import { useInfrastructure } from '#components/services/use-infrastructure.ts';
import { useSnapshot } from '#components/shell/live.ts';
import { Pending } from '#components/shell/opening.tsx';
import { useOptions } from '#components/shell/use-options.ts';
import { useTranslations } from '#components/translations.tsx';
import { worstFirst } from '#lib/status/summaries/clusters.ts';

import { AllClusters } from '#components/topology/all-clusters.tsx';
import { TopologyHead } from '#components/topology/topology-head.tsx';

const VIEWS = { map: 'ui.map', grid: 'map.grid', services: 'services.title' } as const;

/** All clusters as a map or a grid, or the calls between services. A URL about one cluster shows that cluster's page. */
export const Topology = () => {
  const t = useTranslations();
  const { options } = useOptions();
  const { clusters, nodes, at } = useSnapshot();
  const { data: services, error } = useInfrastructure();
  const asked = options.get('view');
  const isOfOne = options.has('node') || options.has('tab') || asked === 'matrix' || asked === 'table';
  const usual = isOfOne
    ? (nodes.get(options.get('node') ?? '')?.clusters[0] ?? worstFirst(clusters)[0])
    : undefined;
  const id = options.get('cluster') ?? usual?.id;
  if (id !== undefined && asked !== 'services')
    return <ClusterPage id={id} firstTab={asked === 'matrix' ? 'network' : 'status'} />;

  const hasServices = (services?.counts.workloads ?? 0) > 0 || asked === 'services';
  const views = ['map', 'grid', ...(hasServices ? (['services'] as const) : [])] as const;
  const standard = hasServices && clusters.every(({ protocol }) => protocol === 'none') ? 'services' : 'map';
  const view = views.find((each) => each === asked) ?? standard;
  const tabs = (
    <PageTabs
      label={t('ui.topology')}
      option="view"
      tabs={views}
      current={view}
      textOf={(each) => t(VIEWS[each])}
    >
      {view !== 'services' && <EmbedButton panel="fleet" />}
    </PageTabs>
  );
  if (view === 'services') return <ServicesView>{tabs}</ServicesView>;
  if (clusters.length === 0 && at !== null)
    return (
      <>
        <h1 className="verdict mb-1">{t('ui.heading.nothing')}</h1>
        <NoCluster />
      </>
    );
  return (
    <>
      <TopologyHead services={services} />
      {(services ?? error) === undefined && <Pending />}
      {tabs}
      <AllClusters isGrid={view === 'grid'} />
    </>
  );
};
