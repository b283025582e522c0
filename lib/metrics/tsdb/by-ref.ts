import type { Histogram, SampleValue } from '#lib/model/series/histogram.ts';

const PAGE_BITS = 12;
const PAGE_SIZE = 2 ** PAGE_BITS;
const IN_PAGE = PAGE_SIZE - 1;

/**
 * The newest entry of each series, by the series' reference. References created around the same time are close
 * together, so pages of typed arrays take far less memory and time than a `Map`.
 */
export class EntriesByRef {
  /** One more than the entry; 0: none. */
  readonly #pages: (Int32Array | undefined)[] = [];

  /** −1: none. */
  get(ref: number): number {
    const page = this.#pages[ref >>> PAGE_BITS];
    return page === undefined ? -1 : (page[ref & IN_PAGE] ?? 0) - 1;
  }

  has(ref: number): boolean {
    return this.get(ref) >= 0;
  }

  /** @returns the entry until now; −1: none */
  replace(ref: number, entry: number): number {
    const page = (this.#pages[ref >>> PAGE_BITS] ??= new Int32Array(PAGE_SIZE));
    const before = (page[ref & IN_PAGE] ?? 0) - 1;
    page[ref & IN_PAGE] = entry + 1;
    return before;
  }

  /** In ascending order. */
  *keys(): IteratorObject<number, void> {
    for (const [at, page] of this.#pages.entries())
      if (page !== undefined)
        for (let i = 0; i < PAGE_SIZE; i += 1) if (page[i] !== 0) yield at * PAGE_SIZE + i;
  }

  hasPage(page: number): boolean {
    return this.#pages[page] !== undefined;
  }

  get pages(): number {
    return this.#pages.length;
  }
}

/** An object for each series, by the series' reference. */
export class ObjectsByRef<T extends object> {
  readonly #pages: ({ readonly objects: (T | undefined)[]; size: number } | undefined)[] = [];
  #size = 0;

  get size(): number {
    return this.#size;
  }

  get(ref: number): T | undefined {
    return this.#pages[ref >>> PAGE_BITS]?.objects[ref & IN_PAGE];
  }

  set(ref: number, object: T): void {
    const page = (this.#pages[ref >>> PAGE_BITS] ??= { objects: Array.from({ length: PAGE_SIZE }), size: 0 });
    if (page.objects[ref & IN_PAGE] === undefined) {
      page.size += 1;
      this.#size += 1;
    }
    page.objects[ref & IN_PAGE] = object;
  }

  delete(ref: number): void {
    const page = this.#pages[ref >>> PAGE_BITS];
    if (page?.objects[ref & IN_PAGE] === undefined) return;
    page.objects[ref & IN_PAGE] = undefined;
    page.size -= 1;
    this.#size -= 1;
    if (page.size === 0) this.#pages[ref >>> PAGE_BITS] = undefined;
  }

  /** In ascending order of their series. Objects may be added and deleted in the meantime. */
  *values(): IteratorObject<T, void> {
    for (const page of this.#pages)
      for (const object of page?.objects ?? []) if (object !== undefined) yield object;
  }
}

interface ValuePage {
  readonly values: Float64Array;
  /** 1 where there is a value. */
  readonly has: Uint8Array;
  size: number;
}

/** The current value of each series, by the series' reference. */
export class ValuesByRef {
  readonly #pages: (ValuePage | undefined)[] = [];
  readonly #histograms = new Map<number, Histogram>();
  #size = 0;

  get(ref: number): SampleValue | undefined {
    const page = this.#pages[ref >>> PAGE_BITS];
    if (page?.has[ref & IN_PAGE] !== 1) return undefined;
    const value = page.values[ref & IN_PAGE] ?? 0;
    return Number.isNaN(value) ? (this.#histograms.get(ref) ?? value) : value;
  }

  has(ref: number): boolean {
    return this.#pages[ref >>> PAGE_BITS]?.has[ref & IN_PAGE] === 1;
  }

  set(ref: number, value: SampleValue): void {
    this.setNumber(ref, typeof value === 'object' ? Number.NaN : value);
    if (typeof value === 'object') this.#histograms.set(ref, value);
  }

  setNumber(ref: number, value: number): void {
    const page = (this.#pages[ref >>> PAGE_BITS] ??= {
      values: new Float64Array(PAGE_SIZE),
      has: new Uint8Array(PAGE_SIZE),
      size: 0,
    });
    const at = ref & IN_PAGE;
    if (page.has[at] === 0) {
      this.#size += 1;
      page.size += 1;
      page.has[at] = 1;
    } else if (Number.isNaN(page.values[at])) this.#histograms.delete(ref);
    page.values[at] = value;
  }

  /** @returns whether there was a value */
  delete(ref: number): boolean {
    const page = this.#pages[ref >>> PAGE_BITS];
    if (page?.has[ref & IN_PAGE] !== 1) return false;
    page.has[ref & IN_PAGE] = 0;
    page.size -= 1;
    this.#size -= 1;
    if (page.size === 0) this.#pages[ref >>> PAGE_BITS] = undefined; // references are never used again
    this.#histograms.delete(ref);
    return true;
  }

  /** In ascending order. */
  *keys(): IteratorObject<number, void> {
    for (const [at, page] of this.#pages.entries())
      if (page !== undefined)
        for (let i = 0; i < PAGE_SIZE; i += 1) if (page.has[i] === 1) yield at * PAGE_SIZE + i;
  }

  hasPage(page: number): boolean {
    return this.#pages[page] !== undefined;
  }

  get pages(): number {
    return this.#pages.length;
  }

  /** All values in ascending order of their series, with NaN for histograms, which are returned by their index. */
  columns(): { ref: Int32Array; value: Float64Array; histograms: Map<number, Histogram> } {
    const [ref, value] = [new Int32Array(this.#size), new Float64Array(this.#size)];
    const histograms = new Map<number, Histogram>();
    let next = 0;
    for (const [at, page] of this.#pages.entries())
      for (let i = 0; page !== undefined && i < PAGE_SIZE; i += 1) {
        if (page.has[i] === 0) continue;
        const histogram = Number.isNaN(page.values[i]) ? this.#histograms.get(at * PAGE_SIZE + i) : undefined;
        if (histogram !== undefined) histograms.set(next, histogram);
        ref[next] = at * PAGE_SIZE + i;
        value[next] = page.values[i] ?? 0;
        next += 1;
      }
    return { ref, value, histograms };
  }

  /** The same values, which no longer change with these. */
  copy(): ValuesByRef {
    const copied = new ValuesByRef();
    copied.#size = this.#size;
    for (const [at, page] of this.#pages.entries())
      if (page !== undefined)
        copied.#pages[at] = { values: page.values.slice(), has: page.has.slice(), size: page.size };
    for (const [ref, histogram] of this.#histograms) copied.#histograms.set(ref, histogram);
    return copied;
  }
}

/** The series that any of these has, in ascending order. */
export const refsOfAny = (all: readonly (EntriesByRef | ValuesByRef)[]): number[] => {
  const refs: number[] = [];
  const pages = Math.max(...all.map((each) => each.pages));
  for (let at = 0; at < pages; at += 1) {
    const some = all.filter((each) => each.hasPage(at));
    for (let ref = at * PAGE_SIZE; some.length > 0 && ref < (at + 1) * PAGE_SIZE; ref += 1)
      for (const each of some)
        if (each.has(ref)) {
          refs.push(ref);
          break;
        }
  }
  return refs;
};
