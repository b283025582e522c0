import { nodeClusters } from '#lib/alerting/node-clusters.ts';
import type { Topology } from '#lib/alerting/node-clusters.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';
import { systemOf } from '#lib/systems/registry.ts';

import { declarationOf } from '../builtin-rules.ts';
import type { Rule } from '../rule.ts';
import { overridden } from './overrides.ts';

/** The forms that a rule takes because of overrides for some clusters, or because its severity depends on the cluster. */
export interface Variants {
  /** All of their expressions. */
  readonly expressions: readonly string[];
  /** The rule as it acts on a series or an alert. */
  readonly of: (labels: Labels) => Rule;
  /** Whether an active alert keeps its severity. Members come and go during an outage, and that must not end its alert. */
  readonly keepsSeverity: (labels: Labels) => boolean;
}

const clustersOf = (labels: Labels, topology: Topology): readonly string[] =>
  labels.cluster !== undefined && topology.clusters.has(labels.cluster)
    ? [labels.cluster]
    : nodeClusters(topology, { node: labels.node ?? labels.target ?? '', instance: labels.instance ?? '' });

/** The nodes of a job, or of a system that isn't recognized, are checks: nothing says that one can stand in for another. */
const isChecked = (id: string, { clusters }: Topology): boolean =>
  clusters.has(id) && systemOf(clusters.get(id)?.system ?? '') === null;

const hasPeers = (own: readonly string[], { node }: Labels, topology: Topology): boolean =>
  own.length > 0 &&
  own.every(
    (id) => !isChecked(id, topology) && topology.clusters.get(id)?.members.some((each) => each.node !== node),
  );

/** Null: the rule is the same for all clusters. A node that several clusters share is only changed for all of them together. */
export const variantsOf = (rule: Rule, topology: () => Topology): Variants | null => {
  const all = [...(rule.givenOverrides ?? []), ...(rule.overrides ?? [])];
  const scoped = all.filter(({ clusters }) => clusters !== undefined);
  const isGraded =
    declarationOf(rule)?.isWarningAmongPeers === true &&
    !all.some(({ clusters, severity }) => clusters === undefined && severity !== undefined);
  if (scoped.length === 0 && !isGraded) return null;
  const overridesFor = (own: readonly string[]) =>
    own.length === 0 ? [] : scoped.filter(({ clusters }) => own.every((id) => clusters?.includes(id)));
  const known = new Map<string, Rule>();
  // Two overrides of one cluster may each change another number.
  const expressions = new Set([rule.expr]);
  for (const override of scoped)
    for (const expr of Array.from(expressions)) expressions.add(overridden({ ...rule, expr }, override).expr);
  return {
    expressions: [...expressions],
    of: (labels) => {
      const own = clustersOf(labels, topology());
      const isWarning = isGraded && hasPeers(own, labels, topology());
      const key = `${isWarning} ${own.join()}`;
      const variant =
        known.get(key) ??
        overridesFor(own).reduce(overridden, isWarning ? overridden(rule, { severity: 'warning' }) : rule);
      known.set(key, variant);
      return variant;
    },
    keepsSeverity: (labels) => {
      const own = isGraded ? clustersOf(labels, topology()) : null;
      return (
        own !== null &&
        !own.some((id) => isChecked(id, topology())) &&
        overridesFor(own).every(({ severity }) => severity === undefined)
      );
    },
  };
};

/** The series that meet the threshold of their own cluster. */
export function* evaluateVariants<Series extends { readonly labels: Labels }>(
  { expressions, of }: Variants,
  evaluate: (expr: string) => Task<readonly Series[]>,
): Task<Series[]> {
  const found: Series[][] = [];
  for (const expr of expressions)
    found.push((yield* evaluate(expr)).filter(({ labels }) => of(labels).expr === expr));
  return found.flat();
}
