import type { MemberStatus, QuorumStatus } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import type { LogUnit, QuorumRule } from '#lib/model/clusters/node.ts';
import type { Text } from '#lib/model/text.ts';

import type { Leadership } from './leader/claims.ts';

export interface HeadingNumbers {
  readonly sentence: Text;
  readonly value: number | null;
  readonly unit: string;
}

export interface Headings {
  readonly consistency: HeadingNumbers;
  readonly faultTolerance: HeadingNumbers;
  readonly scalability: HeadingNumbers;
  readonly performance: HeadingNumbers;
}

export interface HeadingInput {
  readonly members: readonly MemberStatus[];
  readonly leader: Pick<Leadership, 'state'>;
  readonly margin: QuorumStatus['margin'];
  readonly voters: number;
  readonly rule: QuorumRule;
  readonly alive: number;
  readonly logUnit?: LogUnit | undefined;
  /** Null if not measured. */
  readonly lag: number | null;
  readonly rttsMs: readonly number[];
  readonly fsyncsMs: readonly number[];
}

const performanceOf = ({ fsyncsMs, rttsMs, lag, logUnit, margin }: HeadingInput): HeadingNumbers => {
  const behind = {
    sentence: message('heading.lag', { unit: logUnit ?? 'entry' }),
    unit: logUnit === 'byte' ? 'bytes' : 'entries',
  };
  // Without a quorum nothing is written, so that no time describes the cluster.
  if (margin.optimistic < 0) return { ...behind, value: null };
  if (fsyncsMs.length > 0)
    return { sentence: message('heading.fsync'), value: Math.max(...fsyncsMs), unit: 'ms' };
  return rttsMs.length > 0
    ? { sentence: message('heading.rtt'), value: Math.max(...rttsMs), unit: 'ms' }
    : { ...behind, value: lag };
};

/** The four headings that structure every view of a cluster, with one number each. */
export const headingsOf = (input: HeadingInput): Headings => {
  const { leader, members, margin, voters, alive } = input;
  const disagreeing = members.filter((member) => member.agrees === false).length;
  return {
    consistency: {
      sentence:
        leader.state !== 'one'
          ? message('heading.no-leader')
          : disagreeing > 0
            ? message('heading.disagree', { nodes: disagreeing })
            : message('heading.consistent'),
      value: leader.state === 'one' ? disagreeing : null,
      unit: 'members disagree',
    },
    faultTolerance:
      margin.optimistic < 0
        ? {
            sentence: message('heading.missing', { rule: input.rule }),
            value: -margin.optimistic,
            unit: 'voters',
          }
        : {
            sentence: message('heading.margin'),
            value: Math.max(0, margin.pessimistic),
            unit: 'failures to spare',
          },
    scalability: { sentence: message('heading.scale', { voters }), value: alive, unit: 'members' },
    performance: performanceOf(input),
  };
};
