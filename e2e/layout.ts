import type { Locator, Page } from '@playwright/test';

interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** A run of text or a small drawing, as far as it can be seen. */
interface Piece {
  readonly isMark: boolean;
  /** The whole text, or the name in `data-name` that it stands for. */
  readonly whole: string;
  readonly shown: string;
  readonly boxes: readonly Box[];
  /** Bars and dialogs float above the page, so each is a layer of its own. */
  readonly layer: number;
}

/** Runs in the page. */
const readPieces = (root: Element): Piece[] => {
  const MAX_MARK_HEIGHT = 28;
  const ELLIPSIS_WIDTH = 10;
  let layers = 0;
  const pieces: Piece[] = [];
  const range = document.createRange();
  const within = (a: Box, b: Box): Box => ({
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  });
  const isSeen = ({ left, top, right, bottom }: Box): boolean => right - left > 1 && bottom - top > 1;
  const readText = (text: Text, clip: Box, cutAt: number, layer: number): void => {
    range.selectNodeContents(text);
    const lines = [...range.getClientRects()];
    // A line's box is taller than its letters.
    const boxes = lines
      .map(({ left, right, top, bottom, height }) =>
        within({ left, right, top: top + height / 5, bottom: bottom - height / 5 }, clip),
      )
      .filter(isSeen);
    if (boxes.length === 0) return;
    let end = text.length;
    if (lines.some(({ right }) => right > cutAt + 1))
      while (end > 0 && range.getBoundingClientRect().right > cutAt - ELLIPSIS_WIDTH)
        range.setEnd(text, (end -= 1));
    const shown = end < text.length ? `${text.data.slice(0, end)}…` : text.data;
    pieces.push({ isMark: false, whole: text.parentElement?.dataset.name ?? text.data, shown, boxes, layer });
  };
  const visit = (element: Element, outerClip: Box, outerCut: number, outerLayer: number): void => {
    const { display, position, overflowX } = getComputedStyle(element);
    if (
      display !== 'contents' &&
      !element.checkVisibility({ opacityProperty: true, visibilityProperty: true })
    )
      return;
    const box = element.getBoundingClientRect();
    const clips = overflowX !== 'visible' && display !== 'inline';
    const clip = clips ? within(outerClip, box) : outerClip;
    if (!isSeen(clip)) return;
    const cutAt = clips && ['hidden', 'clip'].includes(overflowX) ? Math.min(outerCut, box.right) : outerCut;
    const layer = ['fixed', 'sticky'].includes(position) ? (layers += 1) : outerLayer;
    if (element.matches('svg:not(:has(text))') && box.height <= MAX_MARK_HEIGHT) {
      const whole = `mark ${element.getAttribute('aria-label') ?? ''}`;
      pieces.push({ isMark: true, whole, shown: whole, boxes: [within(box, clip)], layer });
      return;
    }
    for (const child of element.childNodes)
      if (child instanceof Element) visit(child, clip, cutAt, layer);
      else if (child instanceof Text && child.data.trim() !== '') readText(child, clip, cutAt, layer);
  };
  visit(root, { left: -Infinity, top: -Infinity, right: Infinity, bottom: Infinity }, Infinity, 0);
  return pieces;
};

const intersect = (a: Box, b: Box): boolean =>
  Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
  Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;

const overlaps = (pieces: readonly Piece[]): string[] =>
  pieces.flatMap((a, i) =>
    pieces
      .slice(i + 1)
      .filter((b) => a.layer === b.layer && !(a.isMark && b.isMark))
      .filter((b) => a.boxes.some((box) => b.boxes.some((other) => intersect(box, other))))
      .map((b) => `"${a.shown}" overlaps "${b.shown}"`),
  );

const lookalikes = (pieces: readonly Piece[]): string[] =>
  [...Map.groupBy(pieces, ({ shown }) => shown)].flatMap(([shown, group]) => {
    // A short form without `data-name` may stand for the same name.
    const [first, second] = new Set(group.map(({ whole }) => whole).filter((whole) => whole !== shown));
    return second === undefined || !shown.includes('…')
      ? []
      : [`"${first}" and "${second}" both read "${shown}"`];
  });

/**
 * Returns text that overlaps other text or a mark, different texts that are cut to the same, and sideways scroll.
 * Text on a canvas isn't seen. A name that a script has shortened needs its whole form in `data-name`.
 * @param within selector to limit the check to
 */
export const layoutFaultsOf = async (page: Page, within = 'body'): Promise<string[]> => {
  const pieces = await page.locator(within).evaluate(readPieces);
  const excess = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  return [
    ...overlaps(pieces),
    ...lookalikes(pieces),
    ...(excess > 0 ? [`the page scrolls sideways by ${excess} px`] : []),
  ];
};

/** How many lines the text of a block takes. */
export const linesOf = (block: Locator): Promise<number> =>
  block.evaluate((element) =>
    Math.round(element.scrollHeight / Number.parseFloat(getComputedStyle(element).lineHeight)),
  );
