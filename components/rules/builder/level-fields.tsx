import { QuantityField } from '#components/marks/quantity-field.tsx';
import { draftOf, errorsOf } from '#components/rules/draft.ts';
import type { RuleForm } from '#components/rules/draft.ts';
import { useTranslate, useTranslations } from '#components/translations.tsx';
import { directionOf } from '#lib/model/rules/comparison.ts';
import { conditionOf } from '#lib/model/rules/condition.ts';
import { quantityOf } from '#lib/model/rules/quantity.ts';

/** The thresholds for a critical alert and for the recovery, as far as a rule can have them. */
export const LevelFields = ({
  form,
  change,
}: {
  form: RuleForm;
  change: (part: Partial<RuleForm>) => void;
}) => {
  const t = useTranslations();
  const translate = useTranslate();
  const condition = conditionOf(form.expr);
  const { unit } = quantityOf(draftOf(form));
  const errors = condition?.threshold === '' ? {} : errorsOf(form);
  const isOffered = { critical: form.severity !== 'critical', recovery: form.resolveWhen.trim() === '' };
  return (['critical', 'recovery'] as const)
    .filter(
      (field) =>
        form[field] !== '' || (isOffered[field] && condition !== null && directionOf(condition.op) !== 0),
    )
    .map((field) => (
      <QuantityField
        key={field}
        label={t(`builder.${field}`)}
        value={form[field]}
        unit={unit}
        typical={Number(condition?.threshold) || undefined}
        error={errors[field] && translate({ code: errors[field], params: {} })}
        onChange={(value) => change({ [field]: value })}
      />
    ));
};
