import { findingIn } from '#lib/consensus/findings/lookup.ts';
import { safeStep } from '#lib/consensus/findings/safe-step.ts';
import type { NodeLookup } from '#lib/consensus/findings/safe-step.ts';
import { isDirect } from '#lib/consensus/findings/stored.ts';
import type { ClusterStatus, NodeStatus, Summary } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { effectOf, findingsIn, isRemark } from '#lib/model/clusters/finding.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Text } from '#lib/model/text.ts';

import { isBad, isSilent } from '../troubles/troubles.ts';
import { subjectsIn } from './account.ts';
import type { Account } from './account.ts';
import { inferredAccounts } from './inferred.ts';
import { judgedAccounts, linkAccounts, ownFindings, placeAccounts } from './judged.ts';
import type { Judged } from './judged.ts';
import { quotesOf } from './own-words.ts';
import { probedAccounts } from './probed.ts';
import { remarksOn } from './remarks.ts';

const OF_LINKS = ['partition', 'one-way'];

export type Cause = Pick<Summary, 'cause' | 'next'>;

export interface Explanation extends Cause {
  /** The findings that `cause` names, the best one first. */
  readonly causes: readonly Account[];
  /** What the probes of nodes and the inference have found, including what is quiet and so no cause. */
  readonly diagnosed: readonly Account[];
}

/** Narrows an explanation to some failed members. */
interface Focus {
  readonly nodes: readonly NodeStatus[];
  /** All their clusters, none of which the step may harm. */
  readonly clusters?: readonly ClusterStatus[];
}

/** The faults to explain. */
interface Scope {
  readonly judged: Judged;
  /** The members that their probes have found unwell. */
  readonly failed: readonly NodeStatus[];
  readonly matters: (id: NodeId) => boolean;
}

/** Whether nobody hears a node, which is why its links seem broken. */
const isUnheard = (node: NodeStatus | undefined): boolean =>
  node !== undefined && isSilent(node) && !node.flags.includes('withheld');

/** The faults whose repair would lessen the impact. The verdict has asked the model of the quorum, and marked the rest. */
const scopeOf = (cluster: ClusterStatus, nodeOf: NodeLookup): Scope => {
  const { remarks = [], others = [] } = Object.groupBy(findingsIn(cluster), (each) =>
    isRemark(each) ? 'remarks' : 'others',
  );
  const causing = subjectsIn(others.filter((each) => isDirect(each) || each.kind === 'down'));
  const aside = new Set(
    remarks.flatMap(({ basis, isEarlier, subjects }) =>
      basis === 'coincident' ? [] : subjects.filter((id) => isEarlier === true || !causing.has(id)),
    ),
  );
  const members = cluster.level === 'healthy' ? [] : cluster.members;
  const isHidden = effectOf(cluster) === 'hides';
  // The verdict tells of suspects, and quotes the errors of members if they keep it from judging.
  const failed = members
    .flatMap(({ node }) => nodeOf(node) ?? [])
    .filter((node) => isBad(node) && node.state !== 'suspect' && !(isHidden && node.failure !== undefined));
  const matters = (id: NodeId): boolean => !aside.has(id);
  return {
    judged: judgedAccounts(cluster, others, nodeOf),
    failed: failed.filter(({ id }) => matters(id)),
    matters,
  };
};

const focusedOn = ({ nodes }: Focus, cluster: ClusterStatus, nodeOf: NodeLookup): Scope => {
  const ids = new Set(nodes.map(({ id }) => id));
  const judged = judgedAccounts(cluster, ownFindings(cluster, nodes), nodeOf);
  return { judged, failed: nodes, matters: (id) => ids.has(id) };
};

/**
 * Each fault once, by its best evidence: what a member states, then what the diagnosis infers, then what its probes measure. A
 * symptom is told only if no fault is known.
 */
const faultsIn = (
  cluster: ClusterStatus,
  { judged, failed, matters }: Scope,
  nodeOf: NodeLookup,
  isWhole: boolean,
): { readonly faults: Account[]; readonly diagnosed: Account[] } => {
  const findings = findingsIn(cluster);
  const withPod = new Set(findings.flatMap(({ pods = [] }) => pods.map(({ node }) => node)));
  const isGone = (id: NodeId): boolean => nodeOf(id)?.state === 'down' && nodeOf(id)?.failure === undefined;
  // That a process is gone adds to its root cause, unless Kubernetes has told of that.
  const isRooted = (id: NodeId): boolean =>
    withPod.has(id) ||
    (!isGone(id) && judged.roots.some(({ subjects }) => subjects.length === 0 || subjects.includes(id)));
  const unwell = new Set(failed.map(({ id }) => id));

  const areLinksAside = findings.some((each) => each.kind === 'links' && isRemark(each));
  const place = placeAccounts(cluster, failed, isWhole);
  const placed = subjectsIn(place);
  const { inferred = [], quiet = [] } = Object.groupBy(
    inferredAccounts(cluster, nodeOf, (id) => matters(id) && !placed.has(id))
      .filter(
        ({ kind, subjects }) =>
          !areLinksAside || !OF_LINKS.includes(kind) || subjects.some((id) => unwell.has(id)),
      )
      // Members that only miss one with a root cause have no fault of their own.
      .filter(
        ({ subjects }) => !subjects.some(isRooted) || subjects.some((id) => unwell.has(id) && !isRooted(id)),
      ),
    ({ subjects, isQuiet }) =>
      isQuiet === true && !subjects.some((id) => unwell.has(id)) ? 'quiet' : 'inferred',
  );
  // The port of a member that receives a copy of the data is closed, but the others know that it is joining.
  const told = subjectsIn([...inferred, ...place, findingIn(cluster, 'recovering') ?? { subjects: [] }]);
  const probed = probedAccounts(
    failed.filter(({ id }) => !told.has(id) && !isRooted(id)),
    cluster.system === 'heartbeats',
  );
  const links = linkAccounts(
    cluster,
    judged.all.find(({ kind, step }) => kind === 'links' && step !== null),
    (...ends) =>
      ends.some((id) => isRooted(id) || isUnheard(nodeOf(id))) ||
      inferred.some(({ subjects }) => ends.every((id) => subjects.includes(id))),
  );
  const faults = [...place, ...judged.leading, ...inferred, ...probed, ...links, ...judged.further];
  const diagnosed = [...inferred, ...probed, ...quiet];
  if (faults.some(({ why }) => why.length > 0)) return { faults, diagnosed };
  // A wrong clock on a member that works explains nobody else's trouble.
  const named = subjectsIn(findings.filter(({ effect }) => effect !== 'none'));
  const related = quiet.filter(
    ({ kind, subjects }) =>
      cluster.level === 'healthy' || kind === 'restart' || subjects.some((id) => named.has(id)),
  );
  const symptoms = judged.symptom === undefined ? [] : [{ ...judged.symptom, step: null }];
  return { faults: [...faults, ...symptoms, ...related], diagnosed };
};

/** The settings that findings name, without their values. */
const changedSettingsIn = (cluster: ClusterStatus): Text[] =>
  [...new Set(findingsIn(cluster).flatMap((each) => (isRemark(each) ? [] : (each.setting ?? []))))].map(
    (setting) => message('why.setting-changed', { setting }),
  );

/** Chooses the causes of a cluster's trouble from all its findings, and the step of the first one that has any. */
export const explain = (cluster: ClusterStatus, nodeOf: NodeLookup, focus?: Focus): Explanation => {
  const scope = focus === undefined ? scopeOf(cluster, nodeOf) : focusedOn(focus, cluster, nodeOf);
  const { judged, failed, matters } = scope;
  const { faults, diagnosed } = faultsIn(cluster, scope, nodeOf, focus === undefined);
  const causes = faults.filter(({ why }) => why.length > 0);
  const [best, ...rest] = causes;
  // Earlier releases stored only one sentence.
  const stored =
    focus !== undefined || findingsIn(cluster).some(({ why }) => why) ? [] : [cluster.why ?? []].flat();
  const { own = [], other = [] } = Object.groupBy(
    cluster.members.filter(
      ({ node, words }) => words !== undefined && (matters(node) || best?.subjects.includes(node)),
    ),
    ({ node }) => ([best, judged.symptom].some((each) => each?.subjects.includes(node)) ? 'own' : 'other'),
  );
  // Beside a member that is down, the others only say that they miss it.
  const quoted = failed.some(({ state }) => state === 'down') || effectOf(cluster) === 'none' ? [] : other;
  const chosen = [...faults, ...judged.all].find(({ step }) => step !== null);
  return {
    cause: [
      ...(best?.why ?? stored),
      ...(focus === undefined ? changedSettingsIn(cluster) : []),
      ...quotesOf(own, nodeOf),
      ...rest.flatMap(({ why }) => why),
      ...quotesOf(quoted, nodeOf),
      ...(focus === undefined ? remarksOn(cluster, subjectsIn(causes), nodeOf) : []),
    ],
    next:
      chosen?.step == null
        ? null
        : safeStep(chosen.step, chosen.actsOn ?? chosen.subjects, focus?.clusters ?? [cluster], nodeOf),
    causes,
    diagnosed,
  };
};
