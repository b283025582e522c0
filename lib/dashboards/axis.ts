import type { Reader } from '#lib/messages/unit-text.ts';
import { unitText } from '#lib/messages/unit-text.ts';
import { magnitudeOf } from '#lib/model/units/scales.ts';
import { scaleLinear, scaleSymlog } from 'd3-scale';

import type { Band } from './plot.ts';
import type { Style } from './style.ts';

/** A vertical axis. */
export interface Axis {
  readonly bands: readonly Band[];
  readonly style: Style;
  readonly ticks: readonly { readonly value: number; readonly text: string }[];
  y(value: number): number;
}

const TICK_PX = 36;
/** Rounding errors of rates shouldn't widen an axis that ends at 100%. */
const SLACK = 1.03;

/** The bounds of the style widen the axis, but never cut values off. */
const extentOf = (values: readonly number[], { min, max }: Style, isStacked: boolean): [number, number] => {
  if (values.length === 0) return [0, 1];
  let low = values.reduce((a, b) => Math.min(a, b), min ?? Infinity);
  let high = values.reduce((a, b) => Math.max(a, b), max ?? -Infinity);
  if (max != null && high <= max * SLACK && low <= max / 2) high = max;
  const isFlat = high - low <= Math.abs(high) * 1e-9;
  if (isFlat || isStacked || (min == null && low < high / 2))
    [low, high] = [Math.min(0, low), Math.max(0, high)];
  return low === high ? [0, 1] : [low, high];
};

/** An axis between two heights in pixels, with ticks that are round in its unit. */
export const axisOf = (bands: readonly Band[], top: number, bottom: number, reader: Reader): Axis => {
  const style: Style =
    bands[0]?.isShare === true ? { unit: 'percentunit', max: 1 } : (bands[0]?.line.style ?? {});
  const unit = style.unit === undefined || ['', 'none'].includes(style.unit) ? 'short' : style.unit;
  const values = bands.flatMap(({ high }) => high.filter((value) => value !== null));
  const [low, high] = extentOf(
    values,
    style,
    bands.some((band) => band.low !== null),
  );
  const count = Math.max(2, Math.floor((bottom - top) / TICK_PX));
  // Below the axis, mirrored values are positive too.
  const isMirror = bands.every(({ line }) => line.values.every((value) => (value ?? 0) >= 0));
  const tick = (value: number, decimals: number | null = null) => ({
    value,
    text: unitText(
      isMirror && bands.some(({ line }) => line.style.isMirrored) ? Math.abs(value) : value,
      unit,
      decimals,
      reader,
    ),
  });
  if (style.isLogarithmic === true) {
    const smallest = values.reduce((least, value) => Math.min(least, Math.abs(value) || least), high - low);
    const y = scaleSymlog([low, high], [bottom, top]).constant(smallest);
    const even = Array.from({ length: count + 1 }, (_, i) =>
      Number(y.invert(bottom - (i * (bottom - top)) / count).toPrecision(3)),
    );
    return { bands, style, y, ticks: [...new Set(even)].map((value) => tick(value)) };
  }
  const size = magnitudeOf(Math.max(-low, high), unit);
  const scale = scaleLinear([low / size, high / size], [bottom, top]).nice(count);
  const round = scale.ticks(count);
  const [first = 0, second = 1] = round;
  const isNarrow = Math.abs(first) > 20 * (second - first);
  const decimals = isNarrow ? Math.min(20, Math.max(0, Math.ceil(-Math.log10(second - first) - 1e-3))) : null;
  return {
    bands,
    style,
    y: (value) => scale(value / size),
    ticks: round.map((value) => tick(value * size, decimals)),
  };
};
