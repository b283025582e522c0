import { useEffect, useState } from 'react';

import { useUnsaved } from '#components/shell/unsaved.ts';
import { useDraft } from '#components/shell/use-draft.ts';
import { useTranslations } from '#components/translations.tsx';
import type { RuleDto } from '#lib/alerting/rules/api/schema.ts';

import { useLagUnit } from './builder/use-lag-unit.ts';
import { EMPTY_FORM, formOf } from './draft.ts';
import type { RuleForm } from './draft.ts';
import { withExpr } from './suggestions.ts';

const copyOf = (rule: RuleDto): RuleForm => {
  const isPlain = rule.name.includes(' ');
  const name = `${rule.name}${isPlain ? ' copy' : rule.kind === 'alert' ? 'Copy' : '_copy'}`;
  return {
    ...formOf(rule),
    name,
    group: rule.source === 'ui' ? rule.group : EMPTY_FORM.group,
    tests: isPlain
      ? rule.tests.replaceAll(/alertname.*/g, (line) => line.replace(rule.name, () => name))
      : rule.tests.replaceAll(/[\w:]+/g, (word) => (word === rule.name ? name : word)),
    overrides: [],
  };
};

/**
 * The form of a rule while it is edited.
 * @param rule null for a new rule
 * @param template what a new rule is copied from
 * @param first the form of a new rule without a template
 * @param onEdited called with whether there are unsaved changes
 */
export const useRuleForm = (
  rule: RuleDto | null,
  template: RuleDto | null,
  first: RuleForm,
  isLocked: boolean,
  onEdited: (isEdited: boolean) => void,
) => {
  const t = useTranslations();
  const fresh = template === null ? first : copyOf(template);
  const start = rule === null ? fresh : formOf(rule);
  const { form, set, forget, isRestored } = useDraft(
    isLocked ? null : `rule ${rule?.id ?? `new ${template?.id ?? first.expr}`}`,
    start,
  );
  const [rewrites, setRewrites] = useState(0);
  const isUnsaved = JSON.stringify(form) !== JSON.stringify(start);
  useUnsaved(isUnsaved ? t('ui.rules.leave') : null);
  useEffect(() => onEdited(isUnsaved), [onEdited, isUnsaved]);
  const change = (part: Partial<RuleForm>): void =>
    set({ ...(part.expr === undefined ? form : withExpr(form, part.expr, rule === null)), ...part });
  const rewrite = (part: Partial<RuleForm>): void => {
    change(part);
    setRewrites(rewrites + 1);
  };
  const lagUnit = useLagUnit(form.expr);
  return {
    form: { ...form, unit: form.unit || lagUnit },
    /** Whether the form differs from the saved rule. */
    isDirty: rule === null || isUnsaved,
    change,
    /** Like `change`, for an expression that wasn't typed into the editor. */
    rewrite,
    discard: (): void => rewrite(start),
    forget,
    /** How often the expression was replaced. */
    rewrites: rewrites + Number(isRestored),
  };
};
