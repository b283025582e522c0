import { knownScaleOf, multipleOf, scaleOf, TIME } from '#lib/model/units/scales.ts';
import type { Ms } from '#lib/model/time.ts';
import { exactOf } from '#lib/model/units/exact.ts';

import { writeSpan } from './duration.ts';
import type { Lang } from './lang.ts';

/** Who reads a value. */
export interface Reader {
  readonly lang: Lang;
  /** Writes a time in their zone. */
  time(at: Ms): string;
}

const BOOLEANS: ReadonlyMap<string, readonly [string, string]> = new Map([
  ['bool', ['False', 'True']],
  ['bool_yes_no', ['No', 'Yes']],
  ['bool_on_off', ['Off', 'On']],
]);
const INSTANT = /^(?:dateTime|time:)/;
/** `Date` ends here. */
const LAST_INSTANT = 8.64e15;

/** Whether `unitText` does more with this unit than to write it after the number. */
export const isKnownUnit = (unit: string): boolean =>
  knownScaleOf(unit) !== undefined || BOOLEANS.has(unit) || INSTANT.test(unit);

const WHOLE = new Intl.NumberFormat('en');

const numberText = (size: number, decimals: number | null): string => {
  if (size >= 1e15) return size.toExponential(2);
  if (decimals === null && size < 100) return String(Number(size.toPrecision(3)));
  return size.toFixed(decimals ?? 0).replace(/^\d+/, (whole) => WHOLE.format(Number(whole)));
};

/**
 * A value with one of Grafana's units: `2 Mb/s`. Any other unit follows the number as it is.
 * @param decimals null: three significant digits
 */
export const unitText = (value: number, unit: string, decimals: number | null, reader: Reader): string => {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '−Inf';
  if (INSTANT.test(unit)) return Math.abs(value) < LAST_INSTANT ? reader.time(value) : String(value);
  const words = BOOLEANS.get(unit);
  if (words !== undefined) return words[value === 0 ? 0 : 1];
  const scale = scaleOf(unit);
  const [size, symbol] = multipleOf(scale, value);
  if (scale.multiples === TIME && size >= 60 && decimals === null)
    return writeSpan(value * scale.factor * 1000, reader.lang);
  const amount = (Math.abs(value) * scale.factor) / size;
  // An availability of 99.97% isn't 100%.
  const isNearlyAll = symbol === '%' && amount > 99.9 && amount < 99.9995;
  const number =
    isNearlyAll && decimals === null ? String(Number(amount.toFixed(3))) : numberText(amount, decimals);
  return `${value < 0 ? '−' : ''}${/^prefix:(.*)/.exec(unit)?.[1] ?? ''}${number}${symbol}`;
};

/** The same with three significant digits, as charts and messages show a value. Times are in UTC. */
export const quantityText = (value: number, unit: string, lang: Lang): string =>
  unitText(value, unit, null, { lang, time: (at) => new Date(at).toISOString() });

const CHINESE: ReadonlyMap<string, string> = new Map(
  Object.entries({ min: '分钟', h: '小时', d: '天', entries: '条' }),
);

/** A threshold is never rounded. @param useGrouping false for a field, in which a comma may be the decimal mark */
export const thresholdText = (value: number, unit: string, lang: Lang, useGrouping = true): string => {
  if (INSTANT.test(unit) || BOOLEANS.has(unit) || !Number.isFinite(value))
    return useGrouping ? quantityText(value, unit, lang) : String(value);
  const { amount, symbol } = exactOf(value, unit);
  const word = lang === 'zh' ? CHINESE.get(symbol.trim()) : undefined;
  const number = amount.toLocaleString('en', { maximumSignificantDigits: 15, useGrouping });
  return `${number}${word === undefined ? symbol : `\u00a0${word}`}`;
};

/** A comparison such as `> 1209600`, in its unit: `> 14 d`. */
export const limitInUnit = (limit: string, unit: string, lang: Lang): string => {
  const [op, number] = limit.split(' ');
  return unit === '' ? limit : `${op} ${thresholdText(Number(number), unit, lang)}`;
};
