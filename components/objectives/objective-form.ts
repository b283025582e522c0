import { fromLines, toLines } from '#components/marks/label-text.ts';
import type { IndicatorDto, ObjectiveDraftDto } from '#lib/alerting/objectives/api/schema.ts';
import type { MessageCode } from '#lib/messages/message.ts';
import { isRunbookUrl } from '#lib/model/alerts/rule-annotations.ts';
import { formatDuration } from '#lib/model/time.ts';
import { parseQuantity, parseSpan } from '#lib/model/units/parse-quantity.ts';

const DAY_MS = 86_400_000;

/** An objective as shown in the form. Numbers stay text until they are validated. */
export interface ObjectiveForm {
  readonly name: string;
  readonly kind: IndicatorDto['kind'];
  /** The cluster, job or service. */
  readonly subject: string;
  readonly threshold: string;
  readonly good: string;
  readonly total: string;
  readonly target: string;
  readonly days: string;
  readonly labels: string;
  readonly runbook: string;
}

const EMPTY: ObjectiveForm = {
  name: '',
  kind: 'nodes',
  subject: '',
  threshold: '500ms',
  good: '',
  total: '',
  target: '99.9',
  days: '30',
  labels: '',
  runbook: '',
};

export const subjectOf = (indicator: IndicatorDto): string => {
  if ('cluster' in indicator) return indicator.cluster;
  if ('job' in indicator) return indicator.job;
  return 'service' in indicator ? indicator.service : '';
};

/** @param objective null for a new one */
export const formOf = (objective: ObjectiveDraftDto | null): ObjectiveForm => {
  if (objective === null) return EMPTY;
  const { indicator } = objective;
  return {
    ...EMPTY,
    ...indicator,
    ...(indicator.kind === 'latency' ? { threshold: formatDuration(indicator.thresholdMs) } : {}),
    name: objective.name,
    subject: subjectOf(indicator),
    target: String(objective.targetPercent),
    days: String(objective.windowMs / DAY_MS),
    labels: toLines(objective.labels),
    runbook: objective.annotations.runbook_url ?? '',
  };
};

/** NaN: the text is no quantity in that unit. */
const numberIn = (text: string, unit: string): number => {
  const value = parseQuantity(text, unit, 1);
  return typeof value === 'number' ? value : Number.NaN;
};

/** Null: a field is still empty or invalid. */
const indicatorOf = ({ kind, good, total, threshold, ...form }: ObjectiveForm): IndicatorDto | null => {
  const subject = form.subject.trim();
  if (kind === 'custom') return good.trim() === '' || total.trim() === '' ? null : { kind, good, total };
  if (kind === 'nodes') return { kind, cluster: subject };
  if (subject === '') return null;
  if (kind === 'cluster') return { kind, cluster: subject };
  if (kind === 'targets') return { kind, job: subject };
  if (kind === 'errors') return { kind, service: subject };
  const thresholdMs = parseSpan(threshold) ?? 0;
  return thresholdMs > 0 ? { kind, service: subject, thresholdMs } : null;
};

/** The errors of the fields that aren't simply empty. */
export const errorsOf = (form: ObjectiveForm): Partial<Record<keyof ObjectiveForm, MessageCode>> => {
  const [target, days] = [numberIn(form.target, 'percent'), numberIn(form.days, 'd')];
  const isThreshold = form.kind !== 'latency' || (parseSpan(form.threshold) ?? 0) > 0;
  return {
    ...(target > 0 && target < 100 ? {} : { target: 'objectives.target-wrong' }),
    ...(days >= 7 && days <= 90 ? {} : { days: 'objectives.window-wrong' }),
    ...(isThreshold ? {} : { threshold: 'objectives.threshold-wrong' }),
    ...(fromLines(form.labels) === null ? { labels: 'ui.rules.label-wrong' } : {}),
    ...(form.runbook.trim() === '' || isRunbookUrl(form.runbook.trim())
      ? {}
      : { runbook: 'ui.rules.runbook-wrong' }),
  };
};

/**
 * The draft of a form; null if it has errors or lacks an indicator.
 * @param annotations those of the saved objective; the form shows only the runbook
 */
export const draftOf = (
  form: ObjectiveForm,
  { runbook_url: _before, ...annotations }: Readonly<Record<string, string>>,
): ObjectiveDraftDto | null => {
  const indicator = indicatorOf(form);
  if (indicator === null || Object.keys(errorsOf(form)).length > 0) return null;
  return {
    name: form.name.trim(),
    indicator,
    targetPercent: numberIn(form.target, 'percent'),
    windowMs: Math.round(numberIn(form.days, 'd') * DAY_MS),
    labels: fromLines(form.labels) ?? {},
    annotations: {
      ...annotations,
      ...(form.runbook.trim() === '' ? {} : { runbook_url: form.runbook.trim() }),
    },
  };
};
