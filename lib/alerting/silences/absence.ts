import { allNeedsOf } from '../rules/missing-samples.ts';
import { clustersNamedIn } from '../rules/missing-series.ts';

/** The series that change because a member is away, although its cluster works. */
const OF_ABSENCE =
  /^quorate_(?:cluster_(?:quorum_margin|voters|(?:missing|unreadable)_members|groups_under_replicated|leader_changes_total)|node_(?:state|suspicion_phi|silent_seconds)|probe_success|member_(?:role|applied_lag(?:_seconds)?|(?:un)?heard_by))$/;
/** These only select nodes or clusters. */
const OF_MEMBERSHIP = /^quorate_(?:cluster|member)_info$/;

/**
 * Tells whether an expression says no more than that members are away.
 * @returns the clusters that it names, which may be none; null: it reads something else
 */
export const absenceIn = (expr: string): readonly string[] | null => {
  try {
    const names = allNeedsOf(expr, () => []).flatMap(({ selector: { name } }) =>
      OF_MEMBERSHIP.test(name) ? [] : name,
    );
    return names.length > 0 && names.every((name) => OF_ABSENCE.test(name)) ? clustersNamedIn(expr) : null;
  } catch {
    return null; // the rule reports its own error
  }
};
