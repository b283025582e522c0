import type { Severity } from '#lib/model/event.ts';
import type { Labels } from '#lib/model/series/labels.ts';

const SEVERITY_WORDS: ReadonlyMap<string, Severity> = new Map([
  ['critical', 'critical'],
  ['page', 'critical'],
  ['warning', 'warning'],
  ['info', 'info'],
  ['none', 'info'],
]);

/** The severity that an alert's `severity` label names; undefined: it is missing or unknown. */
export const namedSeverityOf = (labels: Labels): Severity | undefined =>
  SEVERITY_WORDS.get((labels.severity ?? '').toLowerCase());

/** The severity in an alert's `severity` label. A missing or unknown one counts as a warning. */
export const severityOf = (labels: Labels): Severity => namedSeverityOf(labels) ?? 'warning';
