import { message } from '#lib/messages/message.ts';
import { effectOf, stopsWrites } from '#lib/model/clusters/finding.ts';
import { ownStatusOf } from '#lib/model/status.ts';
import type { Text } from '#lib/model/text.ts';
import type { ClusterDto } from '#lib/status/schema.ts';

import type { Headline } from './headline.ts';
import { summaryHeadline } from './headline.ts';

/** Whether the verdict matters more than who leads. */
export const isUrgent = ({
  verdict,
  missingMembers,
}: Pick<ClusterDto, 'verdict' | 'missingMembers'>): boolean =>
  stopsWrites(effectOf(verdict)) || effectOf(verdict) === 'hides' || missingMembers.length > 0;

/** How many voters recognize the leader. One that is cut off may go on naming it, and doesn't count. */
export const backersOf = ({ members, summary }: Pick<ClusterDto, 'members' | 'summary'>): number =>
  summary.voters.filter(
    ({ node, isCutOff }) =>
      !isCutOff && members.some((member) => member.node === node && member.agrees === true),
  ).length;

/** Who leads, how many members agree and who disagrees. Empty without a leader. */
export const leaderSentences = ({
  leader,
  members,
  quorum,
  summary,
  verdict,
  missingMembers,
}: ClusterDto): Text[] => {
  const voters = new Set(summary.voters.map((voter) => voter.node));
  if (
    isUrgent({ verdict, missingMembers }) ||
    leader?.state !== 'one' ||
    leader.node === null ||
    voters.size === 0
  )
    return [];
  const disagree = members.filter((member) => member.agrees === false).map((member) => member.node);
  const term = leader.term === null ? null : `${leader.term.kind} ${leader.term.text}`;
  const rivals = leader.claims.map((claim) => claim.node);
  return [
    ...(rivals.length > 1
      ? [message('consensus.rivals', { nodes: rivals.join(', '), node: leader.node })]
      : [
          message('consensus.leads', {
            rule: quorum?.rule ?? 'majority',
            node: leader.node,
            term,
            backers: backersOf({ members, summary }),
            voters: voters.size,
          }),
        ]),
    ...(disagree.length > 0
      ? [message('consensus.disagree', { nodes: disagree.join(', '), count: disagree.length })]
      : []),
  ];
};

/** Who leads while all is well. Otherwise what is wrong, and who leads after that. */
export const consensusHeadline = (cluster: ClusterDto): Headline => {
  const { level, summary, diagnosis } = cluster.verdict;
  const { mark, title, cause, names } = summaryHeadline(ownStatusOf(cluster), summary);
  const sentences = leaderSentences(cluster);
  const [first, ...rest] = sentences;
  const common = { mark, names: [cluster.name, ...names, ...cluster.members.map(({ node }) => node)] };
  return level === 'healthy' && diagnosis === null && first !== undefined
    ? { ...common, title: first, cause: [...rest, ...cause] }
    : { ...common, title, cause: [...sentences, ...cause] };
};
