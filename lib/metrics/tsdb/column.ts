/** Small, because each target has columns of its own. */
const FIRST_SIZE = 32;

/** A typed array that grows. */
export class Column<A extends Float64Array | Uint8Array> {
  length = 0;
  #data: A;
  readonly #make: (size: number) => A;
  constructor(make: (size: number) => A) {
    this.#make = make;
    this.#data = make(FIRST_SIZE);
  }
  push(value: number): void {
    if (this.length === this.#data.length) {
      const larger = this.#make(this.length * 2);
      larger.set(this.#data);
      this.#data = larger;
    }
    this.#data[this.length++] = value;
  }
  at(index: number): number {
    return this.#data[index] ?? 0;
  }
  slice(from: number, to = this.length): A {
    return this.#data.slice(from, Math.min(to, this.length)) as A; // slice keeps the array type
  }
}

export const floats = (): Column<Float64Array> => new Column((size) => new Float64Array(size));
export const bytes = (): Column<Uint8Array> => new Column((size) => new Uint8Array(size));
