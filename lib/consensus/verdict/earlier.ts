import type { StoredFinding } from '#lib/model/clusters/finding.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Facts } from '../findings/facts.ts';
import { KINDS } from '../findings/registry.ts';
import type { Finding } from '../findings/registry.ts';
import { isDirect } from '../findings/stored.ts';
import { sinceOf } from './planning.ts';
import { effectOfKind, rank } from './ranking.ts';

/** An impact is found within this time. */
const FOUND_MS: Ms = 20_000;
/** Writes that were under way at a fault may still succeed. */
const UNDER_WAY_MS: Ms = 2000;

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

/** Where nothing fails over, only the primary explains that there is none. A replica's own fault would outrank it. */
const withPrimaryFirst = (
  findings: readonly Finding[],
  { view, nodes, known }: Facts,
): readonly Finding[] => {
  if (view === null || view.leader.state === 'one' || QUORUM[view.writes.quorum.rule].failsOver)
    return findings;
  const isPrimary = (node: NodeId): boolean => known?.(node).role === 'leader';
  if (!nodes.some(({ node }) => isPrimary(node))) return findings;
  return findings.map((finding) =>
    isDirect(finding) && finding.subjects?.some(isPrimary) === false
      ? { ...finding, isEarlier: true }
      : finding,
  );
};

/**
 * Marks the faults through which the cluster kept working, since they don't explain what has happened later. A fault of the
 * leader or of half of the members may take its time to do harm, so it stays a cause.
 */
export const withEarlier = (findings: readonly Finding[], facts: Facts): readonly Finding[] => {
  const [impact] = rank(findings).impacts;
  const kind = impact && KINDS[impact.kind];
  if (impact === undefined || kind?.role !== 'impact' || kind.needsNewCause?.(impact) !== true)
    return withPrimaryFirst(findings, facts);
  const needed = [facts.view?.leader.node, ...(impact.subjects ?? [])];
  const until = workedAt(impact, facts) - UNDER_WAY_MS;
  return withPrimaryFirst(findings, facts).map((finding) => {
    const { role, effect } = KINDS[finding.kind];
    const { subjects = [] } = finding;
    const isOfFew = subjects.length > 0 && 2 * subjects.length < facts.nodes.length;
    if (role !== 'cause' || effect === 'none' || !isOfFew || subjects.some((node) => needed.includes(node)))
      return finding;
    const isEarlier =
      coveredBy(finding, facts)?.isEarlier ?? (extendedAt(finding, facts) ?? sinceOf(finding, facts)) < until;
    return isEarlier ? { ...finding, isEarlier } : finding;
  });
};
