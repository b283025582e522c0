import type { RuleGroupView, RuleView } from '#lib/alerting/service/services.ts';
import { isoOrNull, visibleOrNull } from '#lib/http/dto.ts';

import type { RuleDraft } from '../rule.ts';
import { settingsDto } from './rule-groups.ts';
import type { RuleDraftDto, RuleDto } from './schema.ts';

export const draftDto = (draft: RuleDraft): RuleDraftDto => ({
  folder: draft.folder ?? '',
  group: draft.group,
  kind: draft.kind,
  name: draft.name,
  expr: draft.expr,
  forMs: draft.forMs,
  keepFiringForMs: draft.keepFiringForMs,
  labels: { ...draft.labels },
  annotations: { ...draft.annotations },
  enabled: draft.enabled,
  tests: draft.tests ?? '',
});

/** A rule as it is stored, which includes its place in its group. */
export const storedDraft = (rule: RuleDraft): RuleDraft => ({
  ...draftDto(rule),
  ...(rule.position === undefined ? {} : { position: rule.position }),
});

export const ruleDto = (
  group: RuleGroupView,
  { rule, alerts, evaluatedAt, changedAt, ...view }: RuleView,
): RuleDto => ({
  ...draftDto(rule),
  id: rule.id,
  source: rule.source,
  file: rule.file,
  version: rule.version,
  health: view.health,
  error: visibleOrNull(view.error),
  evaluatedAt: isoOrNull(evaluatedAt),
  evaluationMs: view.evaluationMs,
  alerts: {
    pending: alerts.filter((alert) => alert.state === 'pending').length,
    firing: alerts.filter((alert) => alert.state === 'firing').length,
  },
  changedAt: isoOrNull(changedAt),
  actor: view.actor,
  settings: settingsDto(group),
});
