import { useWidth } from '#components/charts/use-width.ts';
import { useNameOf, useTranslations, WithinCluster } from '#components/translations.tsx';
import { shownState } from '#lib/model/clusters/shown.ts';
import type { ClusterDto, NodeRowDto } from '#lib/status/schema.ts';
import { nameLength, shortNames } from '#lib/model/strings/short-names.ts';
import { groupsOf, notableOf, placeKindsOf } from '#lib/view/topology/groups.ts';
import type { PlaceKind } from '#lib/view/topology/groups.ts';
import { layoutMap, MIN_WIDTH } from '#lib/view/topology/layout.ts';
import type { Layout } from '#lib/view/topology/layout.ts';
import { linksOf } from '#lib/view/topology/links.ts';
import { neighbour } from '#lib/view/topology/neighbour.ts';
import { sidesOf } from '#lib/view/topology/sides.ts';

import { MapFrame, useCaption } from './map-frame.tsx';
import { MapLegend, MapLines } from './map-lines.tsx';
import { MapMember } from './map-member.tsx';

interface MapProps {
  readonly cluster: ClusterDto;
  readonly nodes: ReadonlyMap<string, NodeRowDto>;
  /** Smaller, and without the legend and the members' locations. */
  readonly compact?: boolean;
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
  const sides = sidesOf(cluster);
  const kinds = placeKindsOf(cluster.members, nodes);
  const groupBy = sides.length > 0 ? undefined : (props.groupBy ?? kinds[0]);
  const shown = notableOf(cluster.members, sides, maxMembers);
  const groups = groupsOf(shown, nodes, sides, groupBy);
  const captions = groups.map(({ heading, members: own }) => {
    const caption = captionOf(heading);
    // What its failure would do is no question anymore.
    const hasFailed = caption?.place !== undefined && own.every((member) => shownState(member) === 'down');
    return hasFailed ? { title: caption.title, place: caption.place } : caption;
  });
  const hasNotes = !compact && captions.some((caption) => caption?.note !== undefined);
  const links = linksOf(cluster, sides, (node) => edges === 'all' || selected?.has(node) === true);

  const nameOf = (node: string): string => shownAs('node', nodes.get(node)?.name ?? node);
  const extraOf = (node: string): string => {
    const row = nodes.get(node);
    if (compact || row === undefined) return '';
    const places = kinds.flatMap((kind) => {
      const name = row.labels[kind];
      if (kind === groupBy || name === undefined) return [];
      return kind === 'host' ? shownAs(kind, name) : t(`place.${kind}`, { name });
    });
    return [
      ...row.flags.filter((flag) => flag !== 'maintenance').map((flag) => t(`ui.flag.${flag}`)),
      ...places,
    ].join(' · ');
  };
  const names = cluster.members.map(({ node }) => nameOf(node));
  const charWidth = charWidthOf(names);
  const gap = (sides.length > 0 ? 3 : 1) * (compact ? 8 : 12);
  const layout = layoutMap(
    groups.map(({ members }) => members.map(({ node, role }) => ({ id: node, leads: role === 'leader' }))),
    {
      width,
      gap,
      nameWidth: charWidth * Math.max(...names.map(nameLength)),
      detailLines: shown.some(({ node }) => extraOf(node) !== '') ? 3 : 2,
      captionLines: Number(captions[0] !== null) + Number(hasNotes),
      isLinked: cluster.protocol !== 'none' || links.length > 0,
      isSplit: sides.length > 0,
      isCompact: compact,
    },
  );
  const labelWidth = Math.min(...layout.nodes.map(({ label }) => label.width));
  const short = shortNames(names, Math.floor(labelWidth / charWidth));
  const placeTitles = shortNames(
    captions.flatMap((caption) => (caption?.place === undefined ? [] : caption.title)),
    Math.floor(Math.min(...layout.frames.map(({ caption }) => caption.width)) / CAPTION_CHAR_PX),
  );
  const members = new Map(cluster.members.map((member) => [member.node, member]));
  const hidden = members.size - shown.length;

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
        className="relative isolate"
        style={{ width, height: layout.height }}
      >
        <MapLines {...{ layout, links, gap }} sides={sides.length} />
        {layout.frames.map((frame, i) => (
          <MapFrame
            key={i}
            frame={frame}
            caption={captions[i] ?? null}
            shortTitle={placeTitles.get(captions[i]?.title ?? '')}
            hasNote={hasNotes}
            onPlace={props.onPlace}
          >
            {layout.nodes.map((place) => {
              const { id } = place;
              const member = members.get(id);
              if (member === undefined || groups[i]?.members.includes(member) !== true) return null;
              return (
                <MapMember
                  key={id}
                  {...{ cluster, member, place, onSelect }}
                  row={nodes.get(id)}
                  name={short.get(nameOf(id)) ?? id}
                  extra={extraOf(id)}
                  isSelected={selected?.has(id)}
                  onKeyDown={(event) => moveFocus(event, id, layout)}
                />
              );
            })}
          </MapFrame>
        ))}
      </div>
      {hidden > 0 && <p className="note mt-2">{t('map.more', { count: hidden })}</p>}
      {!compact && <MapLegend links={links} />}
    </>
  );
};

/** A cluster as a picture that is as wide as its container: who leads, who follows, and what is broken. */
export const TopologyMap = (props: MapProps) => {
  const [holder, width] = useWidth<HTMLDivElement>();
  return (
    <div ref={holder} className="w-full overflow-x-clip">
      {width > 0 && props.cluster.members.length > 0 && (
        <WithinCluster id={props.cluster.id} members={props.cluster.members.map(({ node }) => node)}>
          <Drawing {...props} width={Math.max(MIN_WIDTH, width)} />
        </WithinCluster>
      )}
    </div>
  );
};
