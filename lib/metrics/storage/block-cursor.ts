import type { DatabaseSync, StatementSync } from 'node:sqlite';

import { LRUCache } from 'lru-cache';

import type { SampleSpan } from '#lib/model/series/points.ts';

import { countUpTo } from '../tsdb/binary-search.ts';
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

interface KnownPages extends PageStarts {
  /** Of the first page in the cache. The others follow. */
  readonly key: number;
}
const NO_PAGES: KnownPages = { pages: new Int32Array(), refs: [], key: 0 };

/** What the cursors of a folder share, because queries read the same blocks again and again. */
export const createBlockCaches = () => ({
  starts: new LRUCache<string, KnownPages>({
    max: 1024,
    maxSize: KNOWN_PAGES,
    sizeCalculation: ({ pages }) => pages.length + 1,
  }),
  pages: createReadCache<OpenPage>(({ bytes }) => bytes),
  nextKey: 0,
});
type BlockCaches = ReturnType<typeof createBlockCaches>;

/** Reads one series after another from a block, and holds one page. Its file is opened if a page isn't cached. */
export class BlockCursor {
  readonly block: Block;
  readonly #list: BlockList;
  readonly #caches: BlockCaches;
  readonly #warn: Warn;
  #db: DatabaseSync | null = null;
  #select: StatementSync | null = null;
  #starts: KnownPages | null = null;
  #page: OpenPage | null = null;
  #number = 0;
  /** The page is for the series from `#firstRef` on, before `#endRef`. */
  #firstRef = 0;
  #endRef = 0;
  #wasSlow = false;

  constructor(block: Block, list: BlockList, caches: BlockCaches, warn: Warn) {
    this.block = block;
    this.#list = list;
    this.#caches = caches;
    this.#warn = warn;
  }

  /**
   * Adds the samples of a series in a span.
   * @returns whether it needed the disk, after which the caller should pause
   * @throws BlockGone
   */
  read(ref: number, span: SampleSpan, into: SampleBuffer): boolean {
    this.#wasSlow = false;
    try {
      if (ref < this.#firstRef || ref >= this.#endRef) this.#seek(ref);
      if (this.#page !== null) this.#decode(this.#page, ref, span, into);
    } catch (cause) {
      if (cause instanceof BlockGone) throw cause;
      this.#skip(cause);
    }
    return this.#wasSlow;
  }

  close(): void {
    this.#db?.close();
  }

  #decode(page: OpenPage, ref: number, span: SampleSpan, into: SampleBuffer): void {
    const guess = Math.min(ref - this.#firstRef, page.refs.length - 1); // most pages have no gaps
    const index = page.refs[guess] === ref ? guess : countUpTo(page.refs, ref) - 1;
    if (index < 0 || page.refs[index] !== ref) return;
    const { tier } = this.block;
    if (tier === 0 || span.steps === null) page.read(index, span, into);
    else into.addColumns(heldAtSteps(samplesIn(page, index), TIER_WINDOWS_MS[tier] ?? 0, span), span);
  }

  #seek(ref: number): void {
    const { pages, refs, key } = (this.#starts ??= this.#begin());
    const place = countUpTo(refs, ref) - 1;
    this.#firstRef = refs[place] ?? 0;
    this.#endRef = refs[place + 1] ?? Number.POSITIVE_INFINITY;
    this.#number = pages[place] ?? 0;
    this.#page = place < 0 ? null : (this.#caches.pages.get(key + place) ?? this.#load(key + place));
  }

  #begin(): KnownPages {
    const minutes = (TIER_WINDOWS_MS[this.block.tier] ?? 0) / 60_000;
    if (minutes > 0)
      this.#warn(
        `older samples are thinned to ${minutes} minutes: use ranges of at least twice that, and don’t rely on averages`,
      );
    const { id, file, samples } = this.block;
    const version = `${file} ${id} ${samples}`; // changes when samples are deleted
    const known = this.#caches.starts.get(version);
    if (known !== undefined) return known;
    const starts = { ...pageStartsOf(this.#file(), id), key: this.#caches.nextKey };
    this.#caches.nextKey += starts.pages.length;
    this.#caches.starts.set(version, starts);
    return starts;
  }

  #file(): DatabaseSync {
    this.#wasSlow = true;
    return (this.#db ??= this.#list.open(this.block));
  }

  #load(key: number): OpenPage {
    const db = this.#file();
    this.#select ??= db.prepare('SELECT crc, data FROM page WHERE block = ? AND page = ?');
    const page = openPage(pageOfRow(this.#select.get(this.block.id, this.#number)));
    this.#caches.pages.set(key, page);
    return page;
  }

  /** Leaves out the page, or the whole block if its pages can't be found. */
  #skip(cause: unknown): void {
    const { id, file } = this.block;
    const reason = this.#list.failed(this.block, cause);
    this.#page = null;
    if (this.#select !== null) return this.#warn(`page ${this.#number} of block ${id} is damaged: ${reason}`);
    this.#starts = NO_PAGES;
    this.#warn(`${file} can’t be read: ${reason}`);
  }
}
