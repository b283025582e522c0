import { consequenceOf, detailOf } from '#lib/consensus/verdict/consequence.ts';
import type { ClusterStatus, DiagnosisStatus, NodeStatus, Summary } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { CAUSES, findingIn, refusalIn } from '#lib/model/clusters/finding.ts';
import type { CauseKind } from '#lib/model/clusters/finding.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Text } from '#lib/model/text.ts';

import { isBad } from '../incidents/troubles.ts';
import { dependencyStep, nodeCause } from './node-cause.ts';
import type { Cause } from './node-cause.ts';
import { concise, isSilent, namesIn, subjectsOf } from './sentences.ts';

export type NodeLookup = (id: NodeId) => NodeStatus | undefined;

/** Findings that a diagnosis says better. */
const SYMPTOMS: readonly string[] = [
  'withheld',
  'down',
  'suspect',
  'condition',
  'recovering',
  'unheard',
  'disagrees',
  'links',
  'lagging',
  'unread',
  'contested',
] satisfies CauseKind[];

/** A diagnosis takes some seconds to end. It doesn't count once a node that it would restart is up, or the cluster is healthy. */
export const currentDiagnosis = (
  { diagnosis, level }: ClusterStatus,
  nodeOf: NodeLookup,
): DiagnosisStatus | null => {
  if (diagnosis === undefined || (level === 'healthy' && diagnosis.isQuiet !== true)) return null;
  const restarted = diagnosis.next?.code.startsWith('next.restart') === true ? namesIn(diagnosis.next) : [];
  const nodes = diagnosis.nodes.flatMap((id) => nodeOf(id) ?? []);
  return nodes.some((node) => !isSilent(node) && restarted.includes(node.name)) ? null : diagnosis;
};

/** The verdict on a job may be about a silent rack or zone. That is its cause, and its `why` tells of the other nodes. */
export const placeCauseOf = ({ sentence }: ClusterStatus): Text | null =>
  'place' in sentence.params ? detailOf(sentence) : null;

/** Why a cluster isn't well, and what to do. @param failed its members that are */
export const clusterCause = (
  cluster: ClusterStatus,
  failed: readonly NodeStatus[],
  nodeOf: NodeLookup,
): Cause => {
  const { why, findings = [] } = cluster;
  const place = placeCauseOf(cluster);
  if (place !== null) return { cause: [place], next: message('next.zone') };
  const diagnosis = currentDiagnosis(cluster, nodeOf);
  const down = failed.filter(({ state }) => state === 'down');
  const first = findings.find(({ kind }) => kind in CAUSES);
  const isExplained =
    diagnosis !== null &&
    diagnosis.isQuiet !== true &&
    (first === undefined || first.effect === 'none' || SYMPTOMS.includes(first.kind)) &&
    down.every(({ id }) => diagnosis.nodes.includes(id));
  const refusal = refusalIn(cluster);
  const [only, second] = down;
  const steps = [
    dependencyStep(cluster),
    first?.kind === 'slow-disk'
      ? message('next.slow-disk', { nodes: first.subjects.map((id) => nodeOf(id)?.name ?? id).join(', ') })
      : null,
    refusal === null || failed.length > 0 ? diagnosis?.next : null,
    refusal && message('next.refusal', { reason: refusal.reason }),
    only !== undefined && second === undefined ? nodeCause(only, []).next : null,
  ];
  return {
    cause: [...(isExplained || why === null ? [] : [why]), ...(diagnosis?.news ?? [])],
    next: steps.find((step) => step != null) ?? null,
  };
};

/** What the verdict means for clients, besides its few words. */
export const clusterImpact = (cluster: ClusterStatus, nodeOf: NodeLookup): Text[] => {
  const { sentence, why, level, quorum, members } = cluster;
  const isOfPlace = placeCauseOf(cluster) !== null;
  const detail = isOfPlace ? null : detailOf(sentence);
  if (detail !== null || level === 'unknown') return detail === null ? [] : [detail];
  if (quorum === null) {
    if (level === 'healthy' || level === 'lost') return [];
    const up = members.filter(({ node }) => ['up', 'recovering'].includes(nodeOf(node)?.state ?? '')).length;
    return [
      message('summary.nodes-up', { up, count: members.length }),
      ...(isOfPlace && why !== null ? [why] : []),
    ];
  }
  const { alive, voters, quorumSize, margin } = quorum;
  const votes = { alive: alive.optimistic, voters, quorumSize };
  if (level === 'lost')
    return findingIn(cluster, 'quorum-lost') === undefined ? [] : [message('summary.too-few', votes)];
  return [
    findingIn(cluster, 'no-spare') === undefined
      ? message('summary.margin', { margin: Math.max(0, margin.pessimistic) })
      : message('summary.just-enough', votes),
  ];
};

/** The present state of one cluster or job. */
export const clusterSummary = (cluster: ClusterStatus, nodeOf: NodeLookup): Summary => {
  const { name, level, sentence, members, findings = [] } = cluster;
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
      level === 'healthy' && currentDiagnosis(cluster, nodeOf) !== null
        ? message('headline.attention', { name })
        : consequenceOf(sentence),
    impact: clusterImpact(cluster, nodeOf),
    ...clusterCause(cluster, failed, nodeOf),
    subjects: [
      ...subjectsOf('cluster', [cluster, ...needed]),
      ...subjectsOf('node', [...new Set([...failed, ...named])]),
    ],
  });
};
