import { Choice } from '#components/marks/choice.tsx';
import { TextField } from '#components/marks/text-field.tsx';
import type { RuleForm } from '#components/rules/draft.ts';
import { useTranslations } from '#components/translations.tsx';
import { quantityOf } from '#lib/model/rules/quantity.ts';
import { COMMON_UNITS } from '#lib/model/units/scales.ts';

const SYMBOLS: ReadonlyMap<string, string> = new Map(COMMON_UNITS);

/** The name and the unit of a value that isn't one of the signals. */
export const QuantityFields = ({
  form,
  change,
}: {
  form: RuleForm;
  change: (part: Partial<RuleForm>) => void;
}) => {
  const t = useTranslations();
  const found = quantityOf({ expr: form.expr, annotations: { summary: form.summary } }).unit;
  const symbolOf = (unit: string): string => SYMBOLS.get(unit) ?? unit;
  return (
    <div className="col-span-full grid grid-cols-subgrid">
      <TextField
        label={t('builder.quantity')}
        error={undefined}
        isMono={false}
        value={form.quantity}
        onChange={(quantity) => change({ quantity })}
      />
      <Choice
        label={t('dashboards.unit')}
        value={form.unit}
        options={[...new Set(['', ...SYMBOLS.keys(), form.unit])].map(
          (unit) =>
            [
              unit,
              unit !== ''
                ? symbolOf(unit)
                : found === ''
                  ? t('builder.no-unit')
                  : t('builder.found-unit', { unit: symbolOf(found) }),
            ] as const,
        )}
        onChange={(unit) => change({ unit })}
      />
    </div>
  );
};
