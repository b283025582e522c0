/**
 * The settings of an alerting rule that Prometheus doesn't have. They are annotations, so that rule files and the ruler
 * API carry them, and Prometheus still accepts the rule.
 */

/** PromQL. A firing alert resolves only when this expression returns its series. */
export const RESOLVE_WHEN = 'quorate_resolve_when';

/** One of `MISSING_DATA_POLICIES`; absent: `resolve`. */
export const MISSING_DATA = 'quorate_missing_data';

/** What happens when a series of a rule ends: its alert resolves, keeps its state, or becomes active. */
export const MISSING_DATA_POLICIES = ['resolve', 'keep', 'alert'] as const;
export type MissingDataPolicy = (typeof MISSING_DATA_POLICIES)[number];

/** The policy in a rule's annotations; null: they name an unknown one. */
export const missingDataOf = (annotations: Readonly<Record<string, string>>): MissingDataPolicy | null =>
  MISSING_DATA_POLICIES.find((policy) => policy === (annotations[MISSING_DATA] ?? 'resolve')) ?? null;

/** Whether a text is an address that a runbook button may open. */
export const isRunbookUrl = (text: string): boolean => /^https?:\/\/\S/i.test(text);
