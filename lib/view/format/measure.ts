import type { Lang } from '#lib/messages/lang.ts';
import { quantityText } from '#lib/messages/unit-text.ts';
import type { Unit } from '#lib/model/series/unit.ts';
import { UNIT_IDS } from '#lib/model/units/scales.ts';

import { axisText, valueText } from './number.ts';

/** A value with its unit: `12.4 ms`, `41 GB`, `0.031`. Unknown is `?`. */
export const measureText = (value: number | null, unit: Unit | null, lang: Lang): string =>
  value === null || Number.isNaN(value) || unit === null
    ? valueText(value)
    : quantityText(value, UNIT_IDS[unit], lang);

/** The multiples in which an axis with many digits is written, largest first. */
const MULTIPLES: Readonly<Record<Unit, readonly (readonly [size: number, symbol: string])[]>> = {
  bytes: ['TB', 'GB', 'MB', 'kB', 'B'].map((symbol, i) => [1000 ** (4 - i), `\u00a0${symbol}`]),
  seconds: ['s', 'ms', 'µs'].map((symbol, i) => [1000 ** -i, `\u00a0${symbol}`]),
  milliseconds: ['s', 'ms', 'µs'].map((symbol, i) => [1000 ** (1 - i), `\u00a0${symbol}`]),
  ratio: [[0.01, '%']],
  percent: [[1, '%']],
};

/**
 * The same for an axis, whose values are round.
 * @param spread the difference between its largest and its smallest value; if that is small, ticks get more digits
 */
export const tickText = (value: number, unit: Unit | null, lang: Lang, spread = Infinity): string => {
  if (unit === null || value === 0) return axisText(value, spread);
  if (!(spread > 0 && Math.abs(value) > 2 * spread)) return measureText(value, unit, lang);
  const multiples = MULTIPLES[unit];
  const [size, symbol] = multiples.find(([each]) => Math.abs(value) >= each) ?? multiples.at(-1) ?? [1, ''];
  return `${axisText(value / size, spread / size, 'standard')}${symbol}`;
};
