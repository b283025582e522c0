import type { NodeLookup } from '#lib/consensus/findings/safe-step.ts';
import type { ClusterStatus, DiagnosisStatus, Inference } from '#lib/events/projection.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Text } from '#lib/model/text.ts';

import { isSilent } from '../troubles/troubles.ts';
import { named } from './account.ts';
import type { Account } from './account.ts';
import { reasonsOf, restarting } from './probed.ts';

/** Earlier releases stored all causes of a diagnosis as one. */
const inferencesIn = (diagnosis: DiagnosisStatus): readonly Inference[] => {
  const { findings, since, nodes, news = [], next = null, restarts = [], isQuiet = false } = diagnosis;
  const does = restarts.length > 0 ? 'restart' : 'start';
  return findings ?? [{ kind: 'diagnosis', subjects: nodes, since, why: news, next, does, isQuiet }];
};

/**
 * What the diagnosis has inferred about the members that matter. It takes some seconds to end, so it doesn't count once a node
 * that it would restart is up, or the cluster is healthy.
 */
export const inferredAccounts = (
  { diagnosis, level }: ClusterStatus,
  nodeOf: NodeLookup,
  matters: (id: NodeId) => boolean,
): Account[] =>
  (diagnosis === undefined ? [] : inferencesIn(diagnosis)).flatMap((inference) => {
    const { kind, since, why, next, does, isQuiet, isJoint } = inference;
    const some = inference.subjects.filter(matters);
    const subjects = isJoint === true ? inference.subjects : some;
    const nodes = subjects.flatMap((id) => nodeOf(id) ?? []);
    if (some.length === 0 || (level === 'healthy' && !isQuiet)) return [];
    if (does === 'restart' && !nodes.every(isSilent)) return [];
    const narrowed = (text: Text): Text =>
      subjects.length === inference.subjects.length || !('nodes' in text.params)
        ? text
        : { ...text, params: { ...text.params, ...named(nodes) } };
    const text = next && narrowed(next);
    const step = text && (does === 'restart' ? restarting(text, nodes) : { does, text });
    return { kind, subjects, since, why: [...why.map(narrowed), ...reasonsOf(nodes)], step, isQuiet };
  });
