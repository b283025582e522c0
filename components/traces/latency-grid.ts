import { timeScale } from '#components/charts/time-scale.ts';
import type { TimeScale } from '#components/charts/time-scale.ts';
import type { LatencyDto } from '#lib/traces/api/schema.ts';
import type { Ms } from '#lib/model/time.ts';

import type { LatencyArea } from './latency-area.ts';

const LEFT = 60;
const RIGHT = 18;
export const TOP = 6;
export const HEIGHT = 150;
export const BOTTOM = HEIGHT - 20;
/** Durations double within this many steps of the data. */
const PER_OCTAVE = 4;
/** If there would be more rows, neighbouring steps share one. */
const MAX_ROWS = 24;
/** Shorter spans are all in the lowest row. */
const MIN_MS = 0.001;

/** A cell. Rows count from the shortest duration. */
export interface Place {
  readonly column: number;
  readonly row: number;
}
export interface LatencyCell extends Place {
  readonly spans: number;
  readonly errors: number;
}
/** A selection by its corners. */
export interface Drag {
  readonly start: Place;
  readonly end: Place;
}

export interface LatencyGrid {
  readonly scale: TimeScale;
  readonly columns: number;
  readonly rows: number;
  readonly rowHeight: number;
  /** By column and row, as `3 12`. */
  readonly cells: ReadonlyMap<string, LatencyCell>;
  /** When a column begins. */
  timeOf(column: number): Ms;
  /** The shortest duration of a row. */
  boundMs(row: number): Ms;
  /** The nearest cell that exists. */
  inside(place: Place): Place;
  /** The cell at a point. */
  at(x: number, y: number): Place;
  areaOf(drag: Drag): LatencyArea;
  boxOf(area: LatencyArea): {
    readonly x: number;
    readonly y: number;
    readonly width: number;
    readonly height: number;
  };
}

/** Where the cells of a heat map are: time from left to right, and duration upwards on a logarithmic scale. */
export const latencyGrid = (data: LatencyDto, width: number): LatencyGrid => {
  const { stepMs } = data;
  const [from, to] = [Date.parse(data.from), Date.parse(data.to)];
  const scale = timeScale(from, to, LEFT, Math.max(LEFT + 1, width - RIGHT));
  const begin = Math.floor(from / stepMs) * stepMs;
  const stepOf = (ms: Ms): number => Math.log2(Math.max(ms, MIN_MS)) * PER_OCTAVE;
  const lowestMs = data.cells.reduce((low, { minMs }) => Math.min(low, minMs), Infinity);
  const first = stepOf(lowestMs);
  const last = stepOf(data.cells.reduce((high, { maxMs }) => Math.max(high, maxMs), 0));
  const perRow = Math.max(1, Math.ceil((last - first) / MAX_ROWS));
  const rows = Math.max(1, Math.ceil(Math.round(last - first) / perRow));
  const rowOf = (ms: Ms): number => Math.floor(Math.round(stepOf(ms) - first) / perRow);
  const cells = new Map<string, LatencyCell>();
  for (const { at, minMs, spans, errors } of data.cells) {
    const place = { column: Math.round((at - begin) / stepMs), row: rowOf(minMs) };
    const key = `${place.column} ${place.row}`;
    const cell = cells.get(key);
    cells.set(key, { ...place, spans: (cell?.spans ?? 0) + spans, errors: (cell?.errors ?? 0) + errors });
  }
  const rowHeight = (BOTTOM - TOP) / rows;
  const columns = Math.max(1, Math.ceil((to - begin) / stepMs));
  const boundMs = (row: number): Ms => (row === 0 ? lowestMs : 2 ** ((first + row * perRow) / PER_OCTAVE));
  const inside = ({ column, row }: Place): Place => ({
    column: Math.min(columns - 1, Math.max(0, column)),
    row: Math.min(rows - 1, Math.max(0, row)),
  });
  const yOf = (ms: Ms): number =>
    Math.min(BOTTOM, Math.max(TOP, BOTTOM - ((stepOf(ms) - first) / perRow) * rowHeight));
  return {
    scale,
    columns,
    rows,
    rowHeight,
    cells,
    timeOf: (column) => begin + column * stepMs,
    boundMs,
    inside,
    at: (x, y) =>
      inside({
        column: Math.floor((scale.at(x) - begin) / stepMs),
        row: Math.floor((BOTTOM - y) / rowHeight),
      }),
    areaOf: ({ start, end }) => ({
      from: begin + Math.min(start.column, end.column) * stepMs,
      to: begin + (Math.max(start.column, end.column) + 1) * stepMs,
      minMs: boundMs(Math.min(start.row, end.row)),
      maxMs: boundMs(Math.max(start.row, end.row) + 1),
    }),
    boxOf: (area) => ({
      x: scale.x(area.from),
      y: yOf(area.maxMs),
      width: Math.max(2, scale.x(area.to) - scale.x(area.from)),
      height: Math.max(2, yOf(area.minMs) - yOf(area.maxMs)),
    }),
  };
};
