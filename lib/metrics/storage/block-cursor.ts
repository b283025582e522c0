import type { DatabaseSync, StatementSync } from 'node:sqlite';

import { LRUCache } from 'lru-cache';

import type { SampleSpan } from '#lib/model/series/points.ts';

import { openPage, samplesIn } from '../tsdb/page.ts';
import type { OpenPage } from '../tsdb/page.ts';
import type { SampleBuffer } from '../tsdb/sample-buffer.ts';
import { heldAtSteps, TIER_WINDOWS_MS } from '../tsdb/thinning.ts';
import { BlockGone } from './block-list.ts';
import type { Block, BlockList } from './block-list.ts';
import { createReadCache } from './read-cache.ts';
import { pageOfRow, pageStartsOf } from './rows.ts';
import type { PageStarts } from './rows.ts';

/** Gets a warning for what is thinned, or skipped because it can't be read. */
export type Warn = (warning: string) => void;

/** Of 12 bytes each. */
const KNOWN_PAGES = 1_000_000;
const NO_PAGES: PageStarts = { pages: new Int32Array(), refs: new Float64Array() };

/** What the cursors of a folder share, because queries read the same blocks again and again. */
export const createBlockCaches = () => ({
  starts: new LRUCache<string, PageStarts>({
    max: 1024,
    maxSize: KNOWN_PAGES,
    sizeCalculation: ({ pages }) => pages.length + 1,
  }),
  page: createReadCache<OpenPage>(({ bytes }) => bytes),
});
type BlockCaches = ReturnType<typeof createBlockCaches>;

/** The index of the last of the ascending `refs` that isn't above `ref`; −1: none. */
const lastUntil = (refs: ArrayLike<number>, ref: number): number => {
  let low = 0;
  for (let high = refs.length; low < high;) {
    const middle = (low + high) >> 1;
    if ((refs[middle] ?? 0) <= ref) low = middle + 1;
    else high = middle;
  }
  return low - 1;
};

/** Reads one series after another from a block, and holds one page. Its file is opened if a page isn't cached. */
export class BlockCursor {
  readonly block: Block;
  readonly #list: BlockList;
  readonly #caches: BlockCaches;
  readonly #warn: Warn;
  /** Differs from block to block, and after samples were deleted. */
  readonly #version: string;
  #db: DatabaseSync | null = null;
  #select: StatementSync | null = null;
  #starts: PageStarts | null = null;
  #page: OpenPage | null = null;
  #number = 0;
  /** The page is for the series from `#firstRef` on, before `#endRef`. */
  #firstRef = 0;
  #endRef = 0;

  constructor(block: Block, list: BlockList, caches: BlockCaches, warn: Warn) {
    this.block = block;
    this.#list = list;
    this.#caches = caches;
    this.#warn = warn;
    this.#version = `${block.file} ${block.id} ${block.samples}`;
  }

  /**
   * Adds the samples of a series in a span.
   * @returns whether it needed another page, after which the caller should pause
   * @throws BlockGone
   */
  read(ref: number, span: SampleSpan, into: SampleBuffer): boolean {
    const isElsewhere = ref < this.#firstRef || ref >= this.#endRef;
    try {
      if (isElsewhere) this.#seek(ref);
      if (this.#page !== null) this.#decode(this.#page, ref, span, into);
    } catch (cause) {
      if (cause instanceof BlockGone) throw cause;
      this.#skip(cause);
    }
    return isElsewhere && this.#page !== null;
  }

  close(): void {
    this.#db?.close();
  }

  #decode(page: OpenPage, ref: number, span: SampleSpan, into: SampleBuffer): void {
    const index = lastUntil(page.refs, ref);
    if (index < 0 || page.refs[index] !== ref) return;
    const { tier } = this.block;
    if (tier === 0 || span.steps === null) page.read(index, span, into);
    else into.addColumns(heldAtSteps(samplesIn(page, index), TIER_WINDOWS_MS[tier] ?? 0, span), span);
  }

  #seek(ref: number): void {
    const { pages, refs } = (this.#starts ??= this.#begin());
    const place = lastUntil(refs, ref);
    this.#firstRef = refs[place] ?? 0;
    this.#endRef = refs[place + 1] ?? Number.POSITIVE_INFINITY;
    this.#number = pages[place] ?? 0;
    this.#page = place < 0 ? null : this.#caches.page(`${this.#version} ${this.#number}`, () => this.#load());
  }

  #begin(): PageStarts {
    const minutes = (TIER_WINDOWS_MS[this.block.tier] ?? 0) / 60_000;
    if (minutes > 0)
      this.#warn(
        `older samples are thinned to ${minutes} minutes: use ranges of at least twice that, and don’t rely on averages`,
      );
    const starts = this.#caches.starts.get(this.#version) ?? pageStartsOf(this.#file(), this.block.id);
    this.#caches.starts.set(this.#version, starts);
    return starts;
  }

  #file(): DatabaseSync {
    return (this.#db ??= this.#list.open(this.block));
  }

  #load(): OpenPage {
    this.#select ??= this.#file().prepare('SELECT crc, data FROM page WHERE block = ? AND page = ?');
    return openPage(pageOfRow(this.#select.get(this.block.id, this.#number)));
  }

  /** Leaves out the page, or the whole block if its pages can't be found. */
  #skip(cause: unknown): void {
    const { id, file } = this.block;
    const reason = this.#list.failed(this.block, cause);
    this.#page = null;
    if (this.#select !== null) return this.#warn(`page ${this.#number} of block ${id} is damaged: ${reason}`);
    this.#starts = NO_PAGES;
    this.#warn(`block ${id} in ${file} can’t be read: ${reason}`);
  }
}
