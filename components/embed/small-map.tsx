import { Glyph } from '#components/marks/glyphs.tsx';
import { useShortNames } from '#components/marks/short-name.tsx';
import { useCaption } from '#components/topology/map-frame.tsx';
import { useTranslations } from '#components/translations.tsx';
import { memberMark } from '#lib/model/status.ts';
import type { ClusterDto, NodeRowDto } from '#lib/status/schema.ts';
import { groupsOf, placeKindsOf } from '#lib/view/topology/groups.ts';

import { useSize } from './use-fit.ts';

/** In pixels. */
const MIN_GROUP_WIDTH = 80;
const CHARACTER_WIDTH = 7;
const LINE_HEIGHT = 20;
/** More members in one group are counted by state. */
const MAX_MARKS = 4;

/** A cluster's map for a small frame: the sides of a partition or else its places, each with its members. */
export const SmallMap = ({
  cluster,
  nodes,
}: {
  cluster: ClusterDto;
  nodes: ReadonlyMap<string, NodeRowDto>;
}) => {
  const t = useTranslations();
  const captionOf = useCaption(cluster);
  const [size, measure] = useSize();
  const { width = 0, height = 0 } = size ?? {};
  const { members, sides, leader } = cluster;
  const apart = groupsOf(members, nodes, sides, placeKindsOf(members, nodes)[0]);
  const groups = apart.length * MIN_GROUP_WIDTH <= width ? apart : groupsOf(members, nodes, [], undefined);
  const characters = Math.floor(width / groups.length / CHARACTER_WIDTH) - 2;
  const names = useShortNames(
    members.map(({ node }) => node),
    characters - 3,
    'node',
  );
  const titles = groups.map(
    ({ heading }) => ('name' in heading && heading.name) || (captionOf(heading)?.title ?? ''),
  );
  const places = useShortNames(
    groups.flatMap(({ heading }) => ('name' in heading ? heading.name : [])),
    characters,
    'host',
  );
  const hasNames = groups.every((group) => (group.members.length + 1.3) * LINE_HEIGHT <= height);
  const markOf = ({ node, status }: ClusterDto['members'][number]) => memberMark(node, status, leader);
  return (
    <div
      ref={measure}
      role="img"
      aria-label={`${cluster.title ?? cluster.name}: ${t('ui.map')}`}
      data-testid="small-map"
      className="flex min-h-0 flex-1 gap-1.5 text-12"
    >
      {groups.map(({ heading, members: own }, i) => {
        const isLost = captionOf(heading)?.quorum === 'lost' || own.every(({ status }) => status === 'down');
        const title = titles[i] ?? '';
        return (
          <div
            key={i}
            className={`flex min-w-0 flex-1 flex-col justify-center rounded-3 border px-1 ${isLost ? 'border-dashed border-(--st-down)' : 'border-line-2'}`}
          >
            {height >= 2 * LINE_HEIGHT && (
              <p className="flex-none truncate text-center text-ink-2">{places.get(title) ?? title}</p>
            )}
            <div className={hasNames ? 'mx-auto max-w-full' : 'flex flex-wrap justify-center gap-x-1'}>
              {hasNames || own.length <= MAX_MARKS
                ? own.map((member) => (
                    <p key={member.node} title={member.node} className="flex h-5 items-center gap-1">
                      <Glyph name={markOf(member)} size={14} />
                      {hasNames && <span className="truncate">{names.get(member.node)}</span>}
                    </p>
                  ))
                : [...Map.groupBy(own, markOf)].map(([mark, { length }]) => (
                    <p key={mark} className="flex items-center gap-0.5">
                      <Glyph name={mark} />
                      {length}
                    </p>
                  ))}
            </div>
          </div>
        );
      })}
    </div>
  );
};
