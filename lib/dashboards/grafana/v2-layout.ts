import type { z } from 'zod';

import { COLUMNS } from '../dashboard.ts';
import { clamp } from '../layout.ts';
import { anything, flag, list, number, object, record, ROW_PX, text } from './json.ts';
import type { Json } from './json.ts';

/** What rows, tabs and the items of grids have in common. */
const COMMON = {
  repeat: object({ value: text, direction: text, maxPerRow: number }),
  conditionalRendering: object({ spec: object({ items: list(anything) }) }),
};
const GroupSchema = object({
  spec: object({
    ...COMMON,
    title: text,
    collapse: flag,
    hideHeader: flag,
    variables: list(record),
    layout: anything,
  }),
});
const ItemSchema = object({
  spec: object({
    ...COMMON,
    element: object({ name: text }),
    x: number,
    y: number,
    width: number,
    height: number,
  }),
});
const LayoutSchema = object({
  kind: text,
  spec: object({
    rows: list(GroupSchema),
    tabs: list(GroupSchema),
    items: list(ItemSchema),
    maxColumnCount: number,
    rowHeightMode: text,
    rowHeight: number,
  }),
});

/** A row or a tab. */
export interface Group extends Readonly<z.output<typeof GroupSchema>['spec']> {
  readonly isTab: boolean;
}

/** The place of an element in a grid. */
export interface Item {
  readonly name: string;
  readonly isConditional: boolean;
  /** Its position and repetition, as a classic panel has them. */
  readonly frame: Json;
}

/** The items of one grid in reading order, and the rows and tabs around it from the outside in. */
export interface Grid {
  readonly groups: readonly Group[];
  readonly items: readonly Item[];
}

const MAX_DEPTH = 10;
const HEIGHTS: ReadonlyMap<string, number> = new Map([
  ['short', 5],
  ['tall', 14],
]);

/** Whether Grafana shows a row, a tab or an item only under a condition. */
export const isConditional = ({ conditionalRendering }: Pick<Group, 'conditionalRendering'>): boolean =>
  conditionalRendering.spec.items.length > 0;

const itemsOf = ({ kind, spec: layout }: z.output<typeof LayoutSchema>): Item[] => {
  const isAuto = kind === 'AutoGridLayout';
  const columns = clamp(layout.maxColumnCount || 3, 1, COLUMNS);
  const w = Math.floor(COLUMNS / columns);
  const customPx = layout.rowHeightMode === 'custom' ? layout.rowHeight : null;
  const h = HEIGHTS.get(layout.rowHeightMode) ?? (Math.ceil((customPx ?? 0) / ROW_PX) || 9);
  return layout.items
    .map(({ spec }) => spec)
    .sort((a, b) => (a.y ?? 0) - (b.y ?? 0) || (a.x ?? 0) - (b.x ?? 0))
    .map((item, i) => ({
      name: item.element.name,
      isConditional: isConditional(item),
      frame: {
        gridPos: isAuto ? { x: (i % columns) * w, w, h } : { x: item.x, w: item.width, h: item.height },
        repeat: item.repeat.value,
        repeatDirection: item.repeat.direction,
        maxPerRow: isAuto ? columns : item.repeat.maxPerRow,
      },
    }));
};

/** All grids in a layout of Grafana's v2 format, whose rows and tabs can contain each other. */
export const gridsOf = (json: unknown, groups: readonly Group[] = []): Grid[] => {
  const layout = LayoutSchema.parse(json);
  const inner = [...layout.spec.rows, ...layout.spec.tabs];
  if (inner.length === 0 || groups.length === MAX_DEPTH) return [{ groups, items: itemsOf(layout) }];
  return inner.flatMap(({ spec }) =>
    gridsOf(spec.layout, [...groups, { ...spec, isTab: layout.kind === 'TabsLayout' }]),
  );
};
