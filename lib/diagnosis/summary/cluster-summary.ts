import { hasFinding } from '#lib/consensus/findings/lookup.ts';
import { splitStep } from '#lib/consensus/findings/one-writer.ts';
import type { NodeLookup } from '#lib/consensus/findings/safe-step.ts';
import {
  causesIn,
  isDirect,
  isSymptom,
  isUnexplained,
  namesCause,
  nextStepFor,
} from '#lib/consensus/findings/stored.ts';
import { detailOf, headlineOf } from '#lib/consensus/verdict/wording.ts';
import type { ClusterStatus, DiagnosisStatus, NodeStatus, Summary } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { effectOf, findingsIn, stopsWrites } from '#lib/model/clusters/finding.ts';
import type { ShownFinding } from '#lib/model/clusters/finding.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { faultIn } from '#lib/model/clusters/stated-fault.ts';
import type { Text } from '#lib/model/text.ts';

import { isBad } from '../incidents/troubles.ts';
import { ownCause, restartStep, returnStep } from './node-cause.ts';
import type { Cause } from './node-cause.ts';
import { quotesOf } from './own-words.ts';
import { concise, isSilent, namesIn, subjectsOf } from './sentences.ts';

const OF_RIVALS = ['next.split-brain', 'next.rivals'];

/** A diagnosis takes some seconds to end. It doesn't count once a node that it would restart is up, or the cluster is healthy. */
export const currentDiagnosis = (cluster: ClusterStatus, nodeOf: NodeLookup): DiagnosisStatus | null => {
  const { diagnosis, level } = cluster;
  if (diagnosis === undefined || (level === 'healthy' && diagnosis.isQuiet !== true)) return null;
  const restarted = (diagnosis.restarts ?? []).flatMap((id) => nodeOf(id) ?? []);
  if (!restarted.every(isSilent)) return null;
  const { next } = diagnosis;
  if (next === null) return diagnosis;
  if (restarted.length > 0) return { ...diagnosis, next: restartStep(next, restarted, [cluster]) };
  const leaders = cluster.members.flatMap(({ node, role }) => (role === 'leader' ? node : []));
  const split =
    OF_RIVALS.includes(next.code) && leaders.length > 1
      ? splitStep({ cluster, subjects: leaders, nodeOf })
      : null;
  const named = diagnosis.nodes
    .flatMap((id) => nodeOf(id) ?? [])
    .filter(({ name }) => namesIn(next).includes(name));
  return { ...diagnosis, next: split ?? returnStep(next, named, [cluster]) };
};

/** The verdict on a job may be about a silent rack or zone. That is its cause, and its `why` tells of the other nodes. */
export const placeCauseOf = (cluster: ClusterStatus): Text | null =>
  findingsIn(cluster)[0]?.kind === 'place-silent' ? (detailOf(cluster) ?? cluster.sentence) : null;

/** A symptom that a member reports says what is wrong, but another cause may say what to do. */
const isBareState = (cause: ShownFinding): boolean =>
  cause.state !== undefined && isSymptom(cause) && isUnexplained(cause);

/** The step for the best evidence: what the system itself says, then the diagnosis, and last the bare symptoms. */
const nextStep = (
  cluster: ClusterStatus,
  diagnosis: DiagnosisStatus | null,
  [only, second]: readonly NodeStatus[],
  nodeOf: NodeLookup,
): Text | null => {
  const stepsFor = (findings: readonly ShownFinding[]): (Text | null)[] =>
    findings.map((finding) => nextStepFor(finding, cluster, nodeOf));
  const findings = findingsIn(cluster).filter(({ isEarlier }) => isEarlier !== true);
  const causes = causesIn(cluster).filter(({ effect }) => effect !== 'none');
  const felt = findings.filter(({ effect }) => effect === 'harms-data');
  const stated = [
    ...findings.filter(namesCause),
    ...causes.slice(0, 1).filter((cause) => !isSymptom(cause) || cause.state?.remedy !== undefined),
  ];
  // If every member refuses it, the login explains why they can't be read.
  const logins = findings.filter(
    ({ kind, subjects }) => kind === 'login-refused' && subjects.length === cluster.members.length,
  );
  const steps = [
    ...stepsFor(stated.filter((finding) => !isUnexplained(finding))),
    ...stepsFor(stated),
    // A member that is down comes first, since the next failure may stop the cluster.
    ...(only === undefined ? stepsFor(felt) : []),
    diagnosis?.next,
    only !== undefined && second === undefined ? ownCause(only, [cluster]).next : null,
    ...(stopsWrites(effectOf(cluster)) ? [] : stepsFor(logins)),
    ...stepsFor(causes.filter((cause) => !isBareState(cause))),
    ...stepsFor(causes),
    ...stepsFor(findings),
  ];
  return steps.find((step) => step != null) ?? null;
};

/** The members whose faults the cluster has kept working through. */
const earlierFailed = (cluster: ClusterStatus): NodeId[] => [
  ...new Set(findingsIn(cluster).flatMap(({ isEarlier, subjects }) => (isEarlier === true ? subjects : []))),
];

/** A diagnosis without what it says about earlier faults; null: nothing is left. */
const withoutEarlier = (cluster: ClusterStatus, nodeOf: NodeLookup): DiagnosisStatus | null => {
  const diagnosis = currentDiagnosis(cluster, nodeOf);
  const earlier = earlierFailed(cluster).map((id) => nodeOf(id)?.name ?? id);
  if (diagnosis === null || earlier.length === 0) return diagnosis;
  const isNew = (text: Text): boolean => namesIn(text).some((name) => !earlier.includes(name));
  const { news, next } = diagnosis;
  if (!news.some(isNew)) return null;
  return {
    ...diagnosis,
    // A sentence without names qualifies the one before it.
    news: news.filter((text, i) => isNew(namesIn(text).length > 0 ? text : (news[i - 1] ?? text))),
    next: next !== null && isNew(next) ? next : null,
  };
};

/** The diagnosis, unless it only guesses at the fault of members that respond, and that state or show it themselves. */
const inferredFor = (cluster: ClusterStatus, nodeOf: NodeLookup): DiagnosisStatus | null => {
  const diagnosis = withoutEarlier(cluster, nodeOf);
  const [first] = causesIn(cluster);
  if (diagnosis === null || first === undefined || !isDirect(first)) return diagnosis;
  const isTold = (id: NodeId): boolean => {
    const node = nodeOf(id);
    // Kubernetes knows more than a closed port tells.
    if (causesIn(cluster).some(({ pods }) => pods?.some((each) => each.node === id))) return true;
    const isGone = node?.state === 'down' && node.failure === undefined;
    return node === undefined || (!isGone && (first.subjects.length === 0 || first.subjects.includes(id)));
  };
  // Those that only miss such a member have no fault of their own.
  const isWell = (id: NodeId): boolean =>
    nodeOf(id)?.state === 'up' && (nodeOf(id)?.conditions ?? []).length === 0;
  const { nodes } = diagnosis;
  return nodes.every((id) => isTold(id) || (isWell(id) && nodes.some(isTold))) ? null : diagnosis;
};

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

/** Why a cluster isn't well, and what to do. @param failed its members that are */
export const clusterCause = (
  cluster: ClusterStatus,
  failed: readonly NodeStatus[],
  nodeOf: NodeLookup,
): Cause => {
  const { why } = cluster;
  const place = placeCauseOf(cluster);
  if (place !== null) return { cause: [place], next: message('next.zone') };
  const diagnosis = inferredFor(cluster, nodeOf);
  const earlier = earlierFailed(cluster);
  const down = failed.filter(({ id, state }) => state === 'down' && !earlier.includes(id));
  const [first] = causesIn(cluster);
  const isExplained =
    diagnosis !== null &&
    diagnosis.isQuiet !== true &&
    effectOf(cluster) !== 'harms-data' &&
    (first === undefined || first.effect === 'none' || isSymptom(first)) &&
    down.every(({ id }) => diagnosis.nodes.includes(id));
  const [best, ...rest] = [...(isExplained || why === null ? [] : [why]), ...(diagnosis?.news ?? [])];
  const { own = [], other = [] } = Object.groupBy(
    cluster.members.filter(({ node, words }) => words !== undefined && !earlier.includes(node)),
    ({ node }) => (first?.subjects.includes(node) === true ? 'own' : 'other'),
  );
  const names = earlier.map((id) => nodeOf(id)?.name ?? id);
  return {
    cause: [
      ...(best === undefined ? [] : [best]),
      ...quotesOf(own, nodeOf),
      ...rest,
      // Beside a member that is down, the others only say that they miss it.
      ...(down.length > 0 || effectOf(cluster) === 'none' ? [] : quotesOf(other, nodeOf)),
      ...(names.length === 0 ? [] : [message('why.earlier', { nodes: names.join(', ') })]),
    ],
    next: nextStep(cluster, diagnosis, down, nodeOf),
  };
};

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
export const clusterSummary = (cluster: ClusterStatus, nodeOf: NodeLookup): Summary => {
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
      level === 'healthy' && currentDiagnosis(cluster, nodeOf) !== null
        ? message('headline.attention', { name })
        : headlineOf(cluster),
    impact: clusterImpact(cluster, nodeOf),
    ...clusterCause(cluster, failed, nodeOf),
    subjects: [
      ...subjectsOf('cluster', [cluster, ...needed]),
      ...subjectsOf('node', [...new Set([...failed, ...named])]),
    ],
  });
};
