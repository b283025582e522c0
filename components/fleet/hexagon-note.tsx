import { StatusMark } from '#components/marks/state.tsx';
import { nodeHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useNow } from '#components/shell/use-now.ts';
import { useLang, useTranslate, useTranslations } from '#components/translations.tsx';
import type { NodeRowDto } from '#lib/status/schema.ts';
import { suspicionOf } from '#lib/status/summaries/suspicion.ts';
import type { Fleet, Place } from '#lib/view/topology/fleet.ts';
import type { Hexagon } from '#lib/view/topology/honeycomb.ts';

import { useCounts, usePlaceName } from './fleet-counts.ts';

const WIDTH = 224;
const ABOVE_FROM = 84;

const NodeNote = ({ node, kind }: { node: NodeRowDto; kind: Fleet['kind'] }) => {
  const lang = useLang();
  const t = useTranslations();
  const now = useNow();
  const { rack, zone, host } = node.labels;
  const translate = useTranslate();
  return (
    <>
      <span className="flex items-baseline gap-2">
        <Link
          href={nodeHref(node.id)}
          prefetch={false}
          className="min-w-0 truncate font-strong max-[720px]:py-3"
        >
          {node.title ?? node.name}
        </Link>
        <StatusMark status={node.status} />
      </span>
      <span className="text-ink-2">{translate(suspicionOf(node, now).text)}</span>
      <span className="truncate text-ink-3">
        {[zone === undefined ? '' : t('ui.zone-named', { zone }), kind === 'rack' ? rack : '', host]
          .filter(Boolean)
          .join(lang === 'zh' ? '，' : ', ')}
      </span>
    </>
  );
};

const PlaceNote = ({
  place,
  kind,
  members,
}: {
  place: Place;
  kind: Fleet['kind'];
  members: ReadonlyMap<string, NodeRowDto>;
}) => {
  const countsText = useCounts();
  const placeName = usePlaceName(kind);
  return (
    <>
      <span className="truncate font-strong">{placeName(place.name)}</span>
      <span className="text-ink-2">{countsText(place.nodes, members)}</span>
    </>
  );
};

interface HexagonNoteProps {
  readonly hexagon: Hexagon;
  readonly place: Place | null;
  readonly node: NodeRowDto | null;
  readonly members: ReadonlyMap<string, NodeRowDto>;
  readonly kind: Fleet['kind'];
  /** The width of the map. */
  readonly width: number;
  /** Whether the note stays open, so that its link can be clicked. */
  readonly isPinned: boolean;
}

/** The details of a hexagon that is hovered or selected, shown next to it. */
export const HexagonNote = ({ hexagon, place, node, members, kind, width, isPinned }: HexagonNoteProps) => {
  const isAbove = hexagon.y > ABOVE_FROM;
  return (
    <div
      role="status"
      data-testid="hexagon-note"
      className={`absolute z-10 grid gap-0.5 rounded-2 bg-ground px-3 py-2 text-12 shadow-[var(--shadow-pop)] ${isPinned ? '' : 'pointer-events-none'}`}
      style={{
        width: Math.min(WIDTH, width),
        left: Math.max(0, Math.min(width - WIDTH, hexagon.x - WIDTH / 2)),
        top: hexagon.y + (isAbove ? -1 : 1) * (hexagon.radius + 8),
        translate: isAbove ? '0 -100%' : undefined,
      }}
    >
      {place !== null ? (
        <PlaceNote place={place} kind={kind} members={members} />
      ) : (
        node !== null && <NodeNote node={node} kind={kind} />
      )}
    </div>
  );
};
