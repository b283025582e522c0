import type { SelectSeries } from '#lib/metrics/service/samples.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Sample } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';

import { namespaceOf } from '../rule.ts';
import type { RuleGroup } from '../rule.ts';
import type { RuleSample } from '../series.ts';

/** The result of the last evaluation of a rule group. */
export interface GroupEvaluation {
  readonly at: Ms;
  readonly durationMs: Ms;
  /** The number of rules that could not be evaluated. */
  readonly failed: number;
}

type Named = Pick<RuleGroup, 'file' | 'folder' | 'source' | 'name'>;

/** Three series per group, named after those of Prometheus. The event log records which rules failed. */
export const LAST_AT = 'quorate_rule_group_last_evaluation_timestamp_seconds';
const LAST_DURATION = 'quorate_rule_group_last_duration_seconds';
const LAST_FAILED = 'quorate_rule_group_last_failed_rules';

/** The `rule_group` label of a group: `<namespace>;<name>`, as in Prometheus. */
export const groupLabel = (group: Named): string => `${namespaceOf(group)};${group.name}`;

const named = (name: string, group: Named): Labels => ({ __name__: name, rule_group: groupLabel(group) });

export const evaluationSamples = (
  group: Named,
  { at, durationMs, failed }: GroupEvaluation,
): RuleSample[] => [
  { labels: named(LAST_AT, group), value: at / 1000 },
  { labels: named(LAST_DURATION, group), value: durationMs / 1000 },
  { labels: named(LAST_FAILED, group), value: failed },
];

/** The series that end when a group is removed. */
export const evaluationSeries = (group: RuleGroup): Labels[] =>
  [LAST_AT, LAST_DURATION, LAST_FAILED].map((name) => named(name, group));

/** Two evaluation intervals plus PromQL's lookback period. */
const lookbackMs = (group: RuleGroup): Ms => 2 * group.intervalMs + 300_000;

/** The last evaluation of each group up to a timestamp, by `groupLabel`, from the series of the group. */
export const evaluationsAt = async (
  select: SelectSeries,
  groups: readonly RuleGroup[],
  at: Ms,
): Promise<ReadonlyMap<string, GroupEvaluation>> => {
  const longestMs = Math.max(0, ...groups.map(lookbackMs));
  const newestOf = async (name: string): Promise<ReadonlyMap<string, Sample>> =>
    new Map(
      (await select(name, () => true, at - longestMs, at)).flatMap((series) => {
        const newest = series.samples.at(-1);
        return newest === undefined || newest.stale
          ? []
          : [[series.labels.rule_group ?? '', newest] as const];
      }),
    );
  const lastAt = await newestOf(LAST_AT);
  const lastDuration = await newestOf(LAST_DURATION);
  const lastFailed = await newestOf(LAST_FAILED);
  return new Map(
    groups.flatMap((group) => {
      const label = groupLabel(group);
      const [evaluated, duration, failed] = [
        lastAt.get(label),
        lastDuration.get(label),
        lastFailed.get(label),
      ];
      return evaluated === undefined ||
        duration === undefined ||
        failed === undefined ||
        evaluated.at < at - lookbackMs(group)
        ? []
        : [
            [
              label,
              {
                at: Math.round(evaluated.value * 1000),
                durationMs: duration.value * 1000,
                failed: failed.value,
              },
            ] as const,
          ];
    }),
  );
};
