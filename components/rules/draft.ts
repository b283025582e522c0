import { INVALID } from '#components/marks/quantity-field.tsx';
import type { MessageCode } from '#lib/messages/message.ts';
import type { RuleDraftDto, RuleDto } from '#lib/alerting/rules/api/schema.ts';
import { RECEIVER_LABEL } from '#lib/model/alerts/receiver-label.ts';
import { isRunbookUrl, MISSING_DATA, missingDataOf, SETTINGS } from '#lib/model/alerts/rule-annotations.ts';
import type { MissingDataPolicy } from '#lib/model/alerts/rule-annotations.ts';
import { formatDuration } from '#lib/model/time.ts';
import { parseSpan } from '#lib/model/units/parse-quantity.ts';

import { builderAnnotations, builderErrors, builderFormOf } from './builder/builder-form.ts';
import type { BuilderForm } from './builder/builder-form.ts';
import { fromLines, toLines } from '#components/marks/label-text.ts';
import { hasWrongDuration, overrideFormOf } from './overrides/override-form.ts';
import type { OverrideForm } from './overrides/override-form.ts';

/** A rule as shown in the form. Durations and label sets stay text until they are validated. */
export interface RuleForm extends BuilderForm {
  readonly folder: string;
  readonly group: string;
  readonly kind: 'alert' | 'record';
  readonly name: string;
  readonly expr: string;
  readonly forText: string;
  readonly keepText: string;
  readonly severity: string;
  /** Empty: the routes decide. */
  readonly receiver: string;
  readonly summary: string;
  readonly owner: string;
  readonly runbook: string;
  readonly missingData: MissingDataPolicy;
  /** The labels and annotations that have no field of their own, with one `name: value` per line. */
  readonly labels: string;
  readonly annotations: string;
  readonly enabled: boolean;
  /** The content of a unit test file. */
  readonly tests: string;
  /** All that can be changed of a built-in rule. */
  readonly overrides: readonly OverrideForm[];
}

export const EMPTY_FORM: RuleForm = {
  folder: '',
  group: 'own',
  kind: 'alert',
  name: '',
  expr: '',
  forText: '0s',
  keepText: '0s',
  severity: 'warning',
  receiver: '',
  summary: '',
  owner: '',
  runbook: '',
  ...builderFormOf({ expr: '', annotations: {} }),
  missingData: 'resolve',
  labels: '',
  annotations: '',
  enabled: true,
  tests: '',
  overrides: [],
};

export const formOf = (rule: RuleDto): RuleForm => ({
  folder: rule.folder,
  group: rule.group,
  kind: rule.kind,
  name: rule.name,
  expr: rule.expr,
  forText: formatDuration(rule.forMs),
  keepText: formatDuration(rule.keepFiringForMs),
  // A recording rule has no severity field, so the label is listed with the others.
  severity: rule.kind === 'record' ? '' : (rule.labels.severity ?? ''),
  receiver: rule.kind === 'record' ? '' : (rule.labels[RECEIVER_LABEL] ?? ''),
  summary: rule.annotations.summary ?? '',
  owner: rule.kind === 'record' ? '' : (rule.labels.owner ?? ''),
  runbook: rule.annotations.runbook_url ?? '',
  ...builderFormOf(rule),
  missingData: missingDataOf(rule.annotations) ?? 'resolve',
  labels: toLines(rule.labels, rule.kind === 'record' ? [] : ['severity', 'owner', RECEIVER_LABEL]),
  annotations: toLines(rule.annotations, ['summary', 'runbook_url', ...SETTINGS]),
  enabled: rule.enabled,
  tests: rule.tests,
  overrides: rule.overrides?.map(overrideFormOf) ?? [],
});

/** The metric names that every version of Prometheus accepts. */
const METRIC_NAME = /^[a-zA-Z_:][a-zA-Z0-9_:]*$/;

const nameFault = ({ kind, name }: RuleForm): MessageCode | null => {
  if (name.trim() === '') return 'ui.rules.name-wrong';
  return kind === 'record' && !METRIC_NAME.test(name.trim()) ? 'ui.rules.record-wrong' : null;
};

/** A template can be checked only after it is expanded. */
const isRunbook = (text: string): boolean => text === '' || text.startsWith('{{') || isRunbookUrl(text);

const alertErrors = (form: RuleForm): Partial<Record<keyof RuleForm, MessageCode>> => ({
  ...(parseSpan(form.forText) === null ? { forText: 'ui.rules.span-wrong' } : {}),
  ...(parseSpan(form.keepText) === null ? { keepText: 'ui.rules.span-wrong' } : {}),
  ...(form.overrides.some(hasWrongDuration) ? { overrides: 'ui.rules.span-wrong' } : {}),
  ...(form.overrides.some(({ threshold }) => threshold === INVALID)
    ? { overrides: 'quantity.no-number' }
    : {}),
  ...builderErrors(form),
  ...(isRunbook(form.runbook.trim()) ? {} : { runbook: 'ui.rules.runbook-wrong' }),
  ...(fromLines(form.annotations) === null ? { annotations: 'ui.rules.label-wrong' } : {}),
});

/** The errors of a form by field, except those of the expression. */
export const errorsOf = (form: RuleForm): Partial<Record<keyof RuleForm, MessageCode>> => {
  const name = nameFault(form);
  return {
    ...(name === null ? {} : { name }),
    ...(form.group.trim() === '' ? { group: 'ui.rules.group-wrong' } : {}),
    ...(fromLines(form.labels) === null ? { labels: 'ui.rules.label-wrong' } : {}),
    ...(form.kind === 'alert' ? alertErrors(form) : {}),
  };
};

const filled = (texts: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(texts).filter(([, text]) => text !== ''));

/** Converts a form to a draft. Invalid fields count as empty, and recording rules ignore the fields of alerts. */
export const draftOf = (form: RuleForm): RuleDraftDto => {
  const isAlert = form.kind === 'alert';
  return {
    folder: form.folder.trim(),
    group: form.group.trim(),
    kind: form.kind,
    name: form.name.trim(),
    expr: form.expr,
    forMs: isAlert ? (parseSpan(form.forText) ?? 0) : 0,
    keepFiringForMs: isAlert ? (parseSpan(form.keepText) ?? 0) : 0,
    labels: {
      ...(isAlert
        ? filled({ severity: form.severity, owner: form.owner.trim(), [RECEIVER_LABEL]: form.receiver })
        : {}),
      ...fromLines(form.labels),
    },
    annotations: isAlert
      ? {
          ...filled({
            summary: form.summary,
            runbook_url: form.runbook.trim(),
            ...builderAnnotations(form),
            [MISSING_DATA]: form.missingData === 'resolve' ? '' : form.missingData,
          }),
          ...fromLines(form.annotations),
        }
      : {},
    enabled: form.enabled,
    tests: form.tests.trim() === '' ? '' : form.tests,
  };
};
