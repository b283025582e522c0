/** φ with one decimal; unknown is `?`, never 0. */
export const phiText = (phi: number | null): string =>
  phi === null ? '?' : phi >= 99 ? '> 99' : phi.toFixed(1);

/** A 64-bit integer with thousands separators, never rounded. */
export const grouped = (integer: string | null): string =>
  integer === null ? '?' : integer.replace(/\B(?=(\d{3})+$)/g, ',');

/** `1–2`, or one number if both ends are equal; never below 0. */
export const rangeText = (low: number, high: number): string => {
  const from = Math.max(0, Math.min(low, high));
  const to = Math.max(0, Math.max(low, high));
  return from === to ? String(from) : `${from}–${to}`;
};

export { bytesText } from '#lib/model/units/bytes.ts';

/** A measured value: three significant digits below 100, otherwise whole and grouped; unknown is `?`. */
export const valueText = (value: number | null): string => {
  if (value === null || Number.isNaN(value)) return '?';
  if (!Number.isFinite(value)) return value > 0 ? '+Inf' : '−Inf';
  const size = Math.abs(value);
  const written = Number.isInteger(value)
    ? size < 1e15
      ? grouped(String(size))
      : size.toExponential(2)
    : size >= 100
      ? grouped(String(Math.round(size)))
      : String(Number(size.toPrecision(3)));
  return value < 0 ? `−${written}` : written;
};

type Notation = 'compact' | 'standard';

const compact = (value: number, digits: number, notation: Notation = 'compact'): string =>
  new Intl.NumberFormat('en', { notation, maximumSignificantDigits: digits }).format(value).replace('-', '−');

/** Compact format: `1.2K`, `0.003`. */
export const compactText = (value: number): string => compact(value, 3);

/** A dozen digits don't fit beside a chart. */
const MAX_DIGITS = 9;
/**
 * Compact format for an axis, with as many digits as it takes to tell its ticks apart.
 * @param spread the difference between its largest and its smallest value
 */
export const axisText = (value: number, spread: number, notation?: Notation): string => {
  const digits = Math.ceil(Math.log10(Math.abs(value) / spread)) + 2;
  return compact(value, Math.min(MAX_DIGITS, Math.max(3, Number.isFinite(digits) ? digits : 3)), notation);
};

const PERCENT = new Intl.NumberFormat('en', { style: 'percent', maximumSignificantDigits: 2 });
/** A share as a percentage with two digits: `18%`, `0.42%`. */
export const percentText = (share: number): string => PERCENT.format(share);
