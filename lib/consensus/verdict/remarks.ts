import type { StoredFinding } from '#lib/model/clusters/finding.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';
import type { Ms } from '#lib/model/time.ts';

import { reported } from '../findings/facts.ts';
import type { Facts, ReportedFacts } from '../findings/facts.ts';
import { KINDS } from '../findings/registry.ts';
import type { Finding, FindingKind } from '../findings/registry.ts';
import { isDirect } from '../findings/stored.ts';
import { sinceOf } from './planning.ts';
import { effectOfKind, rank } from './ranking.ts';

/** An impact is found within this time. */
const FOUND_MS: Ms = 20_000;
/** Writes that were under way at a fault may still succeed. */
const UNDER_WAY_MS: Ms = 2000;

/** The impacts that follow from the margin. */
const OF_MARGIN: readonly FindingKind[] = [
  'quorum-lost',
  'management-quorum-lost',
  'no-spare',
  'few-known-voters',
];

/** The finding of the last verdict that had all of its subjects. */
const coveredBy = ({ kind, subjects = [] }: Finding, { before }: Facts): StoredFinding | undefined =>
  before?.findings?.find(
    (each) =>
      each.kind === kind &&
      subjects.filter((node) => !each.subjects.includes(node)).length <= (each.moreSubjects ?? 0),
  );

/** When a cause last spread to another member, by the wall clock; undefined: never. */
export const extendedAt = (finding: Finding, facts: Facts): Ms | undefined => {
  if (facts.view === null || KINDS[finding.kind].role !== 'cause') return undefined;
  const known = coveredBy(finding, facts);
  if (known !== undefined) return known.extendedAt;
  return sinceOf(finding, facts) < facts.now ? Math.round(facts.now) : undefined;
};

/**
 * Asks the model of the quorum, as ok-to-stop does, whether the margin would be larger without a fault. The repair of a member
 * includes its links: the fault may be what breaks them, and nothing tells on which side of a partition a silent one would return.
 * @returns null if the impact doesn't follow from the model
 */
const repairTest = reported((facts: ReportedFacts, impact: Finding): ((fault: Finding) => boolean) | null => {
  const { view, nodes, liveness, uncounted, known } = facts;
  const { failsOver, isByView, needsMajority } = QUORUM[view.writes.quorum.rule];
  // The model can't bring back a leader that serves alone. Where nothing fails over, nothing else would help.
  const isLost = (node: NodeId): boolean =>
    !needsMajority && view.leader.state !== 'one' && known?.(node).role === 'leader';
  const isOfLeader = ({ subjects = [] }: Finding): boolean => subjects.some(isLost);
  if (!failsOver && nodes.some(({ node }) => isLost(node))) return isOfLeader;
  // A group that goes by its view has forgotten the members that left it.
  if (!OF_MARGIN.includes(impact.kind) || isByView) return null;
  const isSilent = (node: NodeId): boolean =>
    view.missed.includes(node) ||
    (!liveness(node).withheld && ['down', 'suspect'].includes(liveness(node).state));
  const marginWithout = (repaired: readonly NodeId[]): number =>
    view.outlook.marginWith(
      (node) => repaired.includes(node) || (!isSilent(node) && uncounted?.has(node) !== true),
      (...ends) => ends.some((node) => repaired.includes(node)),
    );
  const margin = marginWithout([]);
  const cut = view.cluster.brokenLinks.flatMap(({ from, to, by }) => (by === 'member' ? [from, to] : []));
  const helps = (fault: Finding): boolean => {
    const { kind, subjects = [] } = fault;
    // Its peers hear a member that only we can't reach, so it counts already.
    if (kind === 'withheld') return isOfLeader(fault);
    return (
      isOfLeader(fault) ||
      marginWithout(kind === 'links' ? cut.filter((node) => !isSilent(node)) : subjects) > margin
    );
  };
  return margin > 0 ? null : helps;
});

/** The last time at which the cluster is known to have been free of an impact, by the wall clock. */
const workedAt = (impact: Finding, facts: Facts): Ms => {
  const { clients, view, now } = facts;
  const foundAt = sinceOf(impact, facts);
  if (view === null || effectOfKind(impact) !== 'stops-writes') return foundAt - FOUND_MS;
  if (clients?.write != null) {
    const written = clients.write.recent.findLast(({ outcome }) => outcome === 'ok');
    return (written?.sentAt ?? -Infinity) + now - view.outlook.at;
  }
  return (view.stalled ? view.commit?.advancedAt : undefined) ?? foundAt - FOUND_MS;
};

/**
 * For an impact that comes about although enough members are left: whether the cluster kept working through a fault. A fault of
 * the leader or of half of the members may take its time to do harm.
 */
const isEarlier = (finding: Finding, impact: Finding, facts: Facts): boolean => {
  const kind = KINDS[impact.kind];
  const { subjects = [] } = finding;
  const needed = [facts.view?.leader.node, ...(impact.subjects ?? [])];
  const isOfFew = subjects.length > 0 && 2 * subjects.length < facts.nodes.length;
  if (kind.role !== 'impact' || kind.needsNewCause?.(impact) !== true) return false;
  if (!isOfFew || subjects.some((node) => needed.includes(node))) return false;
  const since = extendedAt(finding, facts) ?? sinceOf(finding, facts);
  return coveredBy(finding, facts)?.isEarlier ?? since < workedAt(impact, facts) - UNDER_WAY_MS;
};

/** A cause is what, if repaired, would lessen the impact. This marks the other faults of members as remarks. */
export const withRemarks = (findings: readonly Finding[], facts: Facts): readonly Finding[] => {
  const [impact] = rank(findings).impacts;
  const faults = findings.filter(({ kind, subjects = [] }) => {
    const { role, effect } = KINDS[kind];
    return role === 'cause' && effect !== 'none' && (subjects.length > 0 || kind === 'links');
  });
  const helps = impact && repairTest(facts, impact);
  const useful = helps == null ? [] : faults.filter((fault) => fault.basis !== 'coincident' && helps(fault));
  // What a member has stated says how to bring it back.
  const needed = useful.flatMap(({ kind, subjects = [] }) => (kind === 'down' ? subjects : []));
  const isUseful = (fault: Finding): boolean =>
    useful.includes(fault) ||
    (isDirect(fault) && fault.subjects?.some((node) => needed.includes(node)) === true);
  return findings.map((finding) => {
    if (!faults.includes(finding)) return finding;
    if (impact !== undefined && isEarlier(finding, impact, facts))
      return { ...finding, isRemark: true, isEarlier: true };
    // If no single repair helps, the model doesn't tell them apart.
    const isBeside = finding.basis === 'coincident' || (useful.length > 0 && !isUseful(finding));
    return isBeside ? { ...finding, isRemark: true } : finding;
  });
};
