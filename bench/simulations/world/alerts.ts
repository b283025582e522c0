import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { SeriesBatch } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Expr } from '#lib/query/promql/ast.ts';
import { matcherTest } from '#lib/model/series/matcher.ts';
import { instantQuery, parsePromql } from '#lib/query/promql/promql.ts';
import type { Queryable } from '#lib/query/promql/value.ts';
import { runSync } from '#lib/model/task.ts';
import { evaluateGroup } from '#lib/alerting/rules/group.ts';
import type { GroupSurroundings, RuleState } from '#lib/alerting/rules/group.ts';
import { builtinRules } from '#lib/alerting/rules/builtin-rules.ts';
import type { Topology } from '#lib/alerting/node-clusters.ts';
import { variantsOf } from '#lib/alerting/rules/overrides/variants.ts';
import { vectorOf } from '#lib/alerting/rules/series.ts';
import { createTemplates } from '#lib/alerting/rules/template/alert-template.ts';

export interface FiringAlert {
  readonly rule: string;
  /** The affected node or cluster. */
  readonly subject: string;
  readonly isCritical: boolean;
  /** It says that its outages keep coming back, not that one goes on. */
  readonly isFlapping: boolean;
}

const CRITICAL = {
  ...builtinRules,
  rules: builtinRules.rules.filter(({ labels }) => labels.severity === 'critical'),
};
const TEMPLATES = createTemplates({
  externalLabels: {},
  externalUrl: '',
  *query(expr, at) {
    return vectorOf(yield* instantQuery(parsePromql(expr), { select: () => [] }, at));
  },
});
const EXPRESSIONS = new Map<string, Expr>(CRITICAL.rules.map(({ expr }) => [expr, parsePromql(expr)]));

/** Evaluates the built-in rules that can be critical on the series that a monitor writes. */
export class Alerts {
  static readonly intervalMs: Ms = CRITICAL.intervalMs;
  /** The newest value of each series, by name and labels. No critical rule looks further back. */
  readonly #series = new Map<string, Map<string, { readonly labels: Labels; readonly value: number }>>();
  #states: ReadonlyMap<string, RuleState> = new Map();

  write(batches: readonly SeriesBatch[]): void {
    for (const { values, stale } of batches) {
      for (const labels of stale) this.#named(labels).delete(labelsKey(labels));
      for (const { labels, value } of values) this.#named(labels).set(labelsKey(labels), { labels, value });
    }
  }

  evaluate(now: Ms, topology: Topology): void {
    const samples: Queryable = {
      select: (matchers) => {
        const name = matchers.find((matcher) => matcher.name === '__name__')?.value ?? '';
        const tests = matchers.map((matcher) => ({ name: matcher.name, holds: matcherTest(matcher) }));
        return [...(this.#series.get(name)?.values() ?? [])]
          .filter(({ labels }) => tests.every((test) => test.holds(labels[test.name] ?? '')))
          .map(({ labels, value }) => ({ labels, samples: [{ at: now, value, stale: false }] }));
      },
    };
    const around: GroupSurroundings = {
      query: (text, at) => instantQuery(EXPRESSIONS.get(text) ?? parsePromql(text), samples, at),
      write: () => undefined,
      mono: () => 0,
      templates: TEMPLATES,
      variantsOf: (rule) => variantsOf(rule, () => topology),
    };
    this.#states = runSync(evaluateGroup(CRITICAL, now, this.#states, around)).rules;
  }

  firing(): FiringAlert[] {
    return CRITICAL.rules.flatMap(({ id, name }) =>
      [...(this.#states.get(id)?.alerts.values() ?? [])]
        .filter(({ state }) => state === 'firing')
        .map(({ labels, held }) => ({
          isFlapping: held?.by === 'flapping',
          rule: name,
          subject: labels.node ?? labels.cluster ?? '',
          isCritical: labels.severity === 'critical',
        })),
    );
  }

  #named(labels: Labels) {
    const name = labels.__name__ ?? '';
    const series = this.#series.get(name) ?? new Map<string, { labels: Labels; value: number }>();
    this.#series.set(name, series);
    return series;
  }
}
