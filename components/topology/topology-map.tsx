import { useWidth } from '#components/charts/use-width.ts';
import { useNameOf, useTranslations, WithinCluster } from '#components/translations.tsx';
import { nameLength, shortNames } from '#lib/model/strings/short-names.ts';
import type { ClusterDto, NodeRowDto } from '#lib/status/schema.ts';
import { groupsOf, notableOf, placeKindsOf, placeName } from '#lib/view/topology/groups.ts';
import type { PlaceKind } from '#lib/view/topology/groups.ts';
import { layoutMap, MIN_WIDTH } from '#lib/view/topology/layout.ts';
import type { Layout } from '#lib/view/topology/layout.ts';
import { linksOf } from '#lib/view/topology/links.ts';
import { neighbour } from '#lib/view/topology/neighbour.ts';
import { PLACE_GAP } from '#lib/view/topology/shared-columns.ts';
import type { SharedColumns } from '#lib/view/topology/shared-columns.ts';

import { MapFrame, useCaption } from './map-frame.tsx';
import { MapLegend, MapLines } from './map-lines.tsx';
import { MapMember } from './map-member.tsx';

interface MapProps {
  readonly cluster: ClusterDto;
  readonly nodes: ReadonlyMap<string, NodeRowDto>;
  /** Smaller, and without the legend. */
  readonly compact?: boolean;
  /** Places that are drawn behind it. A partition has its own frames, which cover them. */
  readonly columns?: SharedColumns | undefined;
  /** Stand beside the legend. */
  readonly children?: React.ReactNode;
  /** Of more members, the least notable are only counted. */
  readonly maxMembers?: number;
  readonly edges?: 'abnormal' | 'all';
  /** By default, the largest kind of place that the members have. */
  readonly groupBy?: PlaceKind | undefined;
  readonly selected?: ReadonlySet<string>;
  /** Absent: the map is read-only. */
  readonly onSelect?: (node: string) => void;
  /** Makes the names of places buttons. */
  readonly onPlace?: ((kind: PlaceKind, name: string) => void) | undefined;
}

const CAPTION_CHAR_PX = 6.6;

/** A generous width of a name's characters, in pixels. */
const charWidthOf = (names: readonly string[]): number =>
  names.some((name) => /[A-Z]{3}/.test(name)) ? 9.5 : 8.4;

const moveFocus = (event: React.KeyboardEvent, from: string, { nodes }: Layout): void => {
  if (!event.key.startsWith('Arrow')) return;
  event.preventDefault();
  const next = neighbour(nodes, from, event.key) ?? from;
  const map = event.currentTarget.closest('[role="group"]');
  map?.querySelector<HTMLElement>(`[data-member="${CSS.escape(next)}"]`)?.focus();
};

const Drawing = (props: MapProps & { width: number }) => {
  const { cluster, nodes, width, compact = false, maxMembers = Infinity, edges, selected, onSelect } = props;
  const t = useTranslations();
  const shownAs = useNameOf();
  const captionOf = useCaption(cluster);
  const { sides } = cluster;
  const kinds = placeKindsOf(cluster.members, nodes);
  const groupBy =
    sides.length > 0
      ? undefined
      : (props.columns?.kind ?? kinds.find((kind) => kind === props.groupBy) ?? kinds[0]);
  const shown = notableOf(cluster.members, sides, maxMembers);
  const columns = sides.length > 0 ? undefined : props.columns;
  const groups = groupsOf(shown, nodes, sides, groupBy, columns?.names);
  const captions = groups.map(({ heading }) => (columns === undefined ? captionOf(heading) : null));
  const links = linksOf(cluster, (node) => edges === 'all' || selected?.has(node) === true);

  const nameOf = (node: string): string => shownAs('node', nodes.get(node)?.name ?? node);
  const extraOf = (node: string): string => {
    const flags = (nodes.get(node)?.flags ?? []).filter(
      (flag) => flag === 'restarted' || flag === 'unstable',
    );
    // The sides of a partition have taken the frames of the places.
    const places = kinds.slice(0, sides.length > 0 ? 1 : 0).flatMap((kind) => {
      const name = placeName(nodes, node, kind);
      return name === '' ? [] : t(`place.${kind}`, { name });
    });
    return [...flags.map((flag) => t(`ui.flag.${flag}`)), ...places].join(' · ');
  };
  const names = cluster.members.map(({ node }) => nameOf(node));
  const charWidth = charWidthOf(names);
  const gap = (sides.length > 0 ? 3 : 1) * PLACE_GAP;
  const layout = layoutMap(
    groups.map(({ members }) => members.map(({ node }) => node)),
    {
      width,
      gap,
      nameWidth: charWidth * Math.max(...names.map(nameLength)),
      hasCaptions: captions[0] !== null,
      isLinked: cluster.protocol !== 'none' || links.length > 0,
      slots: columns?.slots,
      isCompact: compact,
    },
  );
  const labelWidth = Math.min(...layout.nodes.map(({ label }) => label.width));
  const short = shortNames(names, Math.floor(labelWidth / charWidth));
  const placeTitles = shortNames(
    captions.flatMap((caption) => (caption?.place === undefined ? [] : caption.title)),
    Math.floor(Math.min(...layout.frames.map(({ caption }) => caption.width)) / CAPTION_CHAR_PX),
  );
  const hidden = cluster.members.length - shown.length;
  const places = new Map(layout.nodes.map((place) => [place.id, place]));
  const drawn = groups.map(({ members }) =>
    members.map((member) => {
      const { node } = member;
      const [place, row] = [places.get(node), nodes.get(node)];
      return (
        place && (
          <MapMember
            key={node}
            {...{ cluster, place, row, onSelect }}
            // The stream knows of a new state first.
            member={{ ...member, state: row?.state ?? member.state }}
            name={short.get(nameOf(node)) ?? node}
            extra={extraOf(node)}
            isSelected={selected?.has(node)}
            onKeyDown={(event) => moveFocus(event, node, layout)}
          />
        )
      );
    }),
  );

  return (
    <>
      <div
        role="group"
        aria-label={
          selected === undefined
            ? `${cluster.title ?? cluster.name}: ${t('ui.map')}`
            : t('ui.map-label', { name: cluster.name })
        }
        data-testid="map"
        data-cuts={cluster.brokenLinks.map(({ from, to }) => `${from}>${to}`).join(' ')}
        className={`relative isolate ${columns === props.columns ? '' : 'bg-(--ground) shadow-[0_0_0_6px_var(--ground)]'}`}
        style={{ width, height: layout.height }}
      >
        <MapLines {...{ layout, links, gap }} sides={sides.length} />
        {columns !== undefined
          ? drawn
          : layout.frames.map((frame, i) => (
              <MapFrame
                key={i}
                frame={frame}
                caption={captions[i] ?? null}
                shortTitle={placeTitles.get(captions[i]?.title ?? '')}
                onPlace={props.onPlace}
              >
                {drawn[i]}
              </MapFrame>
            ))}
      </div>
      {hidden > 0 && <p className="note mt-2">{t('map.more', { count: hidden })}</p>}
      {!compact && <MapLegend>{props.children}</MapLegend>}
    </>
  );
};

/** A cluster as a picture that is as wide as its container: who leads, who follows, and what is broken. */
export const TopologyMap = (props: MapProps) => {
  const [holder, width] = useWidth<HTMLDivElement>();
  return (
    <div ref={holder} className="group/map w-full overflow-x-clip">
      {width > 0 && props.cluster.members.length > 0 && (
        <WithinCluster id={props.cluster.id} members={props.cluster.members.map(({ node }) => node)}>
          <Drawing {...props} width={Math.max(MIN_WIDTH, width)} />
        </WithinCluster>
      )}
    </div>
  );
};
