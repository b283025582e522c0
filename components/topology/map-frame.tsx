import { textWidth } from '#components/charts/text-width.ts';
import { Glyph } from '#components/marks/glyphs.tsx';
import type { GlyphName } from '#components/marks/glyphs.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { ClusterDto } from '#lib/status/schema.ts';
import type { Heading, PlaceKind } from '#lib/view/topology/groups.ts';
import type { Box, Layout } from '#lib/view/topology/layout.ts';

export interface Caption {
  readonly title: string;
  readonly note?: string;
  readonly isWarning?: boolean;
  readonly place?: readonly [PlaceKind, string] | undefined;
  readonly quorum?: keyof typeof SIDES;
}

const SIDES = {
  held: { glyph: 'up', ink: 'text-ok-ink', colour: 'var(--st-ok)' },
  lost: { glyph: 'cut-off', ink: 'text-down-ink', colour: 'var(--st-down)' },
  unknown: { glyph: 'unknown', ink: 'text-unknown-ink', colour: 'var(--st-unknown)' },
} as const satisfies Record<string, { glyph: GlyphName; ink: string; colour: string }>;

export const styleOf = ({ x, y, width, height }: Box): React.CSSProperties => ({
  left: x,
  top: y,
  width,
  height,
});

/** What stands at the top of a frame; null for the one around all members. */
export const useCaption = ({ quorum, verdict }: ClusterDto): ((heading: Heading) => Caption | null) => {
  const t = useTranslations();
  return (heading) => {
    if (heading.kind === 'all') return null;
    if (heading.kind === 'unplaced') return { title: t('map.side.unplaced') };
    if (heading.kind === 'side') {
      const { side } = heading;
      if (side.quorum === null || quorum === null)
        return { title: t('map.side', { count: side.nodes.length }) };
      return {
        title: t(`map.side.${side.quorum}`),
        note: t('map.side.voters', { count: side.voters, voters: quorum.voters }),
        quorum: side.quorum,
      };
    }
    const { kind, name } = heading;
    const title = name === '' ? t('map.no-place', { kind }) : t(`place.${kind}`, { name });
    const place = name === '' ? undefined : ([kind, name] as const);
    // Without a member to spare, this holds for every zone, and the verdict says so.
    const hasSpare = quorum !== null && quorum.margin.pessimistic > 0 && verdict.level !== 'unknown';
    const isVital =
      kind === 'zone' && hasSpare && quorum.zones.some((each) => each.zone === name && each.losesQuorum);
    return { title, place, ...(isVital && { note: t('ui.zone-breaks'), isWarning: true }) };
  };
};

/** The frame around a place, or around a side of a partition. */
export const MapFrame = ({
  frame,
  caption,
  shortTitle,
  onPlace,
  children,
}: {
  frame: Layout['frames'][number];
  caption: Caption | null;
  /** The title of the caption, shortened to fit. */
  shortTitle: string | undefined;
  onPlace: ((kind: PlaceKind, name: string) => void) | undefined;
  children: React.ReactNode;
}) => {
  const place = caption?.place;
  const side = caption?.quorum === undefined ? undefined : SIDES[caption.quorum];
  return (
    <div data-quorum={caption?.quorum}>
      <div
        className={`absolute -z-10 rounded-3 border border-line-2 ${caption?.quorum === 'lost' ? 'border-dashed' : ''}`}
        style={{
          ...styleOf(frame),
          borderColor: side?.colour,
          background: `color-mix(in srgb, ${side?.colour ?? 'var(--role-follower)'} 4%, transparent)`,
        }}
      />
      {caption !== null && (
        <div
          className="absolute flex gap-x-2"
          style={styleOf(frame.caption)}
          title={[caption.title, caption.note].join('\n').trim()}
        >
          <p
            className={`flex max-w-full flex-none items-center gap-1.5 text-12 font-head ${side?.ink ?? ''}`}
          >
            {side !== undefined && <Glyph name={side.glyph} />}
            {onPlace === undefined || place === undefined ? (
              <span className="truncate" data-name={caption.title}>
                {shortTitle ?? caption.title}
              </span>
            ) : (
              <button
                type="button"
                className="truncate hover:underline"
                aria-label={caption.title}
                data-name={caption.title}
                onClick={() => onPlace(...place)}
              >
                {shortTitle ?? caption.title}
              </button>
            )}
          </p>
          {caption.note !== undefined &&
            textWidth(`${caption.title} ${caption.note}`, 12) <= frame.caption.width && (
              <p
                className={`truncate text-11 ${caption.isWarning === true ? 'text-suspect-ink' : 'text-ink-3'}`}
              >
                {caption.note}
              </p>
            )}
        </div>
      )}
      {children}
    </div>
  );
};
