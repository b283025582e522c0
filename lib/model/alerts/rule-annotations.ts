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

/** The unit of the rule's values: one of `lib/model/units/scales.ts`, or any text. */
export const UNIT = 'quorate_unit';

/** What people call the rule's value, such as `Fullest disk`. */
export const QUANTITY = 'quorate_quantity';

/** A second threshold, in the unit of the expression. Past it, a series also has an alert of the severity `critical`. */
export const CRITICAL_THRESHOLD = 'quorate_critical_threshold';

/** When receivers are notified, as in `Mon-Fri 09:00-17:00 Europe/Berlin`; absent: always. */
export const HOURS = 'quorate_hours';

/** `always`: the alerts past the critical threshold don't wait for the rule's hours. */
export const CRITICAL_HOURS = 'quorate_critical_hours';

export const SETTINGS: readonly string[] = [
  RESOLVE_WHEN,
  MISSING_DATA,
  UNIT,
  QUANTITY,
  CRITICAL_THRESHOLD,
  HOURS,
  CRITICAL_HOURS,
];

/** Not a setting: Quorate adds it to an alert of a rule when that resolves, and says why. */
export const RESOLVED_REASON = 'resolved_reason';

/** The annotations that the alerts of a rule get. */
export const withoutSettings = (annotations: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(annotations).filter(([name]) => !SETTINGS.includes(name)));

/** Whether a text is an address that a runbook button may open. */
export const isRunbookUrl = (text: string): boolean => /^https?:\/\/\S/i.test(text);
