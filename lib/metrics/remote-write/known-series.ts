import type { Labels } from '#lib/model/series/labels.ts';
import type { WrittenBefore } from '#lib/metrics/tsdb/ordered-writes.ts';

const MIN_SLOTS = 1024;
/** A sender could choose labels whose hashes collide. Beyond this many, its labels are decoded each time. */
const MAX_PROBES = 32;
/** How often each known label set must have been looked up on average before those that weren't are forgotten. */
const LOOKUPS_PER_ENTRY = 16;

const viewOf = (bytes: Uint8Array): DataView =>
  new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);

const hashOf = (body: DataView, from: number, to: number): number => {
  let hash = to - from;
  let at = from;
  for (; at + 4 <= to; at += 4) {
    hash = Math.imul(hash ^ body.getInt32(at, true), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  for (; at < to; at += 1) hash = Math.imul(hash ^ body.getUint8(at), 0x01000193);
  return hash ^ (hash >>> 13);
};

/** An open-addressing hash table from bytes to series. */
class Table {
  count = 0;
  readonly #series: WrittenBefore[] = [];
  /** By entry: its hash, and where its bytes start and end. */
  #entries = new Int32Array(3 * MIN_SLOTS);
  /** The number of an entry plus one; 0: empty. */
  #slots = new Int32Array(2 * MIN_SLOTS);
  #bytes = new Uint8Array(128 * MIN_SLOTS);
  #view = viewOf(this.#bytes);
  #used = 0;
  #last = -1;

  get nextLength(): number {
    const entry = this.#last + 1;
    return entry < this.count ? (this.#entries[3 * entry + 2] ?? 0) - (this.#entries[3 * entry + 1] ?? 0) : 0;
  }

  next(body: DataView, from: number): WrittenBefore | undefined {
    const entry = this.#last + 1;
    if (entry >= this.count || !this.#isSame(entry, body, from, from + this.nextLength)) return undefined;
    this.#last = entry;
    return this.#series[entry];
  }

  find(body: DataView, from: number, to: number, hash: number): WrittenBefore | undefined {
    const mask = this.#slots.length - 1;
    for (let probe = 0; probe < MAX_PROBES; probe += 1) {
      const entry = (this.#slots[(hash + probe) & mask] ?? 0) - 1;
      if (entry < 0) return undefined;
      if (this.#entries[3 * entry] !== hash || !this.#isSame(entry, body, from, to)) continue;
      this.#last = entry;
      return this.#series[entry];
    }
    return undefined;
  }

  add(body: DataView, from: number, to: number, hash: number, series: WrittenBefore): void {
    if (3 * this.count === this.#entries.length) this.#grow();
    const slot = this.#freeSlot(hash);
    if (slot === null) return;
    const end = this.#used + to - from;
    if (end > this.#bytes.length) {
      const larger = new Uint8Array(2 * end);
      larger.set(this.#bytes);
      this.#bytes = larger;
      this.#view = viewOf(larger);
    }
    this.#bytes.set(new Uint8Array(body.buffer, body.byteOffset + from, to - from), this.#used);
    this.#entries.set([hash, this.#used, end], 3 * this.count);
    this.#series.push(series);
    this.#used = end;
    this.count += 1;
    this.#slots[slot] = this.count;
  }

  #isSame(entry: number, body: DataView, from: number, to: number): boolean {
    let own = this.#entries[3 * entry + 1] ?? 0;
    if ((this.#entries[3 * entry + 2] ?? 0) - own !== to - from) return false;
    const view = this.#view;
    let at = from;
    for (; at + 8 <= to; at += 8, own += 8)
      if (view.getBigInt64(own, true) !== body.getBigInt64(at, true)) return false;
    for (; at < to; at += 1, own += 1) if (view.getUint8(own) !== body.getUint8(at)) return false;
    return true;
  }

  #freeSlot(hash: number): number | null {
    const mask = this.#slots.length - 1;
    for (let probe = 0; probe < MAX_PROBES; probe += 1)
      if (this.#slots[(hash + probe) & mask] === 0) return (hash + probe) & mask;
    return null;
  }

  #grow(): void {
    const entries = new Int32Array(2 * this.#entries.length);
    entries.set(this.#entries);
    this.#entries = entries;
    this.#slots = new Int32Array(2 * this.#slots.length);
    for (let entry = 0; entry < this.count; entry += 1) {
      const slot = this.#freeSlot(this.#entries[3 * entry] ?? 0);
      if (slot !== null) this.#slots[slot] = entry + 1;
    }
  }
}

/**
 * The series that senders have written, by the bytes of their labels: one that is known needs no strings. Those that
 * aren't written any more are forgotten.
 */
export class KnownSeries {
  #recent = new Table();
  #older = new Table();
  #lookups = 0;

  /** The size of the labels that were added after those found last: senders mostly keep their order. */
  get nextLength(): number {
    return this.#recent.nextLength;
  }

  /** That series, if its labels are at this place. The body must have `nextLength` bytes there. */
  next(body: DataView, from: number): WrittenBefore | undefined {
    const next = this.#recent.next(body, from);
    if (next !== undefined) this.#lookups += 1;
    return next;
  }

  /** @param decode reads the labels if they are new */
  at(body: DataView, from: number, to: number, decode: () => Labels): WrittenBefore {
    this.#lookups += 1;
    const hash = hashOf(body, from, to);
    const known = this.#recent.find(body, from, to, hash);
    if (known !== undefined) return known;
    const series = this.#older.find(body, from, to, hash) ?? { labels: decode(), ref: null };
    if (this.#lookups > LOOKUPS_PER_ENTRY * Math.max(this.#recent.count, MIN_SLOTS))
      [this.#older, this.#recent, this.#lookups] = [this.#recent, new Table(), 0];
    this.#recent.add(body, from, to, hash, series);
    return series;
  }
}
