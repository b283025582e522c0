import { INVALID } from '#components/marks/quantity-field.tsx';
import type { MessageCode } from '#lib/messages/message.ts';
import {
  CRITICAL_HOURS,
  CRITICAL_THRESHOLD,
  HOURS,
  QUANTITY,
  RESOLVE_WHEN,
  UNIT,
} from '#lib/model/alerts/rule-annotations.ts';
import { directionOf } from '#lib/model/rules/comparison.ts';
import { formatHours, parseHours } from '#lib/model/rules/hours.ts';
import type { Hours } from '#lib/model/rules/hours.ts';
import { criticalFault, recoveryExpr, recoveryOf } from '#lib/model/rules/levels.ts';
import { quantityOf } from '#lib/model/rules/quantity.ts';
import type { Labels } from '#lib/model/series/labels.ts';

/** The fields of a rule's form that are stored as its annotations, and that go with its threshold. */
export interface BuilderForm {
  /** What the value is called. */
  readonly quantity: string;
  /** Empty: it follows from the expression. */
  readonly unit: string;
  /** These two are the values of a `QuantityField`. */
  readonly critical: string;
  readonly recovery: string;
  /** Any other resolve condition, as PromQL. */
  readonly resolveWhen: string;
  readonly hours: Hours | null;
  readonly isCriticalAlways: boolean;
}

type Form = BuilderForm & { readonly expr: string; readonly severity: string };

const comparisonOf = (expr: string) => quantityOf({ expr, annotations: {} }).comparison;

/** Reads those fields from a rule. */
export const builderFormOf = (rule: { readonly expr: string; readonly annotations: Labels }): BuilderForm => {
  const { annotations } = rule;
  const [own, recovery] = [comparisonOf(rule.expr), recoveryOf(rule)];
  const isPlain =
    own !== null && recovery !== null && recoveryExpr(own, recovery.threshold) === annotations[RESOLVE_WHEN];
  return {
    quantity: annotations[QUANTITY] ?? '',
    unit: annotations[UNIT] ?? '',
    critical: annotations[CRITICAL_THRESHOLD] ?? '',
    recovery: isPlain ? String(recovery.threshold) : '',
    resolveWhen: isPlain ? '' : (annotations[RESOLVE_WHEN] ?? ''),
    hours: parseHours(annotations[HOURS] ?? ''),
    isCriticalAlways: CRITICAL_HOURS in annotations,
  };
};

/** The annotations for those fields. Those of empty and invalid ones are empty. */
export const builderAnnotations = (form: Form): Labels => {
  const own = comparisonOf(form.expr);
  const hasRecovery = own !== null && form.recovery !== '' && form.recovery !== INVALID;
  const critical = form.critical === INVALID ? '' : form.critical;
  return {
    [QUANTITY]: form.quantity.trim(),
    [UNIT]: form.unit,
    [CRITICAL_THRESHOLD]: critical,
    [RESOLVE_WHEN]: hasRecovery ? recoveryExpr(own, Number(form.recovery)) : form.resolveWhen.trim(),
    [HOURS]: form.hours === null ? '' : formatHours(form.hours),
    [CRITICAL_HOURS]: form.hours !== null && critical !== '' && form.isCriticalAlways ? 'always' : '',
  };
};

const recoveryError = ({ expr, recovery, resolveWhen }: Form): MessageCode | null => {
  const own = comparisonOf(expr);
  if (recovery === '') return null;
  if (recovery === INVALID) return 'quantity.no-number';
  if (resolveWhen.trim() !== '') return 'builder.recovery-twice';
  if (own === null || directionOf(own.op) === 0) return 'builder.fault.no-threshold';
  if (!(directionOf(own.op) * (Number(recovery) - own.threshold) > 0)) return null;
  return directionOf(own.op) > 0 ? 'builder.recovery-above' : 'builder.recovery-below';
};

const criticalError = ({ expr, critical, severity }: Form): MessageCode | null => {
  const fault =
    critical === ''
      ? null
      : criticalFault({ expr, labels: { severity }, annotations: { [CRITICAL_THRESHOLD]: critical } });
  if (fault === null) return null;
  if (fault !== 'not-beyond') return fault === 'no-number' ? 'quantity.no-number' : `builder.fault.${fault}`;
  return comparisonOf(expr)?.op.startsWith('>') ? 'builder.critical-above' : 'builder.critical-below';
};

/** The errors of those fields. */
export const builderErrors = (form: Form): Partial<Record<keyof BuilderForm, MessageCode>> => {
  const [critical, recovery] = [criticalError(form), recoveryError(form)];
  return {
    ...(critical && { critical }),
    ...(recovery && { recovery }),
    ...(form.hours !== null &&
      parseHours(formatHours(form.hours)) === null && { hours: 'builder.hours-wrong' }),
  };
};
