import { Button } from '#components/marks/button.tsx';
import { Field } from '#components/marks/field.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { RuleDraftDto } from '#lib/alerting/rules/api/schema.ts';
import { draftFrom, RULE_TEMPLATES, TEMPLATE_LIMITS } from '#lib/view/query/rule-templates.ts';

/** Common rules that need only a threshold. Choosing one fills in the editor. */
export const RuleTemplates = ({
  isDisabled,
  onChoose,
}: {
  /** Whether there are changes that would be lost. */
  isDisabled: boolean;
  onChoose: (draft: RuleDraftDto) => void;
}) => {
  const t = useTranslations();
  return (
    <section data-testid="rule-templates">
      <h2 className="mb-2 font-head">{t('rule-template.title')}</h2>
      <div className="grid gap-x-8 gap-y-3 sm:grid-cols-2">
        {RULE_TEMPLATES.map((kind) => (
          <form
            key={kind}
            className="grid grid-cols-[minmax(0,1fr)_auto] content-start items-end gap-x-2"
            onSubmit={(event) => {
              event.preventDefault();
              const limit = Number(new FormData(event.currentTarget).get('limit'));
              onChoose(draftFrom(kind, limit));
            }}
          >
            <Field label={t(`rule-template.${kind}`)}>
              <input
                className="field w-full"
                name="limit"
                type="number"
                min="0"
                step="any"
                required
                defaultValue={TEMPLATE_LIMITS[kind]}
              />
            </Field>
            <Button
              type="submit"
              disabled={isDisabled}
              aria-label={`${t('rule-template.use')}: ${t(`rule-template.${kind}`)}`}
            >
              {t('rule-template.use')}
            </Button>
            <p className="note col-span-2 mt-1">{t(`rule-template.${kind}.source`)}</p>
          </form>
        ))}
      </div>
    </section>
  );
};
