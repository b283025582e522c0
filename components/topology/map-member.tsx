import { GlyphAt, STATE_INK } from '#components/marks/glyphs.tsx';
import type { GlyphName } from '#components/marks/glyphs.tsx';
import { useTranslations } from '#components/translations.tsx';
import { shownState } from '#lib/model/clusters/shown.ts';
import type { ShownState } from '#lib/model/clusters/shown.ts';
import type { ClusterDto, NodeRowDto } from '#lib/status/schema.ts';
import { bytesText, compactText, phiText } from '#lib/view/format/number.ts';
import type { PlacedNode } from '#lib/view/topology/layout.ts';

import { styleOf } from './map-frame.tsx';

interface Subject {
  readonly cluster: ClusterDto;
  readonly member: ClusterDto['members'][number];
  readonly row: NodeRowDto | undefined;
}

const RING: Readonly<Record<ShownState, string>> = {
  up: 'var(--st-ok)',
  recovering: 'var(--st-ok)',
  suspect: 'var(--st-suspect)',
  down: 'var(--st-down)',
  unknown: 'var(--st-unknown)',
  degraded: 'var(--st-suspect)',
  maintenance: 'var(--st-maint)',
};

const ALIGNMENT: Readonly<Record<PlacedNode['labelAt'], string>> = {
  above: 'justify-end text-center',
  below: 'text-center',
  left: 'text-right',
  right: 'text-left',
};

const isCutOff = ({ cluster, member }: Subject): boolean =>
  cluster.summary.voters.some((voter) => voter.node === member.node && voter.isCutOff);

/** Whether it says that it leads, without being the agreed leader. */
const onlyClaims = ({ cluster: { leader }, member }: Subject): boolean =>
  member.role === 'leader' && leader !== null && (leader.state !== 'one' || leader.node !== member.node);

const glyphOf = (subject: Subject): GlyphName => {
  const { member } = subject;
  if (member.role === 'leader' && member.state !== 'down') return onlyClaims(subject) ? 'claim' : 'leader';
  return isCutOff(subject) && member.isMaintained !== true ? 'cut-off' : shownState(member);
};

/** The most important thing to say about a member, and its color. */
const useNote = (subject: Subject): readonly [text: string, ink: string] => {
  const t = useTranslations();
  const { cluster, member, row } = subject;
  const { state, role, term, lag, agrees, isLagging } = member;
  if (member.isMaintained === true) return [t('ui.state.maintenance'), STATE_INK.maintenance];
  if (row?.flags.includes('withheld') === true) return [t('map.withheld'), 'text-suspect-ink'];
  if (isCutOff(subject)) return [t('map.cut-off'), 'text-down-ink'];
  if (state !== 'up') return [t(`ui.state.${state}`), STATE_INK[state]];
  if (onlyClaims(subject)) return [t('map.claims'), 'text-suspect-ink'];
  if (role === 'leader')
    return [term === null ? '' : t('ui.term-text', { term: `${term.kind} ${term.text}` }), ''];
  if (agrees === false) return [t('map.disagrees'), 'text-suspect-ink'];
  if (lag === null || (lag === 0 && agrees !== true)) return ['', ''];
  if (lag === 0) return [t('map.in-sync'), 'text-ok-ink'];
  const unit = cluster.commit?.unit ?? 'entry';
  const amount = unit === 'byte' ? bytesText(lag) : compactText(lag);
  return [t('map.behind', { amount }), isLagging === true ? 'text-suspect-ink' : ''];
};

/** A glyph in a ring, which fills as suspicion nears the limit. The ring of a member without a vote is dashed. */
const Disc = ({ radius, ...subject }: Subject & { radius: number }) => {
  const { cluster, member, row } = subject;
  const glyph = glyphOf(subject);
  const share = member.state === 'down' ? 1 : Math.min(1, (member.phi ?? 0) / (row?.downLimit ?? Infinity));
  const hasNoVote = cluster.quorum !== null && ['learner', 'observer'].includes(member.membership);
  const ring = { r: radius - 1.5, strokeWidth: radius / 9, pathLength: 100 };
  const tint = RING[glyph === 'cut-off' ? 'down' : shownState(member)];
  return (
    <svg viewBox={`${-radius} ${-radius} ${2 * radius} ${2 * radius}`} fill="none" aria-hidden="true">
      <circle
        {...ring}
        fill="var(--ground)"
        stroke="var(--line-2)"
        strokeDasharray={hasNoVote ? '4 2.25' : undefined}
      />
      <circle
        {...ring}
        stroke={RING[shownState(member)]}
        strokeDasharray={`${100 * share} 100`}
        transform="rotate(-90)"
      />
      <circle
        r={radius * 0.76}
        {...(glyph === 'leader' ? { fill: 'var(--role-leader)' } : { fill: tint, opacity: 0.14 })}
      />
      <g className={glyph === 'leader' ? '[--ink:var(--on-leader)]' : undefined}>
        <GlyphAt name={glyph} x={0} y={0} size={radius * 0.8} />
      </g>
    </svg>
  );
};

/** A member's disc and label. Without `onSelect`, it is only an image. */
export const MapMember = ({
  place,
  name,
  extra,
  isSelected,
  onSelect,
  onKeyDown,
  ...subject
}: Subject & {
  place: PlacedNode;
  /** Shortened to fit. */
  name: string;
  /** Its flags and location. */
  extra: string;
  isSelected: boolean | undefined;
  onSelect: ((node: string) => void) | undefined;
  onKeyDown: React.KeyboardEventHandler;
}) => {
  const t = useTranslations();
  const [note, ink] = useNote(subject);
  const { cluster, member, row } = subject;
  const { radius, label, labelAt } = place;
  const disc = { x: place.x - radius, y: place.y - radius, width: 2 * radius, height: 2 * radius };
  const hasRole = member.role !== 'peer' && member.state !== 'down';
  const role =
    (cluster.leader === null ? member.nativeRole : null) ?? (hasRole ? t(`ui.role.${member.role}`) : '');
  const phi = `φ ${phiText(member.phi)}`;
  const facts = new Set([
    row?.title ?? row?.name ?? member.node,
    role,
    phi,
    t(`ui.state.${member.state}`),
    note,
    extra,
  ]);
  const summary = [...facts].filter(Boolean).join(', ');
  const line = labelAt === 'above' || labelAt === 'below' ? 'block truncate' : 'ml-2 first:ml-0';
  const Tag = onSelect === undefined ? 'div' : 'button';
  return (
    <Tag
      {...(onSelect === undefined
        ? { role: 'img', 'aria-label': summary }
        : { type: 'button', 'aria-pressed': isSelected, onKeyDown, onClick: () => onSelect(member.node) })}
      title={summary}
      data-member={member.node}
      className={`absolute !rounded-full outline-offset-2 ${isSelected === true ? 'outline-2 outline-ink' : 'outline-line-2 enabled:hover:outline-2'}`}
      style={styleOf(disc)}
    >
      <Disc {...subject} radius={radius} />
      <span
        className={`absolute flex flex-col ${ALIGNMENT[labelAt]}`}
        style={styleOf({ ...label, x: label.x - disc.x, y: label.y - disc.y })}
      >
        <b className="truncate text-13 font-head" data-name={row?.name}>
          {name}
        </b>
        <span className="truncate text-12 text-ink-2">
          <span className={line}>
            {role} <span className="text-11 text-ink-3">{phi}</span>
          </span>
          {note !== '' && <span className={`${line} ${ink}`}>{note}</span>}
          {extra !== '' && <span className={`${line} text-11 text-ink-3`}>{extra}</span>}
        </span>
      </span>
    </Tag>
  );
};
