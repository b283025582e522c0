import { nameLength } from '#lib/model/strings/short-names.ts';

/** Of names at 12 px, on the generous side. */
const CHARACTER_PX = 6.6;
const GAP_PX = 14;
/** The chart keeps the rest. */
const MAX_SHARE = 0.3;

/** The column of names before a chart. It grows from `leastPx` as far as they need it, and the chart can spare it. */
export const labelColumn = (
  names: readonly string[],
  chartPx: number,
  leastPx: number,
): { readonly widthPx: number; readonly maxChars: number } => {
  const longest = names.reduce((most, name) => Math.max(most, nameLength(name)), 0);
  const widthPx = Math.ceil(
    Math.max(leastPx, Math.min(chartPx * MAX_SHARE, longest * CHARACTER_PX + GAP_PX)),
  );
  return { widthPx, maxChars: Math.floor((widthPx - GAP_PX) / CHARACTER_PX) };
};
