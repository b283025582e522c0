import { SCALES, scaleOf } from './scales.ts';
import type { Multiples, Scale } from './scales.ts';

/** Removes the error of binary arithmetic: 77.1 / 100 is 0.771. */
export const rounded = (value: number): number => Number(value.toPrecision(15));

const baseOf = ({ multiples }: Scale): string => multiples.find(([size]) => size === 1)?.[1] ?? '';

/** Whether a number alone says everything, as for `%` and `req/s`, but not for bytes or a duration. */
export const isCount = (unit: string): boolean =>
  baseOf(scaleOf(unit)) === '' || (scaleOf(unit).multiples[1]?.[1].startsWith('K') ?? true);

/** The multiples in which a value of a unit can be written, its own first. Bytes have decimal and binary ones. */
export const multiplesOf = (unit: string): Multiples => {
  const own = scaleOf(unit);
  const alike = baseOf(own) === '' ? [] : [...SCALES.values()].filter((each) => baseOf(each) === baseOf(own));
  return [
    ...new Map(
      [own, ...alike].flatMap(({ multiples }) => multiples.map((each) => [each[1], each] as const)),
    ).values(),
  ];
};

/** A value without rounding, in the multiple that needs the fewest digits: 1,209,600 s are 14 d. */
export const exactOf = (
  value: number,
  unit: string,
): { readonly amount: number; readonly size: number; readonly symbol: string } => {
  const { factor } = scaleOf(unit);
  const all = multiplesOf(unit).map(([size, symbol]) => ({
    amount: rounded((value * factor) / size),
    size,
    symbol,
  }));
  const plain = all.find(({ size }) => size === factor) ??
    all[0] ?? { amount: value, size: factor, symbol: '' };
  if (isCount(unit)) return plain;
  const digits = ({ amount }: typeof plain): number => String(amount).length;
  return (
    all
      .filter(({ amount }) => Math.abs(amount) >= 1)
      .toSorted((a, b) => digits(a) - digits(b) || b.size - a.size)[0] ?? plain
  );
};
