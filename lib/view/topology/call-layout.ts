import { Graph, layout } from '@dagrejs/dagre';
import type { EdgeLabel, GraphLabel, NodeLabel, Point } from '@dagrejs/dagre';

import { naturally } from '#lib/model/strings/natural.ts';

/** A directed line between two different boxes, by their ids. */
interface Line {
  readonly from: string;
  readonly to: string;
}

/** `x` and `y` are its top left corner. */
interface PlacedWorkload extends Point {
  readonly id: string;
  readonly width: number;
  readonly height: number;
}
export interface PlacedCall extends Line {
  /** From one box to the other. The line changes its height only between columns, where there are no boxes. */
  readonly points: readonly Point[];
  readonly label: Point;
}
export interface CallLayout {
  readonly workloads: readonly PlacedWorkload[];
  readonly calls: readonly PlacedCall[];
  readonly width: number;
  readonly height: number;
}

const HEIGHT = 44;
const LABEL = { width: 52, height: 10, labelpos: 'c' } as const;

/**
 * Places workloads in columns from callers to what they call, in pixels. Positions depend only on who calls whom and
 * on the widths, so a workload stays where it is while numbers change.
 */
export const layoutCalls = (given: readonly Line[], widthOf: (id: string) => number): CallLayout => {
  const lines = naturally(given, ({ from, to }) => `${from} ${to}`);
  if (lines.length === 0) return { workloads: [], calls: [], width: 0, height: 0 };
  const ids = naturally([...new Set(lines.flatMap(({ from, to }) => [from, to]))], (id) => id);
  // Dagre keeps ids as keys of plain objects, where an empty one or `constructor` would go wrong.
  const keyOf = (id: string): string => `n${ids.indexOf(id)}`;
  const graph = new Graph<GraphLabel, NodeLabel, EdgeLabel>();
  graph.setGraph({ rankdir: 'LR', nodesep: 14, edgesep: 12, ranksep: 56, marginx: 2, marginy: 14 });
  for (const id of ids) graph.setNode(keyOf(id), { width: widthOf(id), height: HEIGHT });
  for (const { from, to } of lines) graph.setEdge(keyOf(from), keyOf(to), { ...LABEL });
  layout(graph);

  const boxes = ids.map((id) => graph.node(keyOf(id)));
  const labels = graph.edges().map((edge) => graph.edge(edge));
  const columns = Map.groupBy([...boxes, ...labels], ({ x = 0 }) => Math.round(x));
  const halfColumn = (x: number): number =>
    Math.max(0, ...(columns.get(Math.round(x)) ?? []).map(({ width = 0 }) => width / 2));
  const middleOf = (id: string): Point => {
    const { x = 0, y = 0 } = graph.node(keyOf(id));
    return { x, y };
  };
  const calls = lines.map((line): PlacedCall => {
    const { points = [], x = 0, y = 0 } = graph.edge(keyOf(line.from), keyOf(line.to));
    const direction = Math.sign(middleOf(line.to).x - middleOf(line.from).x);
    // A call back to the left has its own place at the boxes, so that its arrow isn't taken for another's.
    const portOf = (id: string): Point => ({
      x: middleOf(id).x,
      y: middleOf(id).y + (direction < 0 ? HEIGHT / 4 : 0),
    });
    const through = [portOf(line.from), ...points.slice(1, -1), portOf(line.to)].flatMap((point) =>
      [-direction, direction].map((side) => ({ x: point.x + side * halfColumn(point.x), y: point.y })),
    );
    return { ...line, points: through.slice(1, -1), label: { x, y } };
  });
  const workloads = ids.map((id) => {
    const { x, y } = middleOf(id);
    return { id, x: x - halfColumn(x), y: y - HEIGHT / 2, width: 2 * halfColumn(x), height: HEIGHT };
  });
  const { width = 0, height = 0 } = graph.graph();
  return { workloads, calls, width, height };
};
