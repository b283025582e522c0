import { useTimes } from '#components/shell/use-times.ts';
import { Sentences } from '#components/summary/sentences.tsx';
import { useBetween, useTranslations } from '#components/translations.tsx';
import type { ClusterDto } from '#lib/status/schema.ts';
import { sharedTerm } from '#lib/consensus/history/role-history.ts';
import { isUrgent, leaderSentences } from '#lib/status/summaries/consensus.ts';
import { wholeSeconds } from '#lib/view/format/time.ts';

import type { RoleHistory } from './use-role-history.ts';

/** Since when the leader has led, who led before, and whether two members ever led the same term. */
const useSuccession = () => {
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
    return sentences.join(between);
  };
};

/** The present leader and the one before it, in sentences. */
export const Leadership = ({
  cluster,
  history,
}: {
  cluster: ClusterDto;
  history: RoleHistory | undefined;
}) => (
  <p className="mb-4 text-ink-2" data-testid="leadership">
    <Sentences texts={leaderSentences(cluster)} /> {useSuccession()(cluster, history)}
  </p>
);
