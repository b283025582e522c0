import { ClusterActions } from '#components/maintenance/actions.tsx';
import { LEVEL_GLYPH } from '#components/marks/glyphs.tsx';
import { Lead } from '#components/shell/headline.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { Sentences } from '#components/summary/sentences.tsx';
import { SummaryLines } from '#components/summary/summary.tsx';
import { useBetween, useTranslations } from '#components/translations.tsx';
import type { ClusterDto } from '#lib/status/schema.ts';
import { sharedTerm } from '#lib/consensus/history/role-history.ts';
import { effectOf, explainingMaintenance, stopsWrites } from '#lib/model/clusters/finding.ts';
import { wholeSeconds } from '#lib/view/format/time.ts';

import { Basis } from './basis.tsx';
import { MissingMembers } from './missing-members.tsx';
import type { RoleHistory } from './use-role-history.ts';

/** Whether the verdict matters more than who leads. */
const isUrgent = ({ verdict, missingMembers }: Pick<ClusterDto, 'verdict' | 'missingMembers'>): boolean =>
  stopsWrites(effectOf(verdict)) || effectOf(verdict) === 'hides' || missingMembers.length > 0;

/** Who leads, how many members agree and who disagrees. Empty without a leader. */
const useSentence = () => {
  const t = useTranslations();
  const between = useBetween();
  return ({ leader, members, quorum, summary, verdict, missingMembers }: ClusterDto): string => {
    const voters = new Set(summary.voters.map((voter) => voter.node));
    if (
      isUrgent({ verdict, missingMembers }) ||
      leader?.state !== 'one' ||
      leader.node === null ||
      voters.size === 0
    )
      return '';
    // A voter that is cut off may go on naming the leader.
    const cutOff = new Set(summary.voters.filter(({ isCutOff }) => isCutOff).map(({ node }) => node));
    const backers = members.filter(
      ({ node, agrees }) => agrees === true && voters.has(node) && !cutOff.has(node),
    ).length;
    const disagree = members.filter((member) => member.agrees === false).map((member) => member.node);
    const term = leader.term === null ? null : `${leader.term.kind} ${leader.term.text}`;
    const rivals = leader.claims.map((claim) => claim.node);
    return [
      ...(rivals.length > 1
        ? [t('consensus.rivals', { nodes: rivals.join(', '), node: leader.node })]
        : [
            t('consensus.leads', {
              rule: quorum?.rule ?? 'majority',
              node: leader.node,
              term,
              backers,
              voters: voters.size,
            }),
          ]),
      ...(disagree.length > 0
        ? [t('consensus.disagree', { nodes: disagree.join(', '), count: disagree.length })]
        : []),
    ].join(between);
  };
};

/** Since when the leader has led, who led before, and whether two members ever led the same term. */
const useLede = () => {
  const t = useTranslations();
  const between = useBetween();
  const { now, clock } = useTimes();
  return (cluster: ClusterDto, history: RoleHistory | undefined): string => {
    const { leader } = cluster;
    if (cluster.splitLeaders.length > 0) return '';
    const sentences: string[] = [];
    if (leader?.since != null && !isUrgent(cluster)) {
      const isFound = history?.successions.at(-1)?.elected?.isFound === true;
      const forMs = wholeSeconds(now - Date.parse(leader.since));
      sentences.push(
        t(isFound ? 'consensus.since-found' : 'consensus.since', { time: clock(leader.since), forMs }),
      );
    }
    const last = history?.successions.findLast((each) => each.lost !== null);
    if (last?.lost != null)
      sentences.push(
        t(last.attempts === null ? 'consensus.before' : 'consensus.before-elections', {
          node: last.lost.node,
          term: last.lost.term,
          time: clock(last.lost.at),
          count: last.attempts ?? 0,
        }),
      );
    if (history !== undefined && history.members.length > 0) {
      const shared = sharedTerm(history.members);
      const kind = leader?.term?.kind ?? 'term';
      if (shared !== null)
        sentences.push(
          t('consensus.shared', { term: `${kind} ${shared.term}`, nodes: shared.nodes.join(', ') }),
        );
      else if (last !== undefined) sentences.push(t('consensus.none-shared'));
    }
    const maintained = cluster.members.flatMap(({ node, isMaintained }) =>
      isMaintained === true ? node : [],
    );
    if (maintained.length > 0 && explainingMaintenance(cluster.verdict) === null)
      sentences.push(t('why.maintenance', { nodes: maintained.join(', ') }));
    return sentences.join(between);
  };
};

export const Verdict = ({ cluster, history }: { cluster: ClusterDto; history: RoleHistory | undefined }) => {
  const sentence = useSentence();
  const lede = useLede();
  const { level, summary, diagnosis } = cluster.verdict;
  const said = sentence(cluster);
  const isOfLeader = level === 'healthy' && diagnosis === null && said !== '';
  return (
    <Lead
      glyph={LEVEL_GLYPH[level]}
      headline={isOfLeader ? said : <Sentences texts={[summary.title]} />}
      className="min-w-[min(100%,640px)] flex-1"
    >
      <div className="lede col-start-2 mt-1" data-testid="lede">
        {isOfLeader ? <Sentences texts={summary.cause} /> : <SummaryLines summary={summary} />}
        <p>
          {!isOfLeader && said} {lede(cluster, history)}
        </p>
      </div>
      <Basis cluster={cluster} />
      {cluster.missingMembers.length + cluster.droppedMembers.length > 0 && (
        <MissingMembers cluster={cluster} />
      )}
      <ClusterActions cluster={cluster} />
    </Lead>
  );
};
