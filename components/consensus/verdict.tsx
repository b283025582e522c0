import { SubjectLead } from '#components/alerts/subject-lead.tsx';
import { ClusterActions } from '#components/maintenance/actions.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { Sentences } from '#components/summary/sentences.tsx';
import { SummaryLines } from '#components/summary/summary.tsx';
import { useBetween, useTranslate, useTranslations } from '#components/translations.tsx';
import type { ClusterDto } from '#lib/status/schema.ts';
import { sharedTerm } from '#lib/consensus/history/role-history.ts';
import { explainingMaintenance } from '#lib/model/clusters/finding.ts';
import { consensusHeadline, isUrgent, leaderSentences } from '#lib/status/summaries/consensus.ts';
import { wholeSeconds } from '#lib/view/format/time.ts';

import { Basis } from './basis.tsx';
import { MissingMembers } from './missing-members.tsx';
import type { RoleHistory } from './use-role-history.ts';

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
  const translate = useTranslate();
  const lede = useLede();
  const { mark, title, cause, isOfLeader } = consensusHeadline(cluster);
  return (
    <SubjectLead
      about={{ cluster: cluster.id }}
      mark={mark}
      keepsHeadline
      headline={isOfLeader ? translate(title) : <Sentences texts={[title]} />}
      className="min-w-[min(100%,640px)] flex-1"
      lede={
        <div className="lede col-start-2 mt-1" data-testid="lede">
          {isOfLeader ? <Sentences texts={cause} /> : <SummaryLines summary={cluster.verdict.summary} />}
          <p>
            {!isOfLeader && <Sentences texts={leaderSentences(cluster)} />} {lede(cluster, history)}
          </p>
        </div>
      }
    >
      <Basis cluster={cluster} />
      {cluster.missingMembers.length + cluster.droppedMembers.length > 0 && (
        <MissingMembers cluster={cluster} />
      )}
      <ClusterActions cluster={cluster} />
    </SubjectLead>
  );
};
