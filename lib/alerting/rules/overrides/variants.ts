import { nodeClusters } from '#lib/alerting/node-clusters.ts';
import type { Topology } from '#lib/alerting/node-clusters.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';

import type { Rule } from '../rule.ts';
import { overridden } from './overrides.ts';

/** The forms that a rule takes because of overrides for some clusters. */
export interface Variants {
  /** All of their expressions. */
  readonly expressions: readonly string[];
  /** The rule as it acts on a series or an alert. */
  readonly of: (labels: Labels) => Rule;
}

const clustersOf = (labels: Labels, topology: Topology): readonly string[] =>
  labels.cluster !== undefined && topology.clusters.has(labels.cluster)
    ? [labels.cluster]
    : nodeClusters(topology, { node: labels.node ?? labels.target ?? '', instance: labels.instance ?? '' });

/** Null: the rule is the same for all clusters. A node that several clusters share is only changed for all of them together. */
export const variantsOf = (rule: Rule, topology: () => Topology): Variants | null => {
  const scoped = [...(rule.givenOverrides ?? []), ...(rule.overrides ?? [])].filter(
    ({ clusters }) => clusters !== undefined,
  );
  if (scoped.length === 0) return null;
  const known = new Map<string, Rule>([['', rule]]);
  return {
    expressions: [...new Set([rule.expr, ...scoped.map((override) => overridden(rule, override).expr)])],
    of: (labels) => {
      const own = clustersOf(labels, topology());
      const variant =
        known.get(own.join()) ??
        scoped.filter(({ clusters }) => own.every((id) => clusters?.includes(id))).reduce(overridden, rule);
      known.set(own.join(), variant);
      return variant;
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
