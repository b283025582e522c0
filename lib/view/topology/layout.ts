/**
 * Members stand along a channel, with their texts facing away from it. Lines stay in the channel (see `route.ts`), so
 * none crosses a text. No position depends on a role or a state. All lengths are CSS pixels.
 */

export interface Point {
  readonly x: number;
  readonly y: number;
}
export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

/** Members that share a frame: a zone, a rack, a host, or a side of a partition. */
export type Group = readonly string[];

export interface LayoutOptions {
  /** At least `MIN_WIDTH`. */
  readonly width: number;
  /** What the widest name needs. */
  readonly nameWidth: number;
  /** Whether frames have a line of text at their top. */
  readonly hasCaptions: boolean;
  /** Between frames. */
  readonly gap: number;
  /** False: members never have links, and need no channel. */
  readonly isLinked: boolean;
  /** For how many members each frame has room, where several maps share their columns. They must `fitAcross`. */
  readonly slots?: readonly number[] | undefined;
  readonly isCompact: boolean;
}

/** A disc, by its center. */
export interface PlacedNode extends Point {
  readonly id: string;
  readonly radius: number;
  readonly label: Box;
  readonly labelAt: 'below' | 'left' | 'right';
}

export interface Layout {
  /** The axis along which the channel runs, and the frames follow each other. */
  readonly along: 'x' | 'y';
  /** On the other axis: the top of the highest arc, or the middle of a vertical channel. */
  readonly channel: number;
  /** One for each group, in their order. */
  readonly frames: readonly (Box & { readonly caption: Box })[];
  readonly nodes: readonly PlacedNode[];
  readonly height: number;
}

export const MIN_WIDTH = 230;
const LINE = 16;
const NAME_LINE = 20;
const PAD = 12;
const LABEL_GAP = 8;
const SLOT = { min: 110, forNames: 140, max: 340 };
const ROW = { height: 46, radius: 16, minWidth: 260 };

const slotWidth = (slots: readonly number[], width: number, gap: number): number =>
  (width - gap * (slots.length - 1)) / slots.reduce((sum, count) => sum + count, 0);

/** Whether frames for so many members each have room side by side. */
export const fitAcross = (slots: readonly number[], width: number, gap: number): boolean =>
  slotWidth(slots, width, gap) >= SLOT.min;

/** Frames side by side, with all members in one row; null if they don't fit. */
const across = (groups: readonly Group[], options: LayoutOptions): Layout | null => {
  const { width, nameWidth, hasCaptions, gap, isLinked, isCompact } = options;
  const slots = options.slots ?? groups.map(({ length }) => length);
  const slot = slotWidth(slots, width, gap);
  if (options.slots === undefined && slot < Math.max(SLOT.min, Math.min(nameWidth, SLOT.forNames)))
    return null;

  const radius = isCompact ? 19 : 22;
  const channel = PAD + (hasCaptions ? LINE + LABEL_GAP : 0);
  const depth = isLinked ? Math.min(4, groups.flat().length - 1) * (isCompact ? 15 : 19) : 0;
  const y = channel + depth + LABEL_GAP + radius;
  const text = { y: y + radius + LABEL_GAP / 2, height: NAME_LINE + 2 * LINE };
  const height = text.y + text.height + LABEL_GAP;

  const nodes: PlacedNode[] = [];
  let left = 0;
  const frames = groups.map((group, place) => {
    const frame = { x: left, y: 0, width: (slots[place] ?? 0) * slot, height };
    left += frame.width + gap;
    const step = Math.min(SLOT.max, frame.width / group.length);
    group.forEach((id, i) => {
      const x = frame.x + frame.width / 2 + (i - (group.length - 1) / 2) * step;
      nodes.push({
        id,
        x,
        y,
        radius,
        label: { ...text, x: x - step / 2 + 1, width: step - 2 },
        labelAt: 'below',
      });
    });
    const caption = {
      x: frame.x + PAD,
      y: PAD,
      width: frame.width - 2 * PAD,
      height: hasCaptions ? LINE : 0,
    };
    return { ...frame, caption };
  });
  return { along: 'x', channel, frames, nodes, height };
};

interface Column {
  readonly x: number;
  readonly width: number;
  readonly labelAt: 'left' | 'right';
}

/** Two columns around the channel, one beside it, or as many as fit without it. */
const columnsOf = ({
  width,
  isLinked,
}: LayoutOptions): { channel: number; columns: [Column, ...Column[]] } => {
  const inner = width - 2 * PAD;
  if (!isLinked) {
    const count = Math.max(1, Math.floor(inner / ROW.minWidth));
    const column = (i: number): Column => ({
      x: PAD + (i * inner) / count,
      width: inner / count - LABEL_GAP,
      labelAt: 'right',
    });
    return {
      channel: 0,
      columns: [column(0), ...Array.from({ length: count - 1 }, (_, i) => column(i + 1))],
    };
  }
  const bank = (inner - Math.max(80, width / 6)) / 2;
  if (bank < ROW.minWidth)
    return { channel: 2 * PAD, columns: [{ x: 5 * PAD, width: width - 6 * PAD, labelAt: 'right' }] };
  return {
    channel: width / 2,
    columns: [
      { x: PAD, width: bank, labelAt: 'left' },
      { x: width - PAD - bank, width: bank, labelAt: 'right' },
    ],
  };
};

/** Frames below each other. */
const down = (groups: readonly Group[], options: LayoutOptions): Layout => {
  const { width, hasCaptions, gap } = options;
  const { channel, columns } = columnsOf(options);
  const { radius } = ROW;
  const indent = 2 * radius + LABEL_GAP;
  const nodes: PlacedNode[] = [];
  let top = 0;
  const frames = groups.map((group) => {
    const caption = {
      x: columns[0].x,
      y: top + PAD,
      width: columns[0].width,
      height: hasCaptions ? LINE : 0,
    };
    const first = hasCaptions ? caption.y + caption.height + 2 : top + LABEL_GAP;
    const rows = Math.ceil(group.length / columns.length);
    columns.forEach(({ labelAt, ...column }, place) =>
      group.slice(place * rows, (place + 1) * rows).forEach((id, row) => {
        const x = column.x + (labelAt === 'right' ? radius : column.width - radius);
        const y = first + (row + 0.5) * ROW.height;
        const label = {
          x: column.x + (labelAt === 'right' ? indent : 0),
          y: y - (NAME_LINE + LINE) / 2,
          width: column.width - indent,
          height: NAME_LINE + LINE,
        };
        nodes.push({ id, x, y, radius, label, labelAt });
      }),
    );
    const frame = { x: 0, y: top, width, height: first - top + rows * ROW.height + LABEL_GAP, caption };
    top += frame.height + gap;
    return frame;
  });
  return { along: 'y', channel, frames, nodes, height: top - gap };
};

/** Places groups and their members in the given order. The same input gives the same picture for every user. */
export const layoutMap = (groups: readonly Group[], options: LayoutOptions): Layout =>
  across(groups, options) ?? down(groups, options);
