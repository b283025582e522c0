import { Field } from '#components/marks/field.tsx';
import { Segments } from '#components/marks/segments.tsx';
import { TextField } from '#components/marks/text-field.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { MessageCode } from '#lib/messages/message.ts';
import { MISSING_DATA_POLICIES, UNIT } from '#lib/model/alerts/rule-annotations.ts';
import { conditionOf } from '#lib/model/rules/condition.ts';
import { contradictedUnit } from '#lib/model/rules/quantity.ts';

import { HoursField } from './builder/hours-field.tsx';
import { LevelFields } from './builder/level-fields.tsx';
import { QuantityFields } from './builder/quantity-fields.tsx';
import { EMPTY_FORM } from './draft.ts';
import type { RuleForm } from './draft.ts';
import { Fold } from './fold.tsx';

const KINDS = ['alert', 'record'] as const;
const SEVERITIES = ['critical', 'warning', 'info'] as const;
const LEVELS = ['severity', 'critical', 'recovery', 'hours'] as const;
/** The fields under **More options**. */
const RARE = [
  'summary',
  'folder',
  'group',
  'owner',
  'runbook',
  'keepText',
  'missingData',
  'resolveWhen',
  'labels',
  'annotations',
] as const;

/** Whom a rule tells, and all that is folded away below that. */
export const RuleFields = ({
  form,
  errors,
  readOnly,
  change,
  notify,
  expression,
  children,
}: {
  form: RuleForm;
  errors: Partial<Record<keyof RuleForm, MessageCode>>;
  readOnly: boolean;
  change: (part: Partial<RuleForm>) => void;
  notify: React.ReactNode;
  expression: React.ReactNode;
  /** Shown below the folded fields. */
  children: React.ReactNode;
}) => {
  const t = useTranslations();
  const isAlert = form.kind === 'alert';
  const textField = (
    field: Exclude<keyof RuleForm, 'enabled' | 'kind' | 'tests' | 'overrides' | 'hours' | 'isCriticalAlways'>,
    code: MessageCode,
  ) => {
    const error = errors[field];
    return {
      label: t(code),
      error: error && t(error, { name: form.name }),
      value: form[field],
      onChange: (text: string) => change({ [field]: text }),
      readOnly,
    };
  };
  const others = SEVERITIES.some((severity) => severity === form.severity) ? [] : [form.severity];
  const setCount = RARE.filter((field) => form[field] !== EMPTY_FORM[field]).length;
  const subject = conditionOf(form.expr)?.subject;
  const hasQuantity =
    isAlert &&
    !readOnly &&
    subject?.kind !== 'signal' &&
    (subject !== undefined || form.quantity + form.unit !== '');
  const hasOtherUnit =
    hasQuantity && contradictedUnit({ expr: form.expr, annotations: { [UNIT]: form.unit } }) !== null;
  return (
    <>
      {isAlert && <div className="mb-3 grid grid-cols-1 gap-1">{notify}</div>}
      {expression}
      {isAlert && (
        <Fold
          title={t('builder.levels')}
          isNeeded={readOnly || LEVELS.some((field) => form[field] !== EMPTY_FORM[field])}
        >
          <div className="grid items-start gap-3 *:min-w-0 sm:grid-cols-3">
            <Field label={t('ui.rules.severity')}>
              <select
                className="field"
                value={form.severity}
                disabled={readOnly}
                onChange={(event) => change({ severity: event.target.value })}
              >
                {others.map((severity) => (
                  <option key={severity} value={severity}>
                    {severity === '' ? '–' : severity}
                  </option>
                ))}
                {SEVERITIES.map((severity) => (
                  <option key={severity} value={severity}>
                    {t(`ui.rules.${severity}`)}
                  </option>
                ))}
              </select>
            </Field>
            {readOnly ? (
              <TextField {...textField('forText', 'ui.rules.for')} />
            ) : (
              <LevelFields form={form} change={change} />
            )}
          </div>
          {!readOnly && (
            <HoursField form={form} error={errors.hours && t('builder.hours-wrong')} change={change} />
          )}
        </Fold>
      )}
      <Fold
        title={t('ui.rules.more-options', { count: setCount })}
        isNeeded={!isAlert || hasOtherUnit || RARE.some((field) => field in errors)}
      >
        {!readOnly && (
          <div className="flex">
            <Segments
              label={t('ui.rules.kind')}
              values={KINDS}
              chosen={form.kind}
              choose={(kind) => change({ kind })}
              textOf={(kind) => t(`ui.rules.kind.${kind}`)}
            />
          </div>
        )}
        {isAlert && (
          <TextField
            {...textField('summary', 'ui.rules.summary')}
            isMono={false}
            placeholder={readOnly ? '' : t('builder.own-summary')}
          />
        )}
        {hasQuantity && (
          <div className="grid grid-cols-2 gap-3">
            <QuantityFields form={form} change={change} />
          </div>
        )}
        <div className="grid gap-3 sm:grid-cols-2">
          <TextField {...textField('folder', 'ui.rules.folder')} isMono={false} />
          <TextField {...textField('group', 'ui.rules.group')} isMono={false} />
          {isAlert && (
            <>
              <TextField {...textField('owner', 'ui.rules.owner')} isMono={false} />
              <TextField {...textField('runbook', 'ui.rules.runbook')} isMono={false} />
              <TextField {...textField('keepText', 'ui.rules.keep')} />
              <Field label={t('ui.rules.missing')}>
                <select
                  className="field"
                  value={form.missingData}
                  disabled={readOnly}
                  onChange={({ target }) =>
                    change({ missingData: MISSING_DATA_POLICIES[target.selectedIndex] ?? 'resolve' })
                  }
                >
                  {MISSING_DATA_POLICIES.map((policy) => (
                    <option key={policy} value={policy}>
                      {t(`ui.rules.missing.${policy}`)}
                    </option>
                  ))}
                </select>
              </Field>
              <div className="col-span-full">
                <TextField {...textField('resolveWhen', 'ui.rules.resolve')} />
              </div>
            </>
          )}
          <TextField {...textField('labels', 'ui.rules.labels')} rows={2} />
          {isAlert && <TextField {...textField('annotations', 'ui.rules.annotations')} rows={2} />}
        </div>
        {children}
      </Fold>
    </>
  );
};
