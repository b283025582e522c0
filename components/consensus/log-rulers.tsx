import { textWidth } from '#components/charts/text-width.ts';
import { useWidth } from '#components/charts/use-width.ts';
import { SectionHead } from '#components/marks/section-head.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { ClusterDto } from '#lib/status/schema.ts';
import type { Succession } from '#lib/consensus/history/successions.ts';
import { compareNaturally } from '#lib/model/strings/natural.ts';
import { grouped } from '#lib/view/format/number.ts';
import { spanOrUnknown } from '#lib/view/format/time.ts';

import { useMemberNames } from './member-names.ts';

type Member = ClusterDto['members'][number];

const ROW = 34;
const TOP = 28;
const BAR = 8;
const MIN_WINDOW = 40;
const MAX_WINDOW = 2000;
const BREAK = 64;
const BEHIND_WIDTH = 130;
const TICK_GAP = 50;
const MAX_TERMS = 3;

/** An index relative to the commit index, negative if behind. Exact, since the distance is far below 2^53. */
const relative = (index: string | null, commit: string): number | null =>
  index === null ? null : Number(BigInt(index) - BigInt(commit));

interface Scale {
  readonly left: number;
  readonly broken: number;
  readonly right: number;
  x(entries: number): number;
  readonly windowEntries: number;
  readonly ahead: number;
}

/** Covers enough entries before the commit index to show every member that isn't far behind. */
const scaleOf = (members: readonly Member[], commit: string, left: number, right: number): Scale => {
  const places = members.flatMap((member) => {
    const applied = relative(member.appliedIndex ?? member.commitIndex, commit);
    return applied === null || applied < -MAX_WINDOW ? [] : [-applied];
  });
  const windowEntries = Math.max(MIN_WINDOW, Math.ceil(Math.max(0, ...places) * 1.25));
  const ahead = Math.max(
    windowEntries / 12,
    ...members.map((member) => relative(member.lastIndex, commit) ?? 0),
  );
  const broken = left + BREAK;
  return {
    left,
    broken,
    right,
    windowEntries,
    ahead,
    x: (entries) => broken + ((entries + windowEntries) * (right - broken)) / (windowEntries + ahead),
  };
};

/** Marks where the axis omits entries that all members have. */
const BreakMark = ({ x, y }: { x: number; y: number }) => (
  <g>
    <path d={`M${x} ${y + 8}l6 -16h6l-6 16z`} fill="var(--ground)" />
    <path d={`M${x} ${y + 8}l6 -16M${x + 6} ${y + 8}l6 -16`} stroke="var(--role-follower)" />
  </g>
);

const LogRow = ({
  member,
  commit,
  scale,
  y,
}: {
  member: Member;
  commit: string;
  scale: Scale;
  y: number;
}) => {
  const t = useTranslations();
  const { clock } = useTimes();
  const { isPast } = useInstant();
  const applied = relative(member.appliedIndex ?? member.commitIndex, commit);
  const last = relative(member.lastIndex, commit);
  if (applied === null || applied < -scale.windowEntries) {
    const known = member.appliedIndex ?? member.commitIndex ?? member.lastKnownIndex;
    const label =
      member.observedAt === null
        ? t(isPast ? 'consensus.log-unknown' : 'consensus.log-never')
        : known === null
          ? t('consensus.log-unread', { time: clock(member.observedAt) })
          : applied === null
            ? t('consensus.log-stopped', { index: grouped(known), time: clock(member.observedAt) })
            : t('consensus.log-slow', { index: grouped(known) });
    const fits = scale.broken + textWidth(label, 12) <= scale.right + BEHIND_WIDTH / 3;
    const [labelX, labelY] = fits ? [scale.broken - 2, y] : [0, y + ROW / 2];
    return (
      <g data-log={member.node} data-stopped="true">
        {known !== null && (
          <>
            <path
              d={`M${scale.left} ${y - BAR / 2}h${BREAK - 12}v${BAR}h-${BREAK - 12}z`}
              fill="var(--st-suspect)"
            />
            <path d={`M${scale.left + BREAK - 12} ${y - 8}v16`} stroke="var(--st-suspect)" strokeWidth="2" />
          </>
        )}
        <rect
          x={labelX - 6}
          y={labelY - 9}
          width={textWidth(label, 12) + 12}
          height="18"
          fill="var(--ground)"
        />
        <text x={labelX} y={labelY + 4} fontSize="12" fontWeight="600" fill="var(--st-suspect-ink)">
          {label}
        </text>
      </g>
    );
  }
  const x = scale.x(applied);
  const until = scale.x(Math.max(applied, last ?? applied));
  return (
    <g data-log={member.node}>
      {until > x && (
        <rect
          x={x}
          y={y - BAR / 2 + 0.5}
          width={until - x}
          height={BAR - 1}
          fill="var(--ground)"
          stroke="var(--role-follower)"
        />
      )}
      {last !== null && member.truncation !== null && (
        <path
          d={`M${scale.x(last - member.truncation.entries)} ${y}H${scale.x(last)}`}
          stroke="var(--st-suspect)"
          strokeWidth={BAR}
          strokeDasharray="2 2"
        />
      )}
      <path d={`M${scale.left} ${y - BAR / 2}H${x}v${BAR}H${scale.left}z`} fill="var(--role-follower)" />
      <BreakMark x={scale.broken - 10} y={y} />
      {member.firstIndex !== null && (
        <text x={scale.left} y={y + BAR / 2 + 11} fontSize="10" fill="var(--ink-3)">
          {t('consensus.log-from', { index: grouped(member.firstIndex) })}
        </text>
      )}
    </g>
  );
};

const behindOf = (member: Member, commit: string): number | null =>
  relative(member.appliedIndex ?? member.commitIndex ?? member.lastKnownIndex, commit);

interface TermStart {
  readonly term: string;
  readonly at: number;
}

/** Where the newest terms began, relative to the commit index; those further back than the window are left out. */
const termStarts = (
  successions: readonly Succession[],
  commit: string,
  windowEntries: number,
): readonly TermStart[] =>
  successions
    .flatMap(({ elected }) => {
      const at = relative(elected?.commitIndex ?? null, commit);
      return elected === null || elected.term === null || at === null || at > 0 || at < -windowEntries
        ? []
        : [{ term: elected.term, at }];
    })
    .slice(-MAX_TERMS);

interface LogProps {
  cluster: ClusterDto;
  successions: readonly Succession[];
}

/** The end of each member's log, relative to the commit index, what it will discard, and where the newest terms began. */
export const LogRulers = ({ cluster, successions }: LogProps) => {
  const t = useTranslations();
  const [box, width] = useWidth<HTMLDivElement>();
  const commit = cluster.commit?.index ?? null;
  return (
    <section>
      <SectionHead title={t('consensus.log')} note={t('consensus.log-note')} />
      {commit === null ? (
        <p className="text-ink-3">
          {t(
            cluster.members.every(({ role }) => role === 'unknown')
              ? 'consensus.none-read'
              : 'consensus.no-log',
          )}
        </p>
      ) : (
        <div ref={box} className="w-full min-w-0">
          {width > 0 && <Rulers {...{ cluster, successions, commit, width }} />}
        </div>
      )}
      {cluster.members.map(
        ({ node, truncation }) =>
          truncation !== null && (
            <p key={node} className="mt-1 text-12 font-semibold text-suspect-ink" data-testid="log-conflict">
              {t(truncation.isExact ? 'consensus.log-conflict' : 'consensus.log-conflict-at-least', {
                node,
                count: truncation.entries,
              })}
            </p>
          ),
      )}
    </section>
  );
};

const Rulers = ({ cluster, successions, commit, width }: LogProps & { commit: string; width: number }) => {
  const t = useTranslations();
  const lang = useLang();
  const members = cluster.members.toSorted((a, b) => compareNaturally(a.node, b.node));
  const names = useMemberNames(cluster, 13);
  const longest = Math.max(...[...names.values()].map((name) => textWidth(name, 12)));
  const height = TOP + ROW * members.length;
  const scale = scaleOf(members, commit, Math.min(120, longest + 14), Math.max(180, width - BEHIND_WIDTH));
  const said = members
    .map((member) =>
      t('consensus.log-row', {
        node: member.node,
        applied: grouped(member.appliedIndex ?? member.lastKnownIndex),
        appended: grouped(member.lastIndex),
      }),
    )
    .join('; ');
  /** How far behind a member is, in entries or bytes, and in time if that is long. */
  const distance = (behind: number, lagMs: number | null): string =>
    lagMs !== null && lagMs >= 1000
      ? `${minus(-behind)} · ${spanOrUnknown(Math.floor(lagMs / 1000) * 1000, lang)}`
      : minus(-behind);
  const half = Math.round(scale.windowEntries / 2);
  const minus = (entries: number): string => `−${grouped(String(entries))}`;
  return (
    <svg
      width={width}
      height={height + 24}
      role="img"
      aria-label={t('consensus.log-label', { said })}
      className="block"
      data-testid="log-rulers"
    >
      <path d={`M${scale.x(0)} 14V${height}`} stroke="var(--ink)" strokeWidth="1.5" />
      {members.map((member, i) => {
        const y = TOP + i * ROW + 4;
        const behind = behindOf(member, commit);
        const isLow = behind !== null && behind < -scale.windowEntries;
        return (
          <g key={member.node}>
            <text x="0" y={y + 4} fontSize="12" fill="var(--ink)" data-name={member.node}>
              {names.get(member.node)}
            </text>
            <LogRow {...{ member, commit, scale, y }} />
            <text
              x={width}
              y={y + 4}
              textAnchor="end"
              fontSize="12"
              fontWeight={isLow ? 600 : 400}
              fill={isLow ? 'var(--st-suspect-ink)' : 'var(--ink-2)'}
            >
              {behind === null
                ? '?'
                : member.node === cluster.leader?.node
                  ? t('consensus.leads-log')
                  : behind >= 0
                    ? '0'
                    : distance(behind, member.lagMs)}
            </text>
          </g>
        );
      })}
      <text
        x={scale.x(0) - 6}
        y="11"
        textAnchor="end"
        fontSize="11"
        fontWeight="600"
        fill="var(--ink)"
        data-testid="commit-line"
      >
        {t('consensus.commit-at', { index: grouped(commit) })}
      </text>
      <text x={width} y="11" textAnchor="end" fontSize="11" fill="var(--ink-3)">
        {t('consensus.behind', { unit: cluster.commit?.unit ?? 'entry' })}
      </text>
      {termStarts(successions, commit, scale.windowEntries).map(({ term, at }) => (
        <g key={term} data-term={term}>
          <path d={`M${scale.x(at)} 14V${height}`} stroke="var(--ink-3)" strokeDasharray="2 3" />
          <title>{t('consensus.term-start', { term })}</title>
        </g>
      ))}
      <path
        d={`M${scale.left} ${height}H${scale.broken - 8}M${scale.broken + 2} ${height}H${scale.right}`}
        stroke="var(--line-2)"
      />
      {[scale.windowEntries, ...(scale.x(0) - scale.x(-half) > TICK_GAP ? [half] : [])].map((entries) => (
        <text
          key={entries}
          x={scale.x(-entries) + (entries === scale.windowEntries ? 10 : 0)}
          y={height + 16}
          textAnchor="middle"
          fontSize="11"
          fill="var(--ink-3)"
        >
          {minus(entries)}
        </text>
      ))}
      <text x={scale.x(0)} y={height + 16} textAnchor="middle" fontSize="11" fill="var(--ink-3)">
        {t('consensus.commit-short')}
      </text>
    </svg>
  );
};
