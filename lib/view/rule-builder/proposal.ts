import { rounded } from '#lib/model/units/exact.ts';
import { magnitudeOf, scaleOf } from '#lib/model/units/scales.ts';

const MIN_VALUES = 3;
/** The worst values were probably faults, which a rule should catch. */
const FAULTY_SHARE = 0.02;
const MARGIN = 1.5;
const ROUND = [1, 1.5, 2, 2.5, 3, 4, 5, 6, 7, 8, 9, 10];

/** The next round number in a direction. */
const roundTo = (direction: number, value: number): number => {
  if (value <= 0) return value === 0 ? 0 : -roundTo(-direction, -value);
  const power = 10 ** Math.floor(Math.log10(value));
  const all = ROUND.map((each) => rounded(each * power));
  return (
    (direction > 0
      ? all.find((each) => each >= rounded(value))
      : all.findLast((each) => each <= rounded(value))) ?? value
  );
};

/** A percentage near 100 is judged by what is missing, as for a disk or an availability. */
const nearAll = (direction: number, percent: number): number =>
  100 - roundTo(-direction, (100 - percent) * 2 ** -direction);

/**
 * A round threshold that usual values stay clear of; null: there are too few values.
 * @param values at each time, the worst of all series
 * @param direction 1 if higher values are worse, -1 if lower ones are
 */
export const proposeThreshold = (
  values: readonly number[],
  direction: number,
  unit: string,
): number | null => {
  const worstFirst = values.toSorted((a, b) => direction * (b - a));
  const usual = worstFirst[Math.floor(values.length * FAULTY_SHARE)];
  if (usual === undefined || values.length < MIN_VALUES) return null;
  const { factor } = scaleOf(unit);
  const isPercentage = unit.startsWith('percent');
  if (isPercentage && usual * factor > 60 && usual * factor <= 100)
    return rounded(nearAll(direction, usual * factor) / factor);
  const clear = usual * MARGIN ** (direction * Math.sign(usual));
  const size = magnitudeOf(clear, unit);
  const threshold = rounded(roundTo(direction, clear / size) * size);
  // Nothing is between two whole numbers.
  return scaleOf(unit).multiples.length === 1 && !isPercentage && values.every(Number.isInteger)
    ? Math.ceil(threshold)
    : threshold;
};
