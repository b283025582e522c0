import { useState } from 'react';

import { Field } from '#components/marks/field.tsx';
import { TextField } from '#components/marks/text-field.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { MessageCode } from '#lib/messages/message.ts';
import { MISSING_DATA_POLICIES } from '#lib/model/alerts/rule-annotations.ts';

import { HoursField } from './builder/hours-field.tsx';
import { EMPTY_FORM } from './draft.ts';
import type { RuleForm } from './draft.ts';

const SEVERITIES = ['critical', 'warning', 'info'] as const;
/** The fields that are folded away. */
const RARE = [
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

/** All fields of a rule except its expression. */
export const RuleFields = ({
  form,
  errors,
  readOnly,
  change,
  notify,
  message,
  children,
}: {
  form: RuleForm;
  errors: Partial<Record<keyof RuleForm, MessageCode>>;
  readOnly: boolean;
  change: (part: Partial<RuleForm>) => void;
  notify: React.ReactNode;
  /** Shown below the summary. */
  message: React.ReactNode;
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
  const [isOpen, setOpen] = useState(false);
  return (
    <div className="mt-3 grid gap-3">
      {isAlert && (
        <>
          <div className="grid grid-cols-2 gap-x-3 gap-y-2 sm:grid-cols-[96px_128px_minmax(0,1fr)]">
            <TextField {...textField('forText', 'ui.rules.for')} />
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
            {notify}
          </div>
          {!readOnly && (
            <HoursField form={form} error={errors.hours && t('builder.hours-wrong')} change={change} />
          )}
          <TextField
            {...textField('summary', 'ui.rules.summary')}
            isMono={false}
            placeholder={readOnly ? '' : t('builder.own-summary')}
          />
          {message}
        </>
      )}
      <details
        open={isOpen || !isAlert || RARE.some((field) => field in errors)}
        onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
      >
        <summary className="cursor-pointer text-ink-2">
          {t('ui.rules.more-options', { count: setCount })}
        </summary>
        <div className="mt-3 grid gap-3 sm:grid-cols-2">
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
      </details>
    </div>
  );
};
