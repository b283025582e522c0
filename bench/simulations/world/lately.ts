import type { Ms } from '#lib/model/time.ts';

/** A value, the time of its last change, and its earlier values. */
export class Lately<T> {
  value: T;
  since: Ms;
  readonly #isSame: (a: T, b: T) => boolean;
  #past: { readonly value: T; readonly until: Ms }[] = [];

  constructor(value: T, at: Ms, isSame: (a: T, b: T) => boolean = Object.is) {
    this.value = value;
    this.since = at;
    this.#isSame = isSame;
  }

  set(value: T, at: Ms): void {
    if (this.#isSame(value, this.value)) return;
    this.#past.push({ value: this.value, until: at });
    this.value = value;
    this.since = at;
  }

  /** Every value it has had since `from`. */
  valuesSince(from: Ms): T[] {
    return this.valuesBetween(from, Infinity);
  }

  valuesBetween(from: Ms, to: Ms): T[] {
    const all = [...this.#past, { value: this.value, until: Infinity }];
    return all
      .filter(({ until }, i) => until >= from && (all[i - 1]?.until ?? 0) <= to)
      .map(({ value }) => value);
  }
}
