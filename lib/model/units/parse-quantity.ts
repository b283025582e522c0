import { parseDuration } from '../time.ts';
import type { Ms } from '../time.ts';
import { exactOf, isCount, multiplesOf, rounded } from './exact.ts';
import { scaleOf, TIME } from './scales.ts';

/** Why a text isn't a quantity. `ambiguous` has two unambiguous ways to write what it may mean. */
export type QuantityFault =
  | { readonly fault: 'no-number' | 'needs-unit' | 'wrong-unit' }
  | { readonly fault: 'ambiguous'; readonly one: string; readonly other: string };

const MAX_LENGTH = 100;
/** A number with its separators, and the text up to the next one. */
const TERM = /(\d(?:[\d.,_']| (?=\d{3}(?!\d)))*(?:e[-+]?\d+)?|[.,]\d+)\s*([^\d\s.,][^\d.,]*)?/iy;
const PREFIXES: ReadonlyMap<string, number> = new Map(
  Object.entries({ k: 1e3, K: 1e3, M: 1e6, G: 1e9, T: 1e12 }),
);
/** Other ways to write a symbol. */
const SPELLINGS: readonly (readonly [pattern: RegExp, symbol: string])[] = [
  [/^(?:us|microseconds?|\u5fae\u79d2)$/i, '\u00b5s'], // 微秒
  [/^(?:msec|milliseconds?|\u6beb\u79d2)$/i, 'ms'], // 毫秒
  [/^(?:secs?|seconds?|\u79d2)$/i, 's'], // 秒
  [/^(?:m|mins|minutes?|\u5206\u949f?)$/, 'min'], // 分钟
  [/^(?:hrs?|hours?|\u5c0f\u65f6)$/i, 'h'], // 小时
  [/^(?:days?|\u5929)$/i, 'd'], // 天
  [/^(?:weeks?|\u5468)$/i, 'w'], // 周
  [/^(?:years?|\u5e74)$/i, 'y'], // 年
  [/^(?:bytes?|\u5b57\u8282)$/i, 'B'], // 字节
  [/^(?:entry|\u6761)$/i, 'entries'], // 条
  [/^percent$/i, '%'],
  [/^([kKMGT]?)(?:bps|bit\/s)$/, '$1b/s'],
];

/** `1,500` and `1.500` may have a decimal mark, or group thousands. `1.125` is how fields themselves write a fraction. */
const AMBIGUOUS = /^[1-9]\d{0,2}(?:,\d{3}|\.\d\d0)$/;

/** Reads a number with either decimal mark. No percentage has thousands, so `99,950 %` is clear. */
const numberIn = (written: string, isPercent: boolean): number | QuantityFault => {
  const text = written.replaceAll(/[_' ]/g, '');
  if (AMBIGUOUS.test(text)) {
    const fraction = Number(text.replace(',', '.'));
    return isPercent
      ? fraction
      : { fault: 'ambiguous', one: text.replace(/[.,]/, ''), other: String(fraction) };
  }
  if (/^[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?$/.test(text)) return Number(text.replaceAll(',', ''));
  const isGroupedByDots = /^[1-9]\d{0,2}(?:(?:\.\d{3})+,\d+|(?:\.\d{3}){2,})$/.test(text);
  const number = Number((isGroupedByDots ? text.replaceAll('.', '') : text).replace(',', '.'));
  return Number.isNaN(number) ? { fault: 'no-number' } : number;
};

/** The size of a symbol in the base unit of a scale; undefined: it doesn't belong to it. */
const sizeOf = (written: string, unit: string): number | undefined => {
  const { multiples } = scaleOf(unit);
  const own = multiplesOf(unit).map(([size, symbol]) => [symbol.replaceAll(/\s/g, ''), size] as const);
  const sizes = new Map([
    ...own,
    // The field for a rate needn't repeat "per second".
    ...own.flatMap(([symbol, size]) => (symbol.endsWith('/s') ? [[symbol.slice(0, -2), size] as const] : [])),
    ...(multiples === TIME ? Object.entries({ w: 604_800, y: 31_536_000 }) : []),
  ]);
  const spelling = SPELLINGS.find(([pattern]) => pattern.test(written));
  const size = sizes.get(written) ?? sizes.get(spelling ? written.replace(...spelling) : written);
  if (size !== undefined) return size;
  if (isCount(unit)) return sizes.has('%') ? undefined : PREFIXES.get(written);
  // `10 gb` and `10 KB` are careless, but `10 Gb` are bits, and `10 M` are no minutes.
  const isOther = /^[A-Z]i?b/.test(written) || (sizes.has('b') && written.includes('B'));
  const alike = [...sizes].filter(([symbol]) => symbol.toLowerCase() === written.toLowerCase());
  return alike.length === 1 && !isOther ? alike[0]?.[1] : undefined;
};

/** The symbol that a number without one stands for, as a field shows it; null: it needs one. */
export const impliedSymbol = (unit: string, previous: number | null): string | null =>
  isCount(unit) || previous !== null ? exactOf(previous ?? 1, unit).symbol.trim() : null;

const withoutSymbol = (amount: number, unit: string, previous: number | null): number | QuantityFault => {
  // The expression has 0.9 where the chart has 90%.
  if (unit === 'percentunit' && amount > 0 && amount <= 1)
    return { fault: 'ambiguous', one: `${amount}%`, other: `${rounded(amount * 100)}%` };
  if (amount === 0) return 0;
  return impliedSymbol(unit, previous) === null
    ? { fault: 'needs-unit' }
    : amount * exactOf(previous ?? 1, unit).size;
};

/**
 * Reads a quantity as people type it: `10 GB`, `90%`, `500ms`, `1h 30m`, `0,5`, `2k`.
 * @param unit the unit of the result; empty: it has none
 * @param previous the value that the text replaces, whose multiple a number without a symbol keeps
 */
export const parseQuantity = (
  typed: string,
  unit: string,
  previous: number | null = null,
): number | QuantityFault => {
  const [, sign = '', text = ''] =
    /^([-+\u2212]?)\s*(.*)$/s.exec(typed.normalize('NFKC').replaceAll('\u03bc', '\u00b5').trim()) ?? [];
  if (text === '' || text.length > MAX_LENGTH) return { fault: 'no-number' };
  const { multiples, factor } = scaleOf(unit);
  let sum = 0;
  for (let at = 0; at < text.length;) {
    TERM.lastIndex = at;
    const [all = '', digits, rest = ''] = TERM.exec(text) ?? [];
    const symbol = rest.replaceAll(/\s/g, '');
    const isAlone = all === text;
    // Only durations have several parts, and each part has a symbol.
    if (digits === undefined || (!isAlone && (multiples !== TIME || symbol === '')))
      return { fault: 'no-number' };
    const amount = numberIn(digits, multiples[0]?.[1] === '%');
    if (typeof amount !== 'number')
      return amount.fault === 'ambiguous'
        ? {
            ...amount,
            one: sign + text.replace(digits, amount.one),
            other: sign + text.replace(digits, amount.other),
          }
        : amount;
    const size = symbol === '' ? 1 : sizeOf(symbol, unit);
    if (size === undefined) return { fault: 'wrong-unit' };
    const term = symbol === '' ? withoutSymbol(amount, unit, previous) : amount * size;
    if (typeof term !== 'number') return term;
    sum += term;
    at += all.length;
  }
  const value = rounded(sum / factor);
  if (!Number.isFinite(value)) return { fault: 'no-number' };
  return sign === '' || sign === '+' || value === 0 ? value : -value;
};

/** Reads a duration as Prometheus writes it, or as people do. @returns whole milliseconds */
export const readSpan = (typed: string): Ms | QuantityFault => {
  const ms = parseDuration(typed.trim()) ?? parseQuantity(typed, 'ms');
  if (typeof ms !== 'number') return ms;
  // What is rounded to 0 would often turn a limit off.
  return ms === 0 || ms >= 1 ? Math.round(ms) : { fault: 'no-number' };
};

/** Like `readSpan`. @returns null if the text is no duration */
export const parseSpan = (typed: string): Ms | null => {
  const ms = readSpan(typed);
  return typeof ms === 'number' ? ms : null;
};
