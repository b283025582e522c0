import type { RulesService, RuleView } from '#lib/alerting/service/services.ts';
import { projectionFromJson } from '#lib/events/projection.ts';
import type { Projection } from '#lib/events/projection.ts';
import type { HistoryReads } from '#lib/events/service/history.ts';
import type { SelectSeries } from '#lib/metrics/service/samples.ts';
import type { Clock } from '#lib/model/time.ts';
import type { StateLog } from '#lib/storage/state-log.ts';
import type { VersionedRepository } from '#lib/storage/versioned-repository.ts';

import { overrideWarnings } from '../overrides/warnings.ts';
import { groupKey } from '../rule.ts';
import type { GroupSettings, Rule, RuleDraft } from '../rule.ts';
import { groupView, rulesAt } from './past-rules.ts';
import { UI_SETTINGS } from './rule-groups.ts';
import type { RuleManager } from './rule-manager.ts';

export interface RulesServiceOptions extends Pick<RulesService, 'defaults' | 'edit' | 'preview' | 'example'> {
  readonly clock: Clock;
  readonly log: StateLog;
  readonly manager: Pick<RuleManager, 'groups' | 'stateOf' | 'evaluationOf'>;
  readonly rules: VersionedRepository<RuleDraft>;
  readonly groups: VersionedRepository<GroupSettings>;
  /** What is wrong with rule files. */
  readonly problems: () => readonly string[];
  readonly history: () => HistoryReads;
  readonly select: SelectSeries;
  readonly projection: () => Projection;
  readonly receiverNames: () => ReadonlySet<string>;
}

export const createRulesService = (options: RulesServiceOptions): RulesService => {
  const { clock, log, manager, rules, groups, history } = options;
  const versionOf = (group: string): number => groups.get(group)?.version ?? 0;

  const viewOf = (rule: Rule): RuleView => {
    const { health, error, evaluatedAt, evaluationMs, alerts } = manager.stateOf(rule.id);
    const version = rules.get(rule.id);
    return {
      rule,
      health,
      error,
      evaluatedAt,
      evaluationMs,
      alerts: [...alerts.values()].filter((alert) => alert.state !== 'resolved'),
      changedAt: version?.at ?? null,
      actor: version?.actor ?? null,
    };
  };

  return {
    list: () => ({
      at: clock.wall(),
      groups: manager
        .groups()
        .map((group) =>
          groupView(
            group,
            group.source === 'ui' ? versionOf(groupKey(group.folder, group.name)) : 1,
            manager.evaluationOf(group),
            viewOf,
          ),
        ),
      problems: options.problems(),
    }),
    listAt: async (at) => {
      await log.settle(at);
      const projection = projectionFromJson(await history().projectionAt(at));
      return rulesAt(at, history(), options.select, projection);
    },
    group: (name) => ({ version: versionOf(name), settings: groups.get(name)?.draft ?? UI_SETTINGS }),
    versions: (id) => history().versions('rules', id),
    groupVersions: (name) => history().versions('ruleGroups', name),
    overrideWarnings: () => {
      const receivers = options.receiverNames();
      return manager
        .groups()
        .flatMap((group) => group.rules)
        .map((rule) => ({
          id: rule.id,
          warnings: overrideWarnings(rule, options.projection().clusters, receivers),
        }))
        .filter(({ warnings }) => warnings.length > 0);
    },
    defaults: options.defaults,
    edit: options.edit,
    preview: options.preview,
    example: options.example,
  };
};
