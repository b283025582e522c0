import { setImmediate as turn } from 'node:timers/promises';

import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { threadCpuMs } from '#lib/runtime/clock.ts';
import { isExhausted } from '#lib/runtime/file-errors.ts';

import type { Block } from '../block.ts';
import type { HeatMapQuery } from '../heat-map.ts';
import { MinuteCells, OperationCells } from '../minute-cells.ts';
import { hashesOf } from '../segment-index.ts';
import type { BlockSummary } from '../segment-index.ts';
import type { Span } from '../span.ts';
import type { TraceQuery } from '../trace-search.ts';
import { openBlock } from './segment.ts';
import type { Segment } from './segment.ts';
import type { SpanStore, StoredSpans } from './span-store.ts';

/** A read lets other work run after this time. */
const TURN_MS: Ms = 8;
/** After this CPU time, a read that may take any time returns what it has found. */
const LATE_MS: Ms = 1000;
/** A block stays decoded while the read may need it again. */
const DECODED_BLOCKS = 12;

/** A block and where it is. */
export interface Place {
  readonly segment: Segment;
  readonly block: BlockSummary;
}

const overlaps = ({ fromUs, toUs }: BlockSummary, { from, to }: Pick<HeatMapQuery, 'from' | 'to'>): boolean =>
  toUs >= from * 1000 && fromUs < to * 1000;

/** One read of the stored spans. It works in steps, so that it holds up no new ones. */
export class Reading {
  readonly #stored: StoredSpans;
  readonly #onDamage: SpanStore['damaged'];
  readonly #startedAt = threadCpuMs();
  #turnAt = performance.now();
  readonly #decoded = new Map<BlockSummary, Block>();

  constructor(stored: StoredSpans, onDamage: SpanStore['damaged']) {
    this.#stored = stored;
    this.#onDamage = onDamage;
  }
  static async begin(store: SpanStore): Promise<Reading> {
    return new Reading(await store.read(), store.damaged);
  }

  get isLate(): boolean {
    return threadCpuMs() - this.#startedAt > LATE_MS;
  }
  async step(): Promise<void> {
    if (performance.now() - this.#turnAt < TURN_MS) return;
    await turn();
    this.#turnAt = performance.now();
  }

  /** The spans that aren't in a block yet. */
  *recent(): Generator<Span> {
    for (const spans of this.#stored.recent) yield* spans;
  }
  /** Those of one trace. @param id the part of its id that all its spans share */
  recentOf(id: string): Span[] {
    const found: Span[] = [];
    const last = id.charCodeAt(id.length - 1);
    for (const spans of this.#stored.recent)
      for (const span of spans) {
        const { traceId } = span;
        // Most ids differ in their last digit, which is much faster to compare.
        if (traceId.charCodeAt(traceId.length - 1) === last && traceId.endsWith(id)) found.push(span);
      }
    return found;
  }
  /** Their counts for heat maps. */
  recentCells(): OperationCells {
    const cells = new MinuteCells();
    for (const span of this.recent()) cells.add(span);
    return new OperationCells(cells.bytes());
  }
  /** The newest first. */
  get segments(): readonly Segment[] {
    return this.#stored.segments.map(({ segment }) => segment).toReversed();
  }

  /**
   * The blocks that may have something, the oldest first.
   * @param among which ones of a segment, as the bits of a number
   */
  async places(among: (segment: Segment) => number): Promise<Place[]> {
    const places: Place[] = [];
    for (const { segment, blocks } of this.#stored.segments) {
      const found = this.try(segment.path, () => among(segment)) ?? 0;
      if (found !== 0)
        for (const [i, block] of segment.blocks.slice(0, blocks).entries())
          if (((found >>> i) & 1) === 1) places.push({ segment, block });
      await this.step();
    }
    return places;
  }
  /** The blocks that may have what a query looks for, the oldest first. */
  async placesFor(query: TraceQuery): Promise<Place[]> {
    const hashes = hashesOf(query);
    const places = await this.places((segment) =>
      segment.blocks.some((block) => overlaps(block, query))
        ? hashes.reduce((blocks, hash) => (blocks === 0 ? 0 : blocks & segment.withValue(hash)), -1)
        : 0,
    );
    return places.filter(
      ({ block }) =>
        overlaps(block, query) &&
        block.maxNs >= (query.minDurationNs ?? 0) &&
        (query.isFailed !== true || block.errors > 0),
    );
  }

  /** Reads a block. @returns null if it is damaged, or was deleted meanwhile */
  block<T>({ segment, block }: Place, read: (block: Block) => T): T | null {
    return this.try(segment.path, () => {
      const known = this.#decoded.get(block) ?? openBlock(this.#stored.files, segment, block);
      this.#decoded.delete(block);
      this.#decoded.set(block, known);
      const [oldest] = this.#decoded.keys();
      if (this.#decoded.size > DECODED_BLOCKS && oldest !== undefined) this.#decoded.delete(oldest);
      return read(known);
    });
  }
  /** @param file is reported if it is damaged */
  try<T>(file: string, read: () => T): T | null {
    try {
      return read();
    } catch (cause) {
      const isDeleted = cause instanceof Error && 'code' in cause && cause.code === 'ENOENT';
      if (isExhausted(cause)) throw cause;
      if (!isDeleted) this.#onDamage(file, messageOf(cause));
      return null;
    }
  }
}
