import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Lines } from '../lines.ts';
import type { Grouping, RangeExpr, Unwrap } from '../logql/ast.ts';
import { LogqlError } from '../logql/error.ts';
import { groupLabels } from '../logql/evaluate.ts';
import type { EvaluateRange } from '../logql/evaluate.ts';
import type { Grid } from '../logql/grid.ts';
import { Line } from '../logql/line.ts';
import { compileLabelFilter, convert } from '../logql/pipeline.ts';
import { createWindows, isSum } from '../logql/range.ts';
import type { GridSeries, Windows } from '../logql/range.ts';
import { compileLines } from '../selection.ts';

import { findParts, readParts } from './scan.ts';
import type { ScanStats } from './scan.ts';
import type { LogStore } from './store.ts';

const MAX_SERIES = 20_000;
/** More would take too much memory, or hold up the thread while they are added up. */
const MAX_VALUES = 10_000_000;

const lineAt = (lines: Lines, index: number, text = lines.text(index)): Line => {
  const shape = lines.shapes[lines.shape[index] ?? 0];
  const labels = lines.streams[lines.stream[index] ?? 0] ?? {};
  return new Line(text, labels, shape?.level ?? 'unknown', () => lines.metadata(index));
};

/** Reads the number of a line; null if its conditions aren't met. */
export const createUnwrap = ({ label, conversion, filters }: Unwrap) => {
  const tests = filters.map(compileLabelFilter);
  return (line: Line): number | null => {
    const value = convert(line.label(label), conversion);
    if (value === null) line.fail('SampleExtractionErr', `${label} is no ${conversion}`);
    line.set(label, null); // otherwise each value would be a series
    return tests.every((test) => test(line)) ? (value ?? 0) : null;
  };
};

/** Series by the labels of their lines. */
export const createSeriesMap = (grid: Grid, expr: RangeExpr, grouping: Grouping | null) => {
  const series = new Map<string, { readonly labels: Labels; readonly windows: Windows }>();
  let count = 0;
  /** @throws LogqlError if there are too many */
  const need = (values: number): void => {
    count += values;
    if (count > MAX_VALUES)
      throw new LogqlError('the query needs too many values; use a longer step, or a shorter range in [ ]');
  };
  /** How many windows a line is in, if each of them needs its value. */
  const windowsPerLine = isSum(expr) ? 0 : Math.min(grid.count, Math.ceil(expr.rangeMs / grid.stepMs));
  return {
    addTo: (windows: Windows, at: Ms, value: number): void => {
      need(windowsPerLine);
      windows.add(at, value);
    },
    windowsOf: (all: Labels): Windows => {
      const labels = grouping === null ? all : groupLabels(all, grouping);
      const key = labelsKey(labels);
      let found = series.get(key);
      if (found === undefined) {
        if (series.size >= MAX_SERIES)
          throw new LogqlError(`the lines have more than ${MAX_SERIES} different label sets; use sum by (…)`);
        need(grid.count);
        found = { labels, windows: createWindows(grid, expr) };
        series.set(key, found);
      }
      return found.windows;
    },
    result: (): GridSeries[] =>
      [...series.values()].map(({ labels, windows }) => ({ labels, values: windows.values() })),
  };
};

/** An instant without lines counts as 1, and the labels are those that the selector names. */
export const absent = ({ lines }: RangeExpr, grid: Grid, found: readonly GridSeries[]): GridSeries[] => [
  {
    labels: Object.fromEntries(
      lines.matchers.filter(({ op }) => op === '=').map(({ name, value }) => [name, value]),
    ),
    values: Float64Array.from({ length: grid.count }, (_, i) =>
      found.some(({ values }) => !Number.isNaN(values[i])) ? Number.NaN : 1,
    ),
  },
];

/** Reads the lines of range expressions, and adds them to their series. */
export const createRangeReader =
  (store: LogStore, grid: Grid, stats: ScanStats, signal: AbortSignal): EvaluateRange =>
  async (expr, grouping) => {
    const selection = compileLines(expr.lines);
    const unwrap = expr.unwrap === null ? null : createUnwrap(expr.unwrap);
    const countsBytes = expr.op === 'bytes_rate' || expr.op === 'bytes_over_time';
    const map = createSeriesMap(
      grid,
      expr,
      expr.op === 'absent_over_time' ? { without: false, labels: [] } : grouping,
    );
    const start = grid.from - expr.offsetMs;
    const from = Math.max(store.oldest, Math.floor((start - expr.rangeMs) * 1000));
    const to = Math.floor((start + (grid.count - 1) * grid.stepMs) * 1000) + 1;
    const parts = await findParts(store, selection, { from, to, newestFirst: false }, stats, signal);
    await readParts(store, parts, stats, signal, (lines) => {
      /** By stream and shape, which often determine all labels. */
      const known: Windows[][] = [];
      const windowsAt = (index: number, line: Line | null): Windows => {
        const shape = lines.shape[index] ?? 0;
        const keys = lines.shapes[shape]?.keys ?? [];
        const isShared =
          line === null &&
          (keys.length === 0 ||
            (grouping !== null && !grouping.without && !grouping.labels.some((name) => keys.includes(name))));
        if (!isShared) return map.windowsOf((line ?? lineAt(lines, index)).labels);
        const own = (known[lines.stream[index] ?? 0] ??= []);
        return (own[shape] ??= map.windowsOf(lineAt(lines, index, '').labels));
      };
      selection.find(lines, from, to, (index, found) => {
        const at = (lines.us[index] ?? 0) / 1000;
        if (unwrap === null) {
          const value = countsBytes ? Buffer.byteLength(found?.text ?? lines.text(index)) : 1;
          map.addTo(windowsAt(index, found), at, value);
          return;
        }
        const line = found ?? lineAt(lines, index);
        const value = unwrap(line);
        if (value !== null) map.addTo(windowsAt(index, line), at, value);
      });
    });
    return expr.op === 'absent_over_time' ? absent(expr, grid, map.result()) : map.result();
  };
