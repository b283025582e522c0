import { hasFinding } from '#lib/consensus/findings/lookup.ts';
import type { NodeLookup } from '#lib/consensus/findings/safe-step.ts';
import { causesIn } from '#lib/consensus/findings/stored.ts';
import { detailOf, headlineOf } from '#lib/consensus/findings/sentences/wording.ts';
import type { ClusterStatus, Summary } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { effectOf, findingsIn, stopsWrites } from '#lib/model/clusters/finding.ts';
import { faultIn } from '#lib/model/clusters/stated-fault.ts';
import type { Text } from '#lib/model/text.ts';

import { explain } from '../explain/explain.ts';
import type { Explanation } from '../explain/explain.ts';
import { isBad } from '../troubles/troubles.ts';
import { concise, subjectsOf } from './sentences.ts';

/** The verdict on a job may be about a silent rack or zone. That is its cause, and its `why` tells of the other nodes. */
export const placeCauseOf = (cluster: ClusterStatus): Text | null =>
  findingsIn(cluster)[0]?.kind === 'place-silent' ? (detailOf(cluster) ?? cluster.sentence) : null;

/** Whether the cause quotes the same error as the verdict, or names the fault that this error states. */
const isErrorTold = (cluster: ClusterStatus): boolean => {
  const { sentence, why } = cluster;
  const { error } = sentence.params;
  if (typeof error !== 'string' || why === null) return false;
  return why.params.error === error || (faultIn(error) ?? '') === causesIn(cluster)[0]?.kind;
};

/** The verdict in one sentence, without what its cause says. */
export const impactSentence = (cluster: ClusterStatus): Text =>
  isErrorTold(cluster) ? headlineOf(cluster) : cluster.sentence;

/** What the verdict means for clients, besides its few words. */
export const clusterImpact = (cluster: ClusterStatus, nodeOf: NodeLookup): Text[] => {
  const { why, quorum, members } = cluster;
  const effect = effectOf(cluster);
  const isOfPlace = placeCauseOf(cluster) !== null;
  const detail = isOfPlace || isErrorTold(cluster) ? null : detailOf(cluster);
  if (detail !== null || effect === 'hides') return detail === null ? [] : [detail];
  if (quorum === null) {
    if (effect === 'none' || stopsWrites(effect)) return [];
    const up = members.filter(({ node }) => ['up', 'recovering'].includes(nodeOf(node)?.state ?? '')).length;
    return [
      message('summary.nodes-up', { up, count: members.length }),
      ...(isOfPlace && why !== null ? [why] : []),
    ];
  }
  const { alive, voters, quorumSize, margin } = quorum;
  const votes = { alive: alive.optimistic, voters, quorumSize };
  if (stopsWrites(effect))
    return hasFinding(cluster, 'quorum-lost') ? [message('summary.too-few', votes)] : [];
  return [
    hasFinding(cluster, 'no-spare')
      ? message('summary.just-enough', votes)
      : message('summary.margin', { margin: Math.max(0, margin.pessimistic) }),
  ];
};

/** The present state of one cluster or job. */
export const clusterSummary = (
  cluster: ClusterStatus,
  nodeOf: NodeLookup,
  { cause, next, diagnosed }: Explanation = explain(cluster, nodeOf),
): Summary => {
  const { name, level, members, findings = [] } = cluster;
  const failed = level === 'healthy' ? [] : members.flatMap(({ node }) => nodeOf(node) ?? []).filter(isBad);
  const named = [
    ...findings.flatMap(({ subjects }) => subjects),
    ...(cluster.diagnosis?.nodes ?? []),
  ].flatMap((id) => nodeOf(id) ?? []);
  const needed = findings.flatMap(({ dependency }) =>
    dependency === undefined ? [] : { id: dependency, name: dependency },
  );
  return concise({
    title:
      level === 'healthy' && diagnosed.length > 0
        ? message('headline.attention', { name })
        : headlineOf(cluster),
    impact: clusterImpact(cluster, nodeOf),
    cause,
    next,
    subjects: [
      ...subjectsOf('cluster', [cluster, ...needed]),
      ...subjectsOf('node', [...new Set([...failed, ...named])]),
    ],
  });
};
