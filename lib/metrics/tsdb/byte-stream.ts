const MAX_VARINT_BYTES = 10;

/** Bytes that grow. */
export class Writer {
  #bytes: Uint8Array<ArrayBuffer>;
  /** The same memory, for text. */
  #text: Buffer;
  #at = 0;
  /** @param size about how many bytes there will be */
  constructor(size = 1024) {
    this.#bytes = new Uint8Array(size);
    this.#text = Buffer.from(this.#bytes.buffer);
  }
  byte(value: number): void {
    if (this.#at === this.#bytes.length) this.#grow(1);
    this.#bytes[this.#at++] = value;
  }
  /** The next bytes, for the caller to fill in before anything else is written. */
  room(size: number): Uint8Array {
    if (this.#at + size > this.#bytes.length) this.#grow(size);
    this.#at += size;
    return this.#bytes.subarray(this.#at - size, this.#at);
  }
  /** Unsigned, up to 2^53. */
  varint(value: number): void {
    if (this.#at + MAX_VARINT_BYTES > this.#bytes.length) this.#grow(MAX_VARINT_BYTES);
    const bytes = this.#bytes;
    let at = this.#at;
    let rest = value;
    for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) bytes[at++] = rest | 0x80; // keeps the lowest bits
    bytes[at++] = rest;
    this.#at = at;
  }
  /** UTF-8, after its length. */
  text(value: string): void {
    const size = Buffer.byteLength(value);
    this.varint(size);
    if (this.#at + size > this.#bytes.length) this.#grow(size);
    this.#at += this.#text.write(value, this.#at);
  }
  /** Zig-zag encoded. */
  signed(value: number): void {
    this.varint(value < 0 ? -2 * value - 1 : 2 * value);
  }
  bytes(): Uint8Array {
    return this.#bytes.subarray(0, this.#at);
  }
  #grow(size: number): void {
    const larger = new Uint8Array(Math.max(this.#at * 2, this.#at + size));
    larger.set(this.#bytes);
    this.#bytes = larger;
    this.#text = Buffer.from(larger.buffer);
  }
}

/** @throws RangeError at the end of the bytes */
export class Reader {
  readonly bytes: Uint8Array;
  #at: number;
  constructor(bytes: Uint8Array, from = 0) {
    this.bytes = bytes;
    this.#at = from;
  }
  byte(): number {
    const value = this.bytes[this.#at++];
    if (value === undefined) throw new RangeError('the data ends too early');
    return value;
  }
  get isAtEnd(): boolean {
    return this.#at === this.bytes.length;
  }
  /** @throws RangeError if fewer bytes are left */
  expect(size: number): void {
    if (this.#at + size > this.bytes.length) throw new RangeError('the data ends too early');
  }
  /** The next bytes, without a copy. */
  take(size: number): Uint8Array {
    this.expect(size);
    this.#at += size;
    return this.bytes.subarray(this.#at - size, this.#at);
  }
  skip(size: number): void {
    this.expect(size);
    this.#at += size;
  }
  text(): string {
    const bytes = this.take(this.varint());
    return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString();
  }
  /** How many bytes were read. */
  get position(): number {
    return this.#at;
  }
  set position(at: number) {
    this.#at = at;
  }
  skipVarints(count: number): void {
    for (let left = count; left > 0;) if (this.byte() < 0x80) left -= 1;
  }
  varint(): number {
    const first = this.byte();
    if (first < 0x80) return first; // most values are this small
    let value = first & 0x7f;
    let factor = 0x80;
    for (;;) {
      const byte = this.byte();
      value += (byte & 0x7f) * factor;
      if (byte < 0x80) return value;
      factor *= 0x80;
    }
  }
  signed(): number {
    const value = this.varint();
    return (value & 1) === 0 ? value / 2 : -(value + 1) / 2;
  }
}
