'use client';

import { useRouter } from 'next/navigation';

import { useWhatIf, WhatIfButton, WhatIfPanel } from '#components/maintenance/what-if.tsx';
import { Marked } from '#components/marks/glyphs.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { ShortName, useShortNames } from '#components/marks/short-name.tsx';
import { Table } from '#components/marks/table.tsx';
import { EventList } from '#components/overview/event-list.tsx';
import { NoCluster } from '#components/overview/no-cluster.tsx';
import { colouringIn } from '#components/fleet/colour-choice.tsx';
import { FleetTable } from '#components/fleet/fleet-table.tsx';
import { LargeMap } from '#components/fleet/large-map.tsx';
import { useFleet, useMembers } from '#components/fleet/use-fleet.ts';
import { ServicesView } from '#components/services/services-view.tsx';
import { useInfrastructure } from '#components/services/use-infrastructure.ts';
import { PageFailure } from '#components/shell/failure.tsx';
import { nodeHref } from '#components/shell/hrefs.ts';
import { useHref } from '#components/shell/link.tsx';
import { hasNodes, useSnapshot } from '#components/shell/live.ts';
import { Pending } from '#components/shell/opening.tsx';
import { useCluster } from '#components/shell/use-cluster.ts';
import { useOptions } from '#components/shell/use-options.ts';
import { useLang, useTranslations, WithinCluster } from '#components/translations.tsx';
import { isFleet } from '#lib/model/clusters/size.ts';
import type { ClusterDto } from '#lib/status/schema.ts';
import { worstFirst } from '#lib/status/summaries/clusters.ts';
import { placeKindsOf } from '#lib/view/topology/groups.ts';
import { sidesOf } from '#lib/view/topology/sides.ts';
import { spanOrUnknown } from '#lib/view/format/time.ts';

import { AllClusters } from './all-clusters.tsx';
import { ClusterHead } from './cluster-head.tsx';
import { Matrix } from './matrix.tsx';
import { MemberTable } from './member-table.tsx';
import { SidePanel } from './side-panel.tsx';
import { TopologyMap } from './topology-map.tsx';
import { ViewBar, ViewTabs, VIEWS } from './view-bar.tsx';

const AbnormalLinks = ({ cluster }: { cluster: ClusterDto }) => {
  const lang = useLang();
  const t = useTranslations();
  const { nodes } = useSnapshot();
  const names = useShortNames(
    cluster.members.map(({ node }) => node),
    32,
    'node',
  );
  const running = cluster.members.filter(({ node }) => nodes.get(node)?.state !== 'down').length;
  if (cluster.protocol === 'none' || running < 2) return null;
  const isReported = cluster.peers.some(({ up }) => up !== null);
  return (
    <section className="my-5">
      <SectionHead title={t('ui.abnormal-links')}>
        {(isReported || cluster.brokenLinks.length > 0) && (
          <span className="note">
            {t('ui.of-count', {
              shown: cluster.brokenLinks.length,
              count: running * (running - 1),
            })}
          </span>
        )}
      </SectionHead>
      {cluster.brokenLinks.length === 0 ? (
        <p className="text-ink-2">{t(isReported ? 'ui.no-abnormal' : 'ui.not-asked')}</p>
      ) : (
        <Table
          label={t('ui.abnormal-links')}
          columns={['ui.state', 'ui.link', 'ui.other-direction', 'ui.seen-by']}
          testId="abnormal-links"
        >
          {cluster.brokenLinks.map((cut) => {
            const back = cluster.peers.find((peer) => peer.from === cut.from && peer.to === cut.to);
            return (
              <tr key={`${cut.from} ${cut.to}`}>
                <td>
                  <Marked glyph="down" ink="text-down-ink" word={t('ui.cut')} />
                </td>
                <td className="wrap">
                  <b>
                    <ShortName kind="node" name={cut.from} among={names} />
                  </b>{' '}
                  →{' '}
                  <b>
                    {cut.to === 'monitor' ? (
                      t('ui.monitor')
                    ) : (
                      <ShortName kind="node" name={cut.to} among={names} />
                    )}
                  </b>
                </td>
                <td>
                  {back?.up === true ? (
                    <span className="text-ok-ink">
                      {back.rttMs === null ? t('ui.heard') : spanOrUnknown(back.rttMs, lang)}
                    </span>
                  ) : (
                    <span className="text-ink-3">
                      {t(back === undefined ? 'ui.not-asked' : 'ui.not-heard')}
                    </span>
                  )}
                </td>
                <td className="text-ink-2">{t(cut.by === 'monitor' ? 'ui.by-monitor' : 'ui.by-member')}</td>
              </tr>
            );
          })}
        </Table>
      )}
    </section>
  );
};

/** One cluster: its verdict, and its data as a map, a matrix or a table. The selection is stored in the URL. */
export const Topology = () => {
  const t = useTranslations();
  const router = useRouter();
  const toHref = useHref();
  const { options: params, setOptions } = useOptions();
  const snapshot = useSnapshot();
  // A link to a node or to a view of members needs one cluster.
  const isOfAll =
    snapshot.clusters.length > 1 &&
    !params.has('cluster') &&
    !params.has('node') &&
    !['matrix', 'table'].includes(params.get('view') ?? '');
  const usual = snapshot.nodes.get(params.get('node') ?? '')?.clusters[0] ?? worstFirst(snapshot.clusters)[0];
  const id = isOfAll ? null : (params.get('cluster') ?? usual?.id ?? null);
  const row = snapshot.clusters.find((cluster) => cluster.id === id);
  const { data: cluster, error } = useCluster(id, row);
  const { data: infrastructure } = useInfrastructure();
  const services = infrastructure?.counts.workloads ?? 0;
  const views = VIEWS.filter((each) =>
    each === 'matrix'
      ? cluster?.protocol !== 'none' // nodes outside a consensus group don't report on each other
      : each !== 'services' || services > 0 || params.get('view') === 'services',
  );
  const hasQuorum = snapshot.clusters.some(({ protocol }) => protocol !== 'none');
  const standard = services > 0 && !hasQuorum && params.get('cluster') === null ? 'services' : 'map';
  const view = views.find((each) => each === params.get('view')) ?? standard;
  const edges = params.get('edges') === 'all' ? 'all' : 'abnormal';
  const selected = params.get('node');
  const members = useMembers(snapshot.nodes, id ?? '');
  const fleet = useFleet(members);
  const whatIf = useWhatIf();
  if (view === 'services')
    return (
      <ServicesView>
        <div className="mt-4 border-b border-line">
          <ViewTabs views={views} view={view} />
        </div>
      </ServicesView>
    );
  if (isOfAll) return <AllClusters services={infrastructure} />;
  if (id === null && snapshot.at !== null)
    return (
      <>
        <h1 className="verdict mb-1">{t('ui.heading.nothing')}</h1>
        <NoCluster />
      </>
    );
  if (cluster === undefined || id === null)
    return error === undefined ? (
      <div className="skeleton h-96" aria-label={t('ui.loading')} />
    ) : (
      <PageFailure error={error} />
    );
  const chosen = selected === null ? undefined : snapshot.nodes.get(selected);
  const isLarge = isFleet(cluster.members.length);
  // Only the honeycomb and the table of a plain group are drawn from the snapshot.
  const isLoading = isLarge && (view === 'map' || cluster.protocol === 'none') && !hasNodes(snapshot);
  // A partition is grouped by its sides.
  const places = isLarge || sidesOf(cluster).length > 0 ? [] : placeKindsOf(cluster.members, snapshot.nodes);
  const groupBy = places.find((each) => each === params.get('by')) ?? places[0];
  const choose = (node: string | null): void => setOptions({ node });
  const { toggle } = whatIf;
  const pick = toggle && ((node: string): void => toggle('node', node));
  return (
    <WithinCluster id={cluster.id} members={cluster.members.map(({ node }) => node)}>
      <div className="gap-6 xl:flex">
        <div className="min-w-0 flex-1">
          <ClusterHead cluster={cluster} />
          {/* The map is grouped by the places of its nodes. */}
          {!hasNodes(snapshot) && <Pending />}
          <ViewBar {...{ cluster, views, view, edges, places, groupBy }}>
            <WhatIfButton whatIf={whatIf} node={chosen?.id} />
          </ViewBar>
          <div className="mt-5 mb-6 gap-6 xl:flex">
            <div className="min-w-0 flex-1">
              {isLoading && <div className="skeleton h-72" aria-label={t('ui.loading')} />}
              {view === 'map' && isLarge && !isLoading && (
                <LargeMap
                  name={cluster.name}
                  members={members}
                  colouring={colouringIn(params)}
                  onColour={(colour) => setOptions({ colour })}
                  selected={selected}
                  picked={whatIf.nodes}
                  onPick={pick}
                  onSelect={choose}
                  onOpen={(node) => router.push(toHref(nodeHref(node)))}
                />
              )}
              {view === 'map' && !isLarge && (
                <TopologyMap
                  {...{ cluster, edges, groupBy }}
                  nodes={snapshot.nodes}
                  selected={new Set(pick === undefined && selected !== null ? [selected] : whatIf.nodes)}
                  onSelect={pick ?? choose}
                  onPlace={toggle}
                />
              )}
              {view === 'matrix' && <Matrix cluster={cluster} />}
              {view === 'table' &&
                !isLoading &&
                (isLarge && cluster.protocol === 'none' ? (
                  <FleetTable fleet={fleet} members={members} />
                ) : (
                  <MemberTable cluster={cluster} nodes={snapshot.nodes} />
                ))}
            </div>
            <WhatIfPanel {...{ whatIf, cluster }} />
          </div>
          <AbnormalLinks cluster={cluster} />
          <SectionHead title={t('ui.what-changed')} note={t('ui.newest-first')} />
          <EventList cluster={id} limit={12} />
        </div>
        {chosen !== undefined && pick === undefined && (
          <SidePanel cluster={cluster} node={chosen} onClose={() => choose(null)} />
        )}
      </div>
    </WithinCluster>
  );
};
