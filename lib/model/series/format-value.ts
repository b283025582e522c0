import type { Ms } from '../time.ts';

const named = (value: number): string | null => {
  if (Number.isNaN(value)) return 'NaN';
  if (value === Number.POSITIVE_INFINITY) return '+Inf';
  if (value === Number.NEGATIVE_INFINITY) return '-Inf';
  return Object.is(value, -0) ? '-0' : null;
};

/** Exponents have at least two digits in Go. */
const widenExponent = (text: string): string => text.replace(/e([+-])(\d)$/, 'e$10$2');

/** Whether JavaScript may write a value in another way than Go: with an exponent or a name, or without its sign. */
export const isSpecial = (value: number): boolean => {
  const size = Math.abs(value);
  return !(size >= 1e-6 && size < 1e21) && !Object.is(value, 0);
};

/** Formats a sample value like Prometheus's API: shortest digits, with an exponent below 1e-6 and from 1e21. */
export const formatValue = (value: number): string =>
  isSpecial(value) ? (named(value) ?? widenExponent(String(value))) : String(value);

/** Like Go's `%g`, with an exponent outside of the given decimal exponents. */
const formatBetween = (value: number, least: number, most: number): string => {
  const size = Math.abs(value);
  if (value === 0 || !Number.isFinite(size) || (size >= 10 ** least && size < 10 ** most))
    return formatValue(value);
  return widenExponent(value.toExponential());
};

/** Formats a value like Go's `%g`: shortest digits, with an exponent below 1e-4 and from 1e6. */
export const formatGeneral = (value: number): string => formatBetween(value, -4, 6);

/** Formats a value like Go's `%.2g`: two digits, with an exponent below 1e-4 and from 100. */
export const formatTwoDigits = (value: number): string => formatBetween(Number(value.toPrecision(2)), -4, 2);

/**
 * Formats a value without an exponent, however long. Used for labels of `count_values` and numbers in printed
 * expressions.
 */
export const formatPlain = (value: number): string => {
  const special = named(value);
  if (special !== null) return special;
  const parts = /^(-?)(\d)(?:\.(\d+))?e([+-]\d+)$/.exec(value.toExponential());
  const [, sign = '', whole = '', fraction = '', exponentText = '0'] = parts ?? [];
  const digits = whole + fraction;
  const exponent = Number(exponentText);
  if (exponent < 0) return `${sign}0.${'0'.repeat(-exponent - 1)}${digits}`;
  const integer = digits.slice(0, exponent + 1).padEnd(exponent + 1, '0');
  const rest = digits.slice(exponent + 1);
  return sign + integer + (rest === '' ? '' : `.${rest}`);
};

/** Formats a timestamp in seconds: without a fraction if it is whole, else with three decimals. */
export const formatInstant = (at: Ms): string => {
  if (at % 1000 === 0) return String(at / 1000);
  const size = Math.abs(at);
  return `${at < 0 ? '-' : ''}${Math.trunc(size / 1000)}.${String(size % 1000).padStart(3, '0')}`;
};
