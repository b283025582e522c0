/**
 * Members stand on the two banks of a channel, with their texts facing away from it. Lines stay in the channel (see
 * `route.ts`), so none crosses a text. All lengths are CSS pixels.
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
export type Group = readonly { readonly id: string; readonly leads: boolean }[];

export interface LayoutOptions {
  /** At least `MIN_WIDTH`. */
  readonly width: number;
  /** What the widest name needs. */
  readonly nameWidth: number;
  /** Lines of text under a member's name. */
  readonly detailLines: number;
  /** Lines of text at the top of a frame. */
  readonly captionLines: number;
  /** Between frames. */
  readonly gap: number;
  /** False: members never have links, and need no channel. */
  readonly isLinked: boolean;
  /** Whether a leader leads only its own group, as in a partition. */
  readonly isSplit: boolean;
  readonly isCompact: boolean;
}

/** A disc, by its center. */
export interface PlacedNode extends Point {
  readonly id: string;
  readonly radius: number;
  readonly label: Box;
  readonly labelAt: 'above' | 'below' | 'left' | 'right';
}

export interface Layout {
  /** The axis along which the channel runs, and the frames follow each other. */
  readonly along: 'x' | 'y';
  /** Where the middle of the channel is on the other axis. */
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
const SLOT = { min: 96, forNames: 160, max: 340 };
const ROW = { height: 46, radius: 16, minWidth: 260 };

/** Leaders stand above their followers. Equals share both banks, so that three form a triangle. */
const banksOf = (group: Group, isShared: boolean): readonly [Group, Group] => {
  const leaders = group.filter(({ leads }) => leads);
  const upper = leaders.length > 0 || !isShared ? leaders : group.slice(0, Math.floor(group.length / 2));
  return [upper, group.filter((member) => !upper.includes(member))];
};

/** Frames side by side; null if they don't fit. */
const across = (groups: readonly Group[], options: LayoutOptions): Layout | null => {
  const { width, nameWidth, detailLines, captionLines, gap, isLinked, isSplit, isCompact } = options;
  const isShared = isLinked && (isSplit || !groups.flat().some(({ leads }) => leads));
  const banks = groups.map((group) => banksOf(group, isShared));
  const slotsOf = ([upper, lower]: readonly [Group, Group]): number =>
    Math.max(1, upper.length, lower.length);
  const slots = banks.reduce((sum, each) => sum + slotsOf(each), 0);
  const slot = (width - gap * (groups.length - 1)) / slots;
  if (slot < Math.max(SLOT.min, Math.min(nameWidth, SLOT.forNames))) return null;
  if (captionLines > 1 && banks.some((each) => slotsOf(each) * slot < SLOT.forNames)) return null;

  const radius = isCompact ? 19 : 28;
  const labelHeight = NAME_LINE + detailLines * LINE;
  const bankHeight = labelHeight + LABEL_GAP + 2 * radius;
  const margin = isCompact ? LABEL_GAP : 2 * PAD;
  const top = captionLines === 0 ? margin : PAD + captionLines * LINE + LABEL_GAP;
  const channelTop = top + (banks.some(([upper]) => upper.length > 0) ? bankHeight : 0);
  const depth = !isLinked || groups.flat().length < 2 ? 0 : isCompact ? 52 : 96;
  const channelBottom = channelTop + depth;
  const height = channelBottom + (banks.some(([, lower]) => lower.length > 0) ? bankHeight : 0) + margin;

  const nodes: PlacedNode[] = [];
  let left = 0;
  const frames = banks.map((both) => {
    const frame = { x: left, y: 0, width: slotsOf(both) * slot, height };
    left += frame.width + gap;
    both.forEach((bank, isLower) => {
      const step = Math.min(SLOT.max, frame.width / bank.length);
      bank.forEach(({ id }, i) => {
        const x = frame.x + frame.width / 2 + (i - (bank.length - 1) / 2) * step;
        const y = isLower ? channelBottom + radius : channelTop - radius;
        const labelTop = isLower ? y + radius + LABEL_GAP : top;
        const label = { x: x - step / 2 + 3, y: labelTop, width: step - 6, height: labelHeight };
        nodes.push({ id, x, y, radius, label, labelAt: isLower ? 'below' : 'above' });
      });
    });
    const caption = { x: frame.x + PAD, y: PAD, width: frame.width - 2 * PAD, height: captionLines * LINE };
    return { ...frame, caption };
  });
  return { along: 'x', channel: channelTop + depth / 2, frames, nodes, height };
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

/** Frames below each other, with their leaders first. */
const down = (groups: readonly Group[], options: LayoutOptions): Layout => {
  const { width, captionLines, gap } = options;
  const { channel, columns } = columnsOf(options);
  const { radius } = ROW;
  const indent = 2 * radius + LABEL_GAP;
  const nodes: PlacedNode[] = [];
  let top = 0;
  const frames = groups.map((group) => {
    const caption = { x: columns[0].x, y: top + PAD, width: columns[0].width, height: captionLines * LINE };
    const first = captionLines === 0 ? top + LABEL_GAP : caption.y + caption.height + 2;
    const rows = Math.ceil(group.length / columns.length);
    const members = banksOf(group, false).flat();
    columns.forEach(({ labelAt, ...column }, place) =>
      members.slice(place * rows, (place + 1) * rows).forEach(({ id }, row) => {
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
