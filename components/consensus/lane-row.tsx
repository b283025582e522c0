import type { ClusterDto } from '#lib/status/schema.ts';
import type { Agreement, MemberHistory } from '#lib/consensus/history/role-history.ts';
import type { Ms } from '#lib/model/time.ts';

import { LaneEnd } from './lane-ends.tsx';
import { MemberLane } from './member-lane.tsx';
import type { LaneFrame } from './member-lane.tsx';
import { useMemberNames } from './member-names.ts';

export const NAME_SIZE = 13;

/** A member's name, its lane, and what it reported at the cursor. On narrow screens, the name is above the lane. */
export const MemberRow = ({
  cluster,
  member,
  agreed,
  at,
  top,
  height,
  width,
  frame,
}: {
  cluster: ClusterDto;
  member: MemberHistory;
  agreed: readonly Agreement[];
  at: Ms;
  top: number;
  height: number;
  width: number;
  frame: Omit<LaneFrame, 'y'>;
}) => {
  const isNarrow = !frame.labels;
  const names = useMemberNames(cluster, isNarrow ? 40 : 19, member.node);
  const y = top + (isNarrow ? 32 : height / 2);
  return (
    <g>
      <text
        x="0"
        y={isNarrow ? top + 15 : y + 4}
        fontSize={NAME_SIZE}
        fontWeight="600"
        fill="var(--ink)"
        data-name={member.node}
      >
        {names.get(member.node)}
        {cluster.leader?.node === member.node && <tspan dx="6">★</tspan>}
      </text>
      <MemberLane
        member={member}
        agreed={agreed}
        quorumSize={cluster.quorum?.quorumSize ?? 1}
        frame={{ ...frame, y }}
      />
      {!isNarrow && (
        <LaneEnd cluster={cluster} member={member} agreed={agreed} at={at} x={frame.scale.right} y={y} />
      )}
      <path d={`M0 ${top + height + 0.5}H${width}`} stroke="var(--line)" />
    </g>
  );
};
