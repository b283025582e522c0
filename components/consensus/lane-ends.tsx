import { GlyphAt } from '#components/marks/glyphs.tsx';
import type { GlyphName } from '#components/marks/glyphs.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import { shownState } from '#lib/model/clusters/shown.ts';
import type { ClusterDto } from '#lib/status/schema.ts';
import { segmentAt } from '#lib/consensus/history/role-history.ts';
import type { Agreement, MemberHistory, RoleSegment } from '#lib/consensus/history/role-history.ts';
import { clockTime, wholeSeconds } from '#lib/view/format/time.ts';
import type { Ms } from '#lib/model/time.ts';
import { writeSpan } from '#lib/messages/duration.ts';

import { useMemberNames } from './member-names.ts';

export const agreementAt = (agreed: readonly Agreement[], at: Ms): Agreement | null =>
  agreed.find((each) => each.from <= at && at < each.to) ?? null;

/** Describes the role and the leader that a member reported, in one clause. */
export const useStatementText = (termKind: string) => {
  const t = useTranslations();
  return (segments: RoleSegment | null): string => {
    if (segments === null || segments.role === 'unknown') return t('consensus.not-read');
    if (segments.role === 'leader')
      return segments.term === null
        ? t('ui.role.leader')
        : t('consensus.leader-term', { term: `${termKind} ${segments.term}` });
    if (segments.leader === null) return `${t(`ui.role.${segments.role}`)}, ${t('consensus.names-none')}`;
    return t('consensus.follows', { node: segments.leader });
  };
};

/** At the right end of each lane: what the member reported at the cursor, or at the end of the range. */
export const LaneEnd = ({
  cluster,
  member,
  agreed,
  at,
  x,
  y,
}: {
  cluster: ClusterDto;
  member: MemberHistory;
  agreed: readonly Agreement[];
  at: Ms;
  x: number;
  y: number;
}) => {
  const t = useTranslations();
  const lang = useLang();
  const segments = segmentAt(member, at);
  const names = useMemberNames(cluster, 12, segments?.leader ?? member.node);
  const row = cluster.members.find((each) => each.node === member.node);
  const chosen = agreementAt(agreed, at);
  const kind = cluster.leader?.term?.kind ?? row?.term?.kind ?? 'term';
  const isRead = segments !== null && segments.role !== 'unknown';
  const backed = chosen !== null && chosen.count >= (cluster.quorum?.quorumSize ?? 1) ? chosen.leader : null;
  const disagrees = isRead && backed !== null && segments.leader !== backed;
  const state = row === undefined ? 'unknown' : shownState(row);
  const isAway = (state === 'maintenance' || state === 'down') && segments === member.segments.at(-1);
  const glyph: GlyphName = !isRead
    ? state === 'up'
      ? 'unknown'
      : state
    : segments.role === 'leader'
      ? backed === member.node
        ? 'leader'
        : 'claim'
      : disagrees
        ? 'suspect'
        : segments.role === 'candidate'
          ? 'degraded'
          : 'up';
  const second = !isRead
    ? segments === null
      ? ''
      : clockTime(segments.from, lang, at)
    : segments.role === 'leader'
      ? segments.term === null
        ? t('consensus.for', { forMs: at - segments.from })
        : t('consensus.term-for', { term: `${kind} ${segments.term}`, forMs: at - segments.from })
      : segments.leader === null
        ? t('consensus.names-none')
        : t('consensus.of', { node: names.get(segments.leader) ?? segments.leader });
  return (
    <g>
      <GlyphAt name={glyph} x={x + 20} y={y - 6} size={11} />
      <text
        x={x + 32}
        y={y - 2}
        fontSize="12"
        fontWeight="600"
        fill={disagrees ? 'var(--st-suspect-ink)' : 'var(--ink)'}
      >
        {t(isRead ? `ui.role.${segments.role}` : isAway ? `ui.state.${state}` : 'consensus.not-read')}
      </text>
      <text x={x + 32} y={y + 13} fontSize="11" fill="var(--ink-3)">
        {!isRead && segments !== null
          ? `${second}, ${writeSpan(wholeSeconds(at - segments.from), lang)}`
          : second}
      </text>
    </g>
  );
};
