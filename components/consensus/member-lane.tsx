import { Lane } from '#components/charts/lanes/lane.tsx';
import { textWidth } from '#components/charts/text-width.ts';
import type { TimeScale } from '#components/charts/time-scale.ts';
import { useTranslations } from '#components/translations.tsx';
import type {
  Agreement,
  ClaimSpan,
  MemberHistory,
  RoleSegment,
} from '#lib/consensus/history/role-history.ts';
import { claimSpans } from '#lib/consensus/history/role-history.ts';
import type { Ms } from '#lib/model/time.ts';

const HEIGHT = 25;

export interface LaneFrame {
  readonly scale: TimeScale;
  /** The vertical center of the lane. */
  readonly y: number;
  readonly termKind: string;
  readonly labels: boolean;
}

type Drawn = 'follower' | 'learner' | 'candidate' | 'leaderless' | 'unread';

const kindOf = ({ role, leader }: RoleSegment): Drawn | null => {
  if (role === 'leader') return null; // a claim, which `Claims` draws
  if (role === 'unknown') return 'unread';
  if (role === 'candidate') return 'candidate';
  if (leader === null) return 'leaderless';
  return role === 'follower' ? 'follower' : 'learner';
};

interface Run {
  readonly kind: Drawn;
  readonly segments: RoleSegment;
  readonly x: number;
  readonly until: number;
  readonly to: Ms;
}

/** Merges adjacent segments that look the same, to draw fewer shapes. */
const runsOf = (member: MemberHistory, scale: TimeScale): Run[] => {
  const runs: Run[] = [];
  for (const segments of member.segments) {
    const kind = kindOf(segments);
    if (kind === null || segments.to <= scale.from || segments.from >= scale.to) continue;
    const x = scale.x(segments.from);
    const until = scale.x(segments.to);
    const last = runs.at(-1);
    if (last?.kind === kind && last.segments.leader === segments.leader && x - last.until < 0.5)
      runs[runs.length - 1] = { ...last, until, to: segments.to };
    else runs.push({ kind, segments, x, until, to: segments.to });
  }
  return runs;
};

/** What a claim says, longest first. */
const useClaimLabels = () => {
  const t = useTranslations();
  return ({ backed, term: text }: ClaimSpan, { termKind }: LaneFrame): [string, ...string[]] => {
    if (text === null) return [t(backed ? 'ui.role.leader' : 'consensus.claims')];
    const term = `${termKind} ${text}`;
    return [
      t(backed ? 'consensus.leader-term' : 'consensus.claims-term', { term }),
      t('ui.term-text', { term }),
      text,
    ];
  };
};

const Claims = ({ spans, frame }: { spans: readonly ClaimSpan[]; frame: LaneFrame }) => {
  const labelsOf = useClaimLabels();
  const { scale, y } = frame;
  return spans
    .filter((span) => span.to > scale.from && span.from < scale.to)
    .map((span) => {
      const x = scale.x(span.from);
      const until = scale.x(span.to);
      const [label, ...shorter] = labelsOf(span, frame);
      const fitting = [label, ...shorter].find((text) => until - x > textWidth(text, 12) + 12);
      return (
        <g key={span.from} data-claim={span.backed ? 'leader' : 'claim'} data-term={span.term}>
          <Lane
            bands={[{ from: span.from, to: span.to, state: span.backed ? 'leader' : 'claim' }]}
            scale={scale}
            top={y - HEIGHT / 2}
            height={HEIGHT}
            isCentered
          />
          {fitting !== undefined && (
            <text
              x={x + Math.min(10, (until - x - textWidth(fitting, 12)) / 2)}
              y={y + 4}
              fontSize="12"
              fontWeight="600"
              fill={span.backed ? 'var(--on-leader)' : 'var(--ink)'}
            >
              {fitting}
            </text>
          )}
          <title>{label}</title>
        </g>
      );
    });
};

const Labels = ({ runs, frame }: { runs: readonly Run[]; frame: LaneFrame }) => {
  const t = useTranslations();
  return runs.flatMap(({ kind, segments, x, until }) => {
    const label =
      kind === 'follower' || kind === 'learner'
        ? t('consensus.follows', { node: segments.leader })
        : kind === 'unread'
          ? t('consensus.not-read')
          : null;
    if (label === null || until - x < textWidth(label, 11) + 6) return [];
    return [
      <text key={x} x={x + 2} y={frame.y - 6} fontSize="11" fill="var(--ink-3)">
        {label}
      </text>,
    ];
  });
};

/** The roles that one member reported over time, distinguished by line weight. */
export const MemberLane = ({
  member,
  agreed,
  quorumSize,
  frame,
}: {
  member: MemberHistory;
  agreed: readonly Agreement[];
  quorumSize: number;
  frame: LaneFrame;
}) => {
  const { scale, y } = frame;
  const runs = runsOf(member, scale);
  const bands = runs.map(({ kind, segments, to }) => ({ from: segments.from, to, state: kind }));
  return (
    <g data-lane={member.node}>
      <Lane bands={bands} scale={scale} top={y - HEIGHT / 2} height={HEIGHT} isCentered />
      <Claims spans={claimSpans(member, agreed, quorumSize)} frame={frame} />
      {frame.labels && <Labels runs={runs} frame={frame} />}
    </g>
  );
};
