import { EmbedButton } from '#components/embed/snippet-dialog.tsx';
import { Segments } from '#components/marks/segments.tsx';
import { Link } from '#components/shell/link.tsx';
import { useOptions } from '#components/shell/use-options.ts';
import { useTranslations } from '#components/translations.tsx';
import { isFleet } from '#lib/model/clusters/size.ts';
import type { ClusterDto } from '#lib/status/schema.ts';
import type { PlaceKind } from '#lib/view/topology/groups.ts';

export const VIEWS = ['map', 'matrix', 'table', 'services'] as const;
export type View = (typeof VIEWS)[number];

const VIEW_TEXT = {
  map: 'ui.map',
  matrix: 'ui.matrix',
  table: 'ui.table',
  services: 'services.title',
} as const;

export const ViewTabs = ({ views, view }: { views: readonly View[]; view: View }) => {
  const t = useTranslations();
  const { withOptions } = useOptions();
  return (
    <nav className="tabs border-0" aria-label={t('ui.topology')}>
      {views.map((each) => (
        <Link
          key={each}
          href={withOptions({ view: each })}
          aria-current={view === each ? 'page' : undefined}
          scroll={false}
        >
          {t(VIEW_TEXT[each])}
        </Link>
      ))}
    </nav>
  );
};

/** The tabs for the views of a cluster, and what the map shows. */
export const ViewBar = ({
  cluster,
  views,
  view,
  edges,
  places,
  groupBy,
  children,
}: {
  cluster: ClusterDto;
  views: readonly View[];
  view: View;
  edges: 'abnormal' | 'all';
  places: readonly PlaceKind[];
  groupBy: PlaceKind | undefined;
  children: React.ReactNode;
}) => {
  const t = useTranslations();
  const { setOptions } = useOptions();
  return (
    <div className="mt-4 flex flex-wrap items-end justify-between gap-3 border-b border-line">
      <ViewTabs views={views} view={view} />
      <div className="ml-auto flex flex-wrap items-center gap-3 pb-2">
        {children}
        <EmbedButton panel="topology" cluster={cluster.id} />
        {view === 'map' && !isFleet(cluster.members.length) && cluster.peers.length > 0 && (
          <Segments
            label={t('ui.edges')}
            values={['abnormal', 'all']}
            chosen={edges}
            choose={(chosen) => setOptions({ edges: chosen })}
            textOf={(each) => t(`ui.edges.${each}`)}
          />
        )}
        {view === 'map' && groupBy !== undefined && places.length > 1 && (
          <Segments
            label={t('ui.place')}
            values={places}
            chosen={groupBy}
            choose={(by) => setOptions({ by })}
            textOf={(each) => t(each === 'rack' ? 'fleet.rack' : `ui.${each}`)}
          />
        )}
      </div>
    </div>
  );
};
