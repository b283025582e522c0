import { useId, useState } from 'react';

import { useLang, useTranslations } from '#components/translations.tsx';
import { thresholdText } from '#lib/messages/unit-text.ts';
import { impliedSymbol, parseQuantity } from '#lib/model/units/parse-quantity.ts';
import type { QuantityFault } from '#lib/model/units/parse-quantity.ts';
import { multipleOf, scaleOf } from '#lib/model/units/scales.ts';

import { Field } from './field.tsx';

/** The value of a field whose text is no quantity. */
export const INVALID = 'NaN';

const IS_BARE = /\d\s*$/;
/** For the example in an error, if no typical value is known. */
const EXAMPLES: Readonly<Record<string, number>> = { decbytes: 1e9, bytes: 2 ** 30, s: 0.001 };

interface Typed {
  readonly text: string;
  readonly unit: string;
  readonly value: string;
  /** The value before the first key, whose multiple a number without a symbol keeps. */
  readonly previous: number | null;
}

const numberIn = (value: string): number | null => (value === '' || value === INVALID ? null : Number(value));

/** A number with its unit, such as `10 GB`. Its value is that number in `unit`, as text: empty, or `INVALID`. */
export const QuantityField = ({
  label,
  value,
  unit,
  usual = '',
  typical,
  error,
  isRequired = false,
  isUnitInLabel = false,
  onChange,
}: {
  label: string;
  value: string;
  unit: string;
  /** The value that an empty field stands for. */
  usual?: string;
  /** A value of the size that is expected. */
  typical?: number | undefined;
  error?: string | undefined;
  isRequired?: boolean;
  /** A number alone then has that unit. */
  isUnitInLabel?: boolean;
  onChange: (value: string) => void;
}) => {
  const t = useTranslations();
  const lang = useLang();
  const note = useId();
  const [last, setLast] = useState<Typed | null>(null);
  const isCurrent = last?.unit === unit && (last.value === value || (last.value === INVALID && value === ''));
  const written = (number: number | null): string =>
    number === null
      ? ''
      : isUnitInLabel
        ? String(number)
        : thresholdText(number, unit, lang, false).replace('\u00a0', ' ');
  const { text, previous } = isCurrent
    ? last
    : { text: written(numberIn(value)), previous: isUnitInLabel ? 1 : numberIn(value) || numberIn(usual) };
  const read = text.trim() === '' ? null : parseQuantity(text, unit, previous);
  const explain = (fault: QuantityFault): string => {
    if (fault.fault === 'ambiguous') return t('quantity.ambiguous', fault);
    if (unit === '' || unit === 'none')
      return t(fault.fault === 'wrong-unit' ? 'quantity.no-unit' : 'quantity.no-number');
    const [, symbol] = multipleOf(scaleOf(unit), previous ?? typical ?? EXAMPLES[unit] ?? 1);
    const example = `${fault.fault === 'needs-unit' ? text.trim() : 10}${symbol}`;
    return t(fault.fault === 'needs-unit' ? 'quantity.needs-unit' : 'quantity.wrong', { example });
  };
  const fault =
    typeof read === 'object' && read !== null
      ? explain(read)
      : value === INVALID
        ? t('quantity.no-number')
        : error;
  const type = (next: string): void => {
    const number = next.trim() === '' ? '' : parseQuantity(next, unit, previous);
    const result = typeof number === 'object' ? INVALID : String(number);
    setLast({ text: next, unit, value: result, previous });
    onChange(result);
  };
  return (
    <div className="grid content-start gap-1">
      <div className="relative">
        <Field label={label}>
          <input
            className="field w-full"
            ref={(input) => input?.setCustomValidity(fault ?? '')}
            required={isRequired}
            autoComplete="off"
            value={text}
            placeholder={written(numberIn(usual))}
            aria-invalid={fault !== undefined || (isRequired && read === null)}
            aria-describedby={note}
            onChange={({ target }) => type(target.value)}
          />
        </Field>
        {!isUnitInLabel && IS_BARE.test(text) && typeof read === 'number' && (
          <span className="pointer-events-none absolute right-2 bottom-1.5 text-ink-3">
            {impliedSymbol(unit, previous)}
          </span>
        )}
      </div>
      <p id={note} className="text-12 text-suspect-ink empty:hidden">
        {fault}
      </p>
    </div>
  );
};

/** The same for a number in a `<form>`, which the browser doesn't submit while the text is invalid. Null: it is empty. */
export const NumberField = ({
  value,
  onChange,
  ...field
}: Omit<React.ComponentProps<typeof QuantityField>, 'value' | 'onChange'> & {
  value: number | null | undefined;
  onChange: (value: number | null) => void;
}) => {
  const text = String(value ?? '');
  // The form keeps its last valid value meanwhile.
  const [invalidAt, setInvalidAt] = useState<string | null>(null);
  const change = (next: string): void => {
    setInvalidAt(next === INVALID ? text : null);
    if (next !== INVALID) onChange(numberIn(next));
  };
  return <QuantityField {...field} value={invalidAt === text ? INVALID : text} onChange={change} />;
};
