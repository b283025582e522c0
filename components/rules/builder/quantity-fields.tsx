import { useState } from 'react';

import { Choice } from '#components/marks/choice.tsx';
import { TextField } from '#components/marks/text-field.tsx';
import type { RuleForm } from '#components/rules/draft.ts';
import { useTranslations } from '#components/translations.tsx';
import { UNIT } from '#lib/model/alerts/rule-annotations.ts';
import { contradictedUnit, isOtherSize, quantityOf } from '#lib/model/rules/quantity.ts';
import { COMMON_UNITS, scaleOf, TIME } from '#lib/model/units/scales.ts';
import { outlineOf } from '#lib/model/units/unit-of.ts';

const SYMBOLS: ReadonlyMap<string, string> = new Map(COMMON_UNITS);
const HAS_FACTOR = /[*/]\s*[\d.]|\b\d[\d.e]*\s*[*/]/;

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
  const [first] = useState(form.unit);
  const current = form.unit || found;
  // Choosing `ms` for a query in seconds would turn a threshold of 300 ms into 300 s.
  const isSettled = current === (found || first) && !HAS_FACTOR.test(outlineOf(form.expr));
  const offered = [...SYMBOLS.keys()].filter((unit) => !isSettled || !isOtherSize(unit, current));
  const returned = contradictedUnit({ expr: form.expr, annotations: { [UNIT]: form.unit } });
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
        options={[...new Set(['', ...offered, form.unit])].map(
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
      {returned !== null && (
        <p className="col-span-full mt-1 text-12 text-suspect-ink" data-testid="other-unit">
          {t('rule.other-unit', { unit: symbolOf(form.unit), returned: symbolOf(returned) })}
        </p>
      )}
      {isSettled && scaleOf(current).multiples === TIME && (
        <p className="note col-start-2 mt-1">{t('builder.any-time-unit')}</p>
      )}
    </div>
  );
};
