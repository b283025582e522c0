import type { GroupSettingsDto, PreviewDto, RuleDraftDto } from '#lib/alerting/rules/api/schema.ts';
import type { WrittenOverride } from '#lib/model/alerts/rule-override.ts';
import { conditionOf, queryOf } from '#lib/model/rules/condition.ts';
import { criticalLevelOf } from '#lib/model/rules/levels.ts';

import { usePreview } from './use-preview.ts';
import type { Previewed } from './use-preview.ts';

export interface Results extends Previewed {
  /** Whether the draft has an expression, with its threshold. */
  readonly isComplete: boolean;
  /** Until it has a threshold: the values of its query. */
  readonly values: PreviewDto | undefined;
  /** The same as `preview`, past the critical threshold. */
  readonly critical: PreviewDto | undefined;
}

/** What a draft does at the page's time, and would have done in its range. */
export const useResults = (
  draft: RuleDraftDto,
  overrides: WrittenOverride[] | undefined,
  group: GroupSettingsDto,
  spanMs: number,
  now: number,
): Results => {
  const condition = conditionOf(draft.expr);
  const isComplete = draft.expr.trim() !== '' && condition?.threshold !== '';
  const bare =
    isComplete || condition === null
      ? null
      : ({
          ...draft,
          kind: 'record',
          expr: queryOf(condition.subject),
          name: '',
          labels: {},
          annotations: {},
        } as const);
  return {
    ...usePreview(isComplete ? { ...draft, overrides } : null, group, spanMs, now),
    isComplete,
    values: usePreview(bare, group, spanMs, now).preview,
    critical: usePreview(criticalLevelOf(draft), group, spanMs, now).preview,
  };
};
