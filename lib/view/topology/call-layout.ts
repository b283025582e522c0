import { naturally } from '#lib/model/strings/natural.ts';

/** A directed line between two boxes, by their ids. */
interface Line {
  readonly from: string;
  readonly to: string;
}

export interface PlacedWorkload {
  readonly id: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}
/** From the right edge of one box to the left edge of another. */
interface PlacedCall extends Line {
  readonly start: { readonly x: number; readonly y: number };
  readonly end: { readonly x: number; readonly y: number };
}
export interface CallLayout {
  readonly workloads: readonly PlacedWorkload[];
  readonly calls: readonly PlacedCall[];
  readonly width: number;
  readonly height: number;
}

const MIN_COLUMN = 170;
const MAX_COLUMN = 250;
/** Leaves room for a label at the end of each line. */
const GAP = 120;
const MIN_HEIGHT = 44;
const PORT = 18;
const SPACE = 18;

const grouped = (lines: readonly Line[], by: 'from' | 'to'): ReadonlyMap<string, Line[]> =>
  Map.groupBy(lines, (line) => line[by]);

/** The column of each box: callers are left of what they call. Lines that close a cycle don't count. */
const columnsOf = (ids: readonly string[], lines: readonly Line[]): ReadonlyMap<string, number> => {
  const callers = grouped(lines, 'to');
  const columns = new Map<string, number>();
  const open = new Set<string>();
  const columnOf = (id: string): number => {
    const known = columns.get(id);
    if (known !== undefined) return known;
    open.add(id);
    const before = (callers.get(id) ?? []).filter(({ from }) => !open.has(from));
    const column = Math.max(-1, ...before.map(({ from }) => columnOf(from))) + 1;
    open.delete(id);
    columns.set(id, column);
    return column;
  };
  for (const id of ids) columnOf(id);
  return columns;
};

/** The y coordinates at which lines end at a box, sorted by where they come from. */
const ports = (
  box: PlacedWorkload,
  lines: readonly Line[],
  otherY: (line: Line) => number,
): ReadonlyMap<Line, number> =>
  new Map(
    lines
      .toSorted((a, b) => otherY(a) - otherY(b))
      .map((line, i) => [line, box.y + (box.height * (i + 1)) / (lines.length + 1)]),
  );

/**
 * Places workloads in columns from callers to what they call. Positions depend only on who calls whom and on the width,
 * so a workload stays where it is while numbers change.
 */
export const layoutCalls = (given: readonly Line[], width: number): CallLayout => {
  const lines = naturally(given, ({ from, to }) => `${from} ${to}`);
  const ids = naturally([...new Set(lines.flatMap(({ from, to }) => [from, to]))], (id) => id);
  const columns = columnsOf(ids, lines);
  const callers = grouped(lines, 'to');
  const callees = grouped(lines, 'from');
  const count = Math.max(0, ...columns.values()) + 1;
  const boxWidth = Math.min(
    MAX_COLUMN,
    Math.max(MIN_COLUMN, Math.floor((width - GAP * (count - 1)) / count)),
  );
  const placed = new Map<string, PlacedWorkload>();
  const middle = (id: string): number => {
    const box = placed.get(id);
    return box === undefined ? 0 : box.y + box.height / 2;
  };
  for (let column = 0; column < count; column += 1) {
    /** Near the callers, so that few lines cross. */
    const wanted = (id: string): number => {
      const before = (callers.get(id) ?? []).filter(({ from }) => placed.has(from));
      return before.reduce((sum, { from }) => sum + middle(from), 0) / Math.max(1, before.length);
    };
    let y = 0;
    const inside = ids.filter((id) => columns.get(id) === column);
    for (const id of inside.toSorted((a, b) => wanted(a) - wanted(b))) {
      const ends = Math.max(callers.get(id)?.length ?? 0, callees.get(id)?.length ?? 0);
      const height = Math.max(MIN_HEIGHT, PORT * (ends + 1));
      const top = Math.max(y, wanted(id) - height / 2);
      placed.set(id, { id, x: column * (boxWidth + GAP), y: Math.round(top), width: boxWidth, height });
      y = top + height + SPACE;
    }
  }
  const workloads = [...placed.values()];
  const starts = new Map(
    workloads.flatMap((box) => [...ports(box, callees.get(box.id) ?? [], ({ to }) => middle(to))]),
  );
  const ends = new Map(
    workloads.flatMap((box) => [...ports(box, callers.get(box.id) ?? [], ({ from }) => middle(from))]),
  );
  return {
    workloads,
    calls: lines.map((line) => ({
      ...line,
      start: { x: (placed.get(line.from)?.x ?? 0) + boxWidth, y: starts.get(line) ?? 0 },
      end: { x: placed.get(line.to)?.x ?? 0, y: ends.get(line) ?? 0 },
    })),
    width: count * (boxWidth + GAP) - GAP,
    height: Math.max(0, ...workloads.map(({ y, height }) => y + height)),
  };
};
