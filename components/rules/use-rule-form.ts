import { useEffect, useState } from 'react';

import { useUnsaved } from '#components/shell/unsaved.ts';
import { useTranslations } from '#components/translations.tsx';
import type { RuleDraftDto, RuleDto } from '#lib/alerting/rules/api/schema.ts';
import { alertNameFor } from '#lib/view/query/parts.ts';

import { EMPTY_FORM, formOf } from './draft.ts';
import type { RuleForm } from './draft.ts';

/**
 * The form of a rule while it is edited. Warns before the user leaves the page with unsaved changes.
 * @param rule null for a new rule
 * @param template what a new rule is copied from
 * @param expr the expression of a new rule without a template
 * @param onEdited called with whether there are unsaved changes
 */
export const useRuleForm = (
  rule: RuleDto | null,
  template: RuleDto | RuleDraftDto | null,
  expr: string,
  readOnly: boolean,
  onEdited: (isEdited: boolean) => void,
) => {
  const t = useTranslations();
  const start =
    rule === null
      ? template === null
        ? { ...EMPTY_FORM, expr, name: alertNameFor(expr) }
        : { ...formOf(template), group: 'own' }
      : formOf(rule);
  const [form, setForm] = useState(start);
  const [discards, setDiscards] = useState(0);
  const isDirty = rule === null || JSON.stringify(form) !== JSON.stringify(formOf(rule));
  const isChanged = JSON.stringify(form) !== JSON.stringify(start);
  const isUnsaved = isChanged && isDirty && !readOnly;
  useUnsaved(isUnsaved ? t('ui.rules.leave') : null);
  useEffect(() => onEdited(isUnsaved), [onEdited, isUnsaved]);
  return {
    form,
    /** Whether the form differs from the saved rule. */
    isDirty,
    change: (part: Partial<RuleForm>): void =>
      setForm((before) => {
        // A new alert is named after its metric until the user names it.
        const isUnnamed =
          rule === null && before.kind === 'alert' && before.name === alertNameFor(before.expr);
        return { ...before, ...(isUnnamed ? { name: alertNameFor(part.expr ?? before.expr) } : {}), ...part };
      }),
    discard: (): void => {
      setForm(start);
      setDiscards(discards + 1);
    },
    /** How often the user discarded changes. */
    discards,
  };
};
