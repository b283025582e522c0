import { COLUMNS, LIMITS } from './dashboard.ts';
import type { Panel } from './dashboard.ts';
import type { Choices } from './variables.ts';

type Place = NonNullable<Panel['place']>;

/** A panel with a key that stays the same while it is edited and moved. */
export interface Entry {
  readonly key: string;
  readonly panel: Panel;
}

/** The panels of a stored dashboard, keyed by their position. */
export const entriesIn = (panels: readonly Panel[]): Entry[] =>
  panels.map((panel, i) => ({ key: String(i), panel }));

/** A panel on the grid. */
export interface Tile extends Entry, Place {
  readonly y: number;
  readonly choices: Choices;
  /** How many further repetitions aren't shown. */
  readonly omitted: number;
}

const MAX_REPEATS = 50;
const HEIGHTS: Partial<Record<Panel['kind'], number>> = {
  value: 4,
  gauge: 5,
  text: 4,
  unsupported: 3,
  quorum: 6,
  topology: 14,
};

export const clamp = (value: number, min: number, max: number): number =>
  Math.min(max, Math.max(min, Math.round(value)));

/** The fields of a panel at a place, which is moved into the grid if necessary. */
export const placed = (place: Place): { width: number; place: Place } => {
  const w = clamp(place.w, 1, COLUMNS);
  return {
    width: Math.round(w / 2),
    place: { x: clamp(place.x, 0, COLUMNS - w), w, h: clamp(place.h, 1, LIMITS.rows) },
  };
};

/** A panel without a place follows the one before it. So does one whose `width` a program has changed. */
const withPlaces = (entries: readonly Entry[]): (Entry & Place)[] => {
  let end = 0;
  return entries.map(({ key, panel }) => {
    const { kind, width, place } = panel;
    const next = { x: end + 2 * width > COLUMNS ? 0 : end, w: 2 * width, h: place?.h ?? HEIGHTS[kind] ?? 8 };
    const own = place !== undefined && placed(place).width === width ? placed(place).place : next;
    const { x, w, h } = kind === 'section' ? { x: 0, w: COLUMNS, h: 1 } : { ...own, h: Math.max(2, own.h) };
    end = x + w;
    return { key, panel, x, w, h };
  });
};

const settle = (tiles: readonly Omit<Tile, 'y'>[]): Tile[] => {
  const heights = Array.from({ length: COLUMNS }, () => 0);
  return tiles.map((tile) => {
    const y = Math.max(...heights.slice(tile.x, tile.x + tile.w));
    heights.fill(y + tile.h, tile.x, tile.x + tile.w);
    return { ...tile, y };
  });
};

const copiesOf = (entry: Entry & Place, choices: Choices, most: number): Omit<Tile, 'y'>[] => {
  const { variable = '', perRow = 1 } = entry.panel.repeat ?? {};
  const { options = [], isPattern } = choices[variable] ?? {};
  if (options.length === 0) return [{ ...entry, choices, omitted: 0 }];
  const shown = options.slice(0, most);
  const across = entry.panel.kind === 'section' ? 1 : Math.min(perRow, shown.length);
  const w = Math.floor(COLUMNS / across);
  return shown.map((option, i) => ({
    ...entry,
    ...(across > 1 && { x: (i % across) * w, w }),
    key: i === 0 ? entry.key : `${entry.key}/${i}`,
    choices: { ...choices, [variable]: { options: [option], isPattern } },
    omitted: i === shown.length - 1 ? options.length - shown.length : 0,
  }));
};

/**
 * Puts panels on the grid, with their repetitions.
 * @param isOpen whether the panels of a section are shown
 * @param most how often a panel or a section is repeated at most
 */
export const arrange = (
  entries: readonly Entry[],
  choices: Choices,
  isOpen: (section: Entry) => boolean,
  most = MAX_REPEATS,
): Tile[] => {
  const sections: { head?: Entry & Place; members: (Entry & Place)[] }[] = [{ members: [] }];
  for (const entry of withPlaces(entries))
    if (entry.panel.kind === 'section') sections.push({ head: entry, members: [] });
    else sections.at(-1)?.members.push(entry);
  return settle(
    sections.flatMap(({ head, members }) => {
      const tilesFor = (own: Choices, prefix: string) =>
        members.flatMap((entry) => copiesOf({ ...entry, key: prefix + entry.key }, own, most));
      if (head === undefined) return tilesFor(choices, '');
      return copiesOf(head, choices, most).flatMap((copy, i) => [
        copy,
        ...(isOpen(copy) ? tilesFor(copy.choices, i === 0 ? '' : `${copy.key}:`) : []),
      ]);
    }),
  );
};

/** The panels of tiles that were moved, in reading order. */
export const entriesOf = (tiles: readonly Tile[]): Entry[] =>
  tiles
    .toSorted((a, b) => a.y - b.y || a.x - b.x)
    .map((tile) => ({ key: tile.key, panel: { ...tile.panel, ...placed(tile) } }));

/** Resizes a tile by one cell, or moves it: sideways by a column, up and down past its neighbour. */
export const nudge = (
  tiles: readonly Tile[],
  tile: Tile,
  [dx, dy]: readonly [number, number],
  isResize: boolean,
): Entry[] => {
  const { x, y, w, h } = tile;
  const [neighbour] = tiles
    .filter((other) => other.x < x + w && x < other.x + other.w && (other.y - y) * dy > 0)
    .sort((a, b) => (a.y - b.y) * dy);
  const change = isResize
    ? { w: w + dx, h: h + dy }
    : { x: x + dx, y: neighbour === undefined ? y : neighbour.y + dy / 2 };
  return entriesOf(tiles.map((other) => (other === tile ? { ...tile, ...change } : other)));
};
