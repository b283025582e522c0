import { useId } from 'react';

import { GlyphAt } from '#components/marks/glyphs.tsx';
import { SuspicionExplanation } from '#components/suspicion/explanation.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { Layout, Point } from '#lib/view/topology/layout.ts';
import { LINK_KINDS } from '#lib/view/topology/links.ts';
import type { Link, LinkKind } from '#lib/view/topology/links.ts';
import { pointOn, routeOf } from '#lib/view/topology/route.ts';
import type { Curve } from '#lib/view/topology/route.ts';

const STROKES = {
  peer: { stroke: 'var(--role-follower)', strokeWidth: 1 },
  watches: { stroke: 'var(--role-follower)', strokeWidth: 1, strokeDasharray: '6 3' },
  unconfirmed: { stroke: 'var(--control)', strokeWidth: 1.5, strokeDasharray: '1.5 4' },
  follows: { stroke: 'var(--st-ok)', strokeWidth: 1.5 },
  lagging: { stroke: 'var(--st-suspect)', strokeWidth: 1.75, strokeDasharray: '10 3' },
  broken: { stroke: 'var(--st-down)', strokeWidth: 1.5, strokeDasharray: '5 3' },
} as const satisfies Record<LinkKind, React.SVGProps<SVGPathElement>>;

const xy = ({ x, y }: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`;
const pathOf = (curves: readonly Curve[]): string =>
  `M${curves.map(([start, ...rest]) => `${xy(start)}C${rest.map(xy).join(' ')}`).join('L')}`;

const TOOTH = 9;

/** A zigzag in the gap before a frame. */
const tearOf = ({ along }: Layout, frame: Layout['frames'][number], gap: number): string => {
  const length = along === 'x' ? frame.height : frame.width;
  const points = Array.from({ length: Math.floor(length / TOOTH) + 1 }, (_, i) => {
    const offset = frame[along] - gap / 2 + (i % 2 === 0 ? -3 : 3);
    return along === 'x' ? { x: offset, y: i * TOOTH } : { x: i * TOOTH, y: offset };
  });
  return `M${points.map(xy).join('L')}`;
};

/** The links between members, and the tears between the first `sides` frames. */
export const MapLines = ({
  layout,
  links,
  sides,
  gap,
}: {
  layout: Layout;
  links: readonly Link[];
  sides: number;
  gap: number;
}) => {
  const id = useId();
  const places = new Map(layout.nodes.map((node) => [node.id, node]));
  return (
    <svg className="pointer-events-none absolute inset-0 size-full" fill="none" aria-hidden="true">
      {LINK_KINDS.map((kind) => (
        <marker key={kind} id={id + kind} markerUnits="userSpaceOnUse" orient="auto" overflow="visible">
          <path d="M1.5 0-6 3.5v-7z" fill={STROKES[kind].stroke} />
        </marker>
      ))}
      {layout.frames.slice(1, sides).map((frame) => (
        <path key={xy(frame)} d={tearOf(layout, frame, gap)} stroke="var(--st-down)" strokeWidth="1.5" />
      ))}
      {links.map(({ kind, isDirected, ...ends }) => {
        const [from, to] = [places.get(ends.from), places.get(ends.to)];
        if (from === undefined || to === undefined) return null;
        const curves = routeOf(layout, from, to, kind);
        return (
          <g key={`${from.id} ${to.id}`} data-link={kind}>
            <path
              d={pathOf(curves)}
              {...STROKES[kind]}
              markerEnd={isDirected ? `url(#${id}${kind})` : undefined}
            />
            {kind === 'broken' && <GlyphAt name="down" size={13} {...pointOn(curves[0], 0.78)} />}
          </g>
        );
      })}
    </svg>
  );
};

const WHILE_DRAWN: Readonly<Record<LinkKind, string>> = {
  peer: 'group-has-data-[link=peer]/map:flex',
  watches: 'group-has-data-[link=watches]/map:flex',
  unconfirmed: 'group-has-data-[link=unconfirmed]/map:flex',
  follows: 'group-has-data-[link=follows]/map:flex',
  lagging: 'group-has-data-[link=lagging]/map:flex',
  broken: 'group-has-data-[link=broken]/map:flex',
};

/** Explains the ring, and the kinds of lines that are drawn anywhere in the `group/map` around it. */
export const MapLegend = ({ children }: { children?: React.ReactNode }) => {
  const t = useTranslations();
  return (
    <ul className="mt-2 flex min-h-7 flex-wrap items-center gap-x-5 text-12 text-ink-3">
      {LINK_KINDS.toReversed().map((kind) => (
        <li key={kind} className={`hidden items-center gap-1.5 ${WHILE_DRAWN[kind]}`}>
          <svg width="24" height="4" aria-hidden="true">
            <path d="M0 2h24" {...STROKES[kind]} />
          </svg>
          {t(`map.link.${kind}`)}
        </li>
      ))}
      <li className="flex items-center gap-1.5">
        <svg width="14" height="14" fill="none" strokeWidth="2" className="flex-none" aria-hidden="true">
          <circle cx="7" cy="7" r="6" stroke="var(--line-2)" />
          <path d="M7 1a6 6 0 0 1 4.2 10.2" stroke="var(--st-suspect)" />
        </svg>
        <SuspicionExplanation />
      </li>
      {children !== undefined && <li className="flex items-center gap-3 sm:ml-auto">{children}</li>}
    </ul>
  );
};
