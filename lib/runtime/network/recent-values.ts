import type { Ms } from '#lib/model/time.ts';

const GENERATION_MS: Ms = 3_600_000;

/** Drops a value one or two hours after its last use, so that servers that are gone leave nothing behind. */
export class RecentValues<Value> {
  #young = new Map<string, Value>();
  #old = new Map<string, Value>();
  #agedAt = performance.now();

  get(key: string, create: () => Value, now: Ms = performance.now()): Value {
    if (now - this.#agedAt >= GENERATION_MS)
      [this.#old, this.#young, this.#agedAt] = [this.#young, new Map(), now];
    const known = this.#young.get(key);
    if (known !== undefined) return known;
    const value = this.#old.get(key) ?? create();
    this.#old.delete(key);
    this.#young.set(key, value);
    return value;
  }

  [Symbol.iterator](): Iterator<[string, Value]> {
    return [...this.#old, ...this.#young].values();
  }
}
