import type { Reader } from '#lib/messages/unit-text.ts';
import { valuesOn } from '#lib/model/time-grid.ts';

import type { Panel } from './dashboard.ts';
import { mappingOf, show, thresholdsOf } from './display.ts';
import type { Shown, StyledField } from './display.ts';
import { numberOf, timeField } from './frame.ts';
import type { PanelData } from './panel-data.ts';
import { sum } from './reducers.ts';
import type { Cell } from './reducers.ts';

type Values = readonly (number | null)[];

/** A series with one value for each step of the grid. */
export interface Line extends StyledField {
  /** What can be drawn: NaN and ±Infinity are gaps. */
  readonly values: Values;
  readonly cells: readonly Cell[];
  /** Its place among all lines of the panel. */
  readonly index: number;
}

export const linesOf = ({ frames, grid }: PanelData): Line[] =>
  frames
    .flatMap((frame) => {
      const times = timeField(frame)?.values;
      if (times === undefined) return [];
      const rows = valuesOn(
        grid,
        times
          .map((at, row) => ({ at: Number(at), value: row }))
          .filter(({ at }) => at >= grid.from && at <= grid.to),
      );
      return frame
        .filter(({ type }) => type === 'number')
        .map((field) => {
          const cells = rows.map((row) => field.values[row ?? -1] ?? null);
          return {
            ...field,
            cells,
            values: cells.map((cell) => (Number.isFinite(cell) ? Number(cell) : null)),
          };
        });
    })
    .map((line, index) => ({ ...line, index }));

/** Where a line is drawn. Only stacked lines have a lower edge. */
export interface Band {
  readonly line: Line;
  readonly low: Values | null;
  readonly high: Values;
  readonly isShare: boolean;
}

/** Positive values pile up and negative ones down, so that they don't cancel. */
const stack = (lines: readonly Line[], mode: 'none' | 'normal' | 'percent'): Band[] => {
  const isShare = mode === 'percent';
  const totals = isShare
    ? lines[0]?.values.map((_, i) => sum(lines.map(({ values }) => Math.abs(values[i] ?? 0))))
    : [];
  const above: number[] = [];
  const below: number[] = [];
  return lines.map((line) => {
    const sign = line.style.isMirrored === true ? -1 : 1;
    const drawn = line.values.map((value, i) =>
      value === null ? null : (sign * value) / (totals?.[i] || 1),
    );
    if (mode === 'none') return { line, low: null, high: drawn, isShare };
    const pileOf = (value: number | null): number[] => ((value || sign) < 0 ? below : above);
    const low = drawn.map((value, i) => pileOf(value)[i] ?? 0);
    for (const [i, value] of drawn.entries()) pileOf(value)[i] = (low[i] ?? 0) + (value ?? 0);
    return {
      line,
      low,
      high: drawn.map((value, i) => (value === null ? null : (low[i] ?? 0) + value)),
      isShare,
    };
  });
};

/** The bands of each axis. Lines share an axis, and can be stacked, only if they have the same unit and side. */
export const axesOf = ({ kind }: Panel, lines: readonly Line[]): Band[][] => {
  const modeOf = (line?: Line) => line?.style.stack ?? (kind === 'stacked' ? 'normal' : 'none');
  const axes = Map.groupBy(
    lines,
    (line) => `${line.style.unit} ${line.style.isOnRight === true} ${modeOf(line) === 'percent'}`,
  );
  return [...axes.values()].map((onAxis) =>
    [...Map.groupBy(onAxis, (line) => `${modeOf(line)} ${line.style.stackGroup ?? 'A'}`).values()].flatMap(
      (group) => stack(group, modeOf(group[0])),
    ),
  );
};

/** Steps in which a series has the same state. */
export interface StateRun extends Shown {
  readonly first: number;
  last: number;
}

/** The states of a series over time: its mapped values, or else the thresholds that it is between, or else its values. */
export const statesOf = (line: Line, reader: Reader): StateRun[] => {
  const limits =
    (line.style.mappings ?? []).length > 0
      ? []
      : thresholdsOf(line.style, line.values)
          .map(({ from }) => from)
          .filter(Number.isFinite);
  const stateOf = (cell: Cell): Shown => {
    const [shown, value] = [show(cell, line, reader), numberOf(cell)];
    const limit = limits.findLast((from) => value >= from) ?? limits[0];
    return limit === undefined
      ? shown
      : { ...shown, text: `${value >= limit ? '≥' : '<'} ${show(limit, line, reader).text}` };
  };
  const runs: StateRun[] = [];
  for (const [i, cell] of line.cells.entries()) {
    if (Number.isNaN(numberOf(cell)) && mappingOf(cell, line.style) === undefined) continue;
    const [state, run] = [stateOf(cell), runs.at(-1)];
    if (run?.last === i - 1 && run.text === state.text && run.tone === state.tone) run.last = i;
    else runs.push({ ...state, first: i, last: i });
  }
  return runs;
};
