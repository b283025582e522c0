import { useMemo } from 'react';

import { CursorChart, CursorMark, useCursor } from '#components/charts/cursor.tsx';
import { LaneSwatch } from '#components/charts/lanes/lane.tsx';
import { Legend, LegendItem } from '#components/charts/legend.tsx';
import { TimeAxis } from '#components/charts/time-axis.tsx';
import { timeScale } from '#components/charts/time-scale.ts';
import { useWidth } from '#components/charts/use-width.ts';
import { Glyph } from '#components/marks/glyphs.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useNameOf, useTranslations } from '#components/translations.tsx';
import { elections, segmentAt, termSpans } from '#lib/consensus/history/role-history.ts';
import type { Agreement } from '#lib/consensus/history/role-history.ts';
import { nameLength } from '#lib/model/strings/short-names.ts';
import type { Ms } from '#lib/model/time.ts';
import type { ClusterDto } from '#lib/status/schema.ts';

import { AgreeLane } from './agree-lane.tsx';
import { useStatementText } from './lane-ends.tsx';
import { MemberRow, NAME_SIZE } from './lane-row.tsx';
import { useMemberNames } from './member-names.ts';
import { SuccessionNotes } from './succession-notes.tsx';
import { TermRuler } from './term-ruler.tsx';
import { termKindOf, useAgreements } from './use-role-history.ts';
import type { RoleHistory } from './use-role-history.ts';

const NARROW = 640;
const FIRST_LANE = 52;
const AGREE_HEIGHT = 32;
const AXIS_HEIGHT = 26;
const MANY_MEMBERS = 7;

/** The role that each member reported over time, one lane per member, below a ruler of terms. */
export const RoleLanes = ({
  cluster,
  history,
  spanMs,
}: {
  cluster: ClusterDto;
  history: RoleHistory;
  spanMs: Ms;
}) => {
  const t = useTranslations();
  const { now: end, clock } = useTimes();
  const [box, width] = useWidth<HTMLDivElement>();
  const cursor = useCursor();
  const { members } = history;
  const shortened = useMemberNames(cluster, 8);
  const agreed = useAgreements(cluster, members);
  const derived = useMemo(() => ({ terms: termSpans(members), elections: elections(members) }), [members]);
  // Members that can't be read may well agree.
  const isRead = ({ from, to, count }: Agreement): boolean =>
    count > 0 ||
    members.some(({ segments }) =>
      segments.some((each) => each.role !== 'unknown' && each.from < to && each.to > from),
    );
  const isNarrow = width < NARROW;
  const nameOf = useNameOf();
  const names = members.map((member) => nameLength(nameOf('node', member.node)));
  const left = isNarrow ? 1 : Math.min(180, Math.max(92, 34 + Math.max(0, ...names) * NAME_SIZE * 0.58));
  const scale = timeScale(end - spanMs, end, left, Math.max(left + 1, width - (isNarrow ? 1 : 176)));
  const rowHeight = members.length > MANY_MEMBERS && !isNarrow ? 34 : 48;
  const lanesEnd = FIRST_LANE + rowHeight * members.length;
  const bottom = lanesEnd + AGREE_HEIGHT;
  const at = cursor.at === null ? end - 1 : Math.min(end - 1, cursor.at);
  const termKind = termKindOf(cluster);
  const said = useStatementText(termKind);
  const statements = members.map((member) => `${member.node} ${said(segmentAt(member, at))}`).join('; ');
  const firstAt = Math.min(...members.flatMap((member) => member.segments[0]?.from ?? []));
  const unmonitored = scale.x(firstAt) - left;
  const marks = new Set(
    derived.elections
      .filter((each) => each.at >= scale.from && each.at <= scale.to)
      .map((each) => Math.round(scale.x(each.at) * 2) / 2),
  );
  return (
    <div ref={box} className="w-full min-w-0">
      {width > 0 && (
        <CursorChart
          scale={scale}
          at={at}
          width={width}
          height={bottom + AXIS_HEIGHT}
          label={t('consensus.lanes-label', {
            count: members.length,
            from: clock(scale.from),
            to: clock(end),
          })}
          said={t('consensus.at-cursor', { time: clock(at), said: statements })}
          data-testid="role-lanes"
        >
          <TimeAxis scale={scale} top={30} bottom={bottom} hasRoom={!isNarrow} />
          {!isNarrow && (
            <text x="0" y="18" fontSize="12" fill="var(--ink-2)">
              {t(`consensus.kind.${termKind}`)}
            </text>
          )}
          <TermRuler spans={derived.terms} scale={scale} />
          {unmonitored > 170 && (
            <text x={left + unmonitored - 10} y="18" textAnchor="end" fontSize="11" fill="var(--ink-3)">
              {t('consensus.not-watched', { time: clock(firstAt) })}
            </text>
          )}
          <path
            d={[...marks].map((x) => `M${x} 32V${lanesEnd}`).join('')}
            stroke="var(--st-suspect)"
            strokeDasharray="2 3"
            data-testid="elections"
            data-count={marks.size}
          />
          <SuccessionNotes successions={history.successions} scale={scale} />
          {members.map((member, i) => (
            <MemberRow
              key={member.node}
              cluster={cluster}
              member={member}
              agreed={agreed}
              at={at}
              top={FIRST_LANE + i * rowHeight}
              height={rowHeight}
              width={width}
              frame={{
                scale,
                termKind,
                labels: !isNarrow,
              }}
            />
          ))}
          <AgreeLane
            agreed={agreed.filter(isRead)}
            names={shortened}
            voters={cluster.summary.voters.length}
            quorumSize={cluster.quorum?.quorumSize ?? 1}
            at={at}
            scale={scale}
            top={lanesEnd + 5}
          />
          <CursorMark scale={scale} top={48} bottom={bottom} />
        </CursorChart>
      )}
      {isNarrow && cursor.at !== null && (
        <p className="text-12 text-ink-2" aria-hidden="true">
          {clock(at)}: {statements}
        </p>
      )}
    </div>
  );
};

/** Explains the weights and hatches of the lanes. */
export const LanesLegend = () => {
  const t = useTranslations();
  return (
    <Legend>
      {(['leader', 'follower', 'candidate'] as const).map((role) => (
        <LaneSwatch key={role} state={role} word={t(`ui.role.${role}`)} />
      ))}
      <LaneSwatch state="leaderless" word={t('consensus.names-none')} />
      <LaneSwatch state="claim" word={t('consensus.claims')} />
      <LegendItem
        word={t('consensus.election')}
        mark={
          <>
            <Glyph name="down" size={10} />
            <Glyph name="leader" />
            <svg width="4" height="12" aria-hidden="true">
              <path d="M2 0v12" stroke="var(--st-suspect)" strokeDasharray="2 3" />
            </svg>
          </>
        }
      />
    </Legend>
  );
};
