import { Field } from '#components/marks/field.tsx';
import { TextField } from '#components/marks/text-field.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { MessageCode } from '#lib/messages/message.ts';
import { MISSING_DATA_POLICIES } from '#lib/model/alerts/rule-annotations.ts';

import type { RuleForm } from './draft.ts';

const SEVERITIES = ['critical', 'warning', 'info'] as const;

/** All fields of a rule except its expression. */
export const RuleFields = ({
  form,
  errors,
  readOnly,
  change,
}: {
  form: RuleForm;
  errors: Partial<Record<keyof RuleForm, MessageCode>>;
  readOnly: boolean;
  change: (part: Partial<RuleForm>) => void;
}) => {
  const t = useTranslations();
  const isAlert = form.kind === 'alert';
  const textField = (field: Exclude<keyof RuleForm, 'enabled' | 'kind' | 'tests'>, code: MessageCode) => {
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
  return (
    <div className="mt-3 grid gap-3">
      <div className="grid grid-cols-2 gap-3 sm:grid-cols-4">
        <TextField {...textField('folder', 'ui.rules.folder')} isMono={false} />
        <TextField {...textField('group', 'ui.rules.group')} isMono={false} />
        {isAlert && (
          <>
            <TextField {...textField('forText', 'ui.rules.for')} />
            <TextField {...textField('keepText', 'ui.rules.keep')} />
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
            <TextField {...textField('owner', 'ui.rules.owner')} isMono={false} />
            <div className="col-span-2">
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
            </div>
          </>
        )}
      </div>
      {isAlert && (
        <>
          <TextField {...textField('resolveWhen', 'ui.rules.resolve')} />
          <TextField {...textField('summary', 'ui.rules.summary')} isMono={false} />
          <TextField {...textField('runbook', 'ui.rules.runbook')} isMono={false} />
        </>
      )}
      <div className={`grid gap-3 ${isAlert ? 'sm:grid-cols-2' : ''}`}>
        <TextField {...textField('labels', 'ui.rules.labels')} rows={2} />
        {isAlert && <TextField {...textField('annotations', 'ui.rules.annotations')} rows={2} />}
      </div>
    </div>
  );
};
