import { formatInstant, formatValue, isSpecial } from '#lib/model/series/format-value.ts';
import { PromqlEvalError } from '#lib/model/series/query-error.ts';
import type { Ms } from '#lib/model/time.ts';

/** Most responses are small. Each further piece of a response is larger. */
const [FIRST_BYTES, MAX_PIECE_BYTES] = [1024, 1024 * 1024];
/** The caller pauses after about this much. */
const BYTES_BETWEEN_RESTS = 65_536;
/** Limit for one response, which stays in memory until it is sent. */
const MAX_BYTES = 128 * 1024 * 1024;

/** Collects a response as UTF-8 bytes, in pieces. Each has memory of its own, so that it can be moved to another thread. */
export class JsonBytes {
  #piece = Buffer.allocUnsafeSlow(FIRST_BYTES);
  #length = 0;
  readonly #full: Uint8Array[] = [];
  #size = 0;
  #counted = 0;
  readonly #onBytes: (bytes: number) => void;

  /** @param onBytes called with the size of each part */
  constructor(onBytes: (bytes: number) => void) {
    this.#onBytes = onBytes;
  }

  add(text: string): void {
    this.#reserve(3 * text.length);
    this.#length += this.#piece.write(text, this.#length);
  }

  /**
   * Adds bytes that the caller writes itself.
   * @param most how many at most
   * @param write writes them from a place on, and returns the place after the last one
   */
  write(most: number, write: (bytes: DataView, at: number) => number): void {
    this.#reserve(most);
    this.#length = write(new DataView(this.#piece.buffer), this.#length);
  }

  /** @returns whether the caller should yield. @throws PromqlEvalError if the response becomes too large */
  pause(): boolean {
    if (this.#size + this.#length - this.#counted < BYTES_BETWEEN_RESTS) return false;
    this.#count();
    return true;
  }

  /** Ends the response. */
  take(): Uint8Array[] {
    this.#count();
    this.#flush();
    return this.#full;
  }

  #count(): void {
    const size = this.#size + this.#length;
    if (size > MAX_BYTES)
      throw new PromqlEvalError(`query result is larger than ${MAX_BYTES} bytes; select less`);
    this.#onBytes(size - this.#counted);
    this.#counted = size;
  }

  #flush(): void {
    this.#full.push(new Uint8Array(this.#piece.buffer, 0, this.#length));
    this.#size += this.#length;
    this.#length = 0;
  }

  #reserve(bytes: number): void {
    if (this.#length + bytes <= this.#piece.length) return;
    this.#flush();
    const size = Math.max(bytes, Math.min(MAX_PIECE_BYTES, 4 * this.#piece.length));
    this.#piece = Buffer.allocUnsafeSlow(size);
  }
}

/** As many steps as a range query may have. */
const MAX_INSTANTS = 11_000;

/** Enough for the start of a point at any time that `@` and `offset` can reach: `,[-9223372036854775.807,"`. */
const START_BYTES = 32;

/** ASCII text as doubles, which copy it eight bytes at a time. None of them is NaN, which needs a byte above 127. */
interface Start {
  readonly length: number;
  readonly words: readonly number[];
}

/** Formats the start of each point: `,[1700000000,"`. The series of a result share most of their timestamps. */
class PointStarts {
  readonly #instants: Ms[] = [];
  readonly #starts: Start[] = [];
  readonly #places = new Map<Ms, number>();
  #next = 0;

  at(instant: Ms): Start {
    // Series usually have the same timestamps in the same order.
    const place = this.#instants[this.#next] === instant ? this.#next : this.#places.get(instant);
    const start = place === undefined ? undefined : this.#starts[place];
    if (place === undefined || start === undefined) return this.#add(instant);
    this.#next = place + 1;
    return start;
  }

  #add(instant: Ms): Start {
    const text = Buffer.alloc(START_BYTES);
    const length = text.write(`,[${formatInstant(instant)},"`);
    const start: Start = {
      length,
      words: Array.from({ length: Math.ceil(length / 8) }, (_, i) => text.readDoubleLE(8 * i)),
    };
    if (this.#starts.length === MAX_INSTANTS) return start;
    this.#places.set(instant, this.#starts.length);
    this.#instants.push(instant);
    this.#next = this.#starts.push(start);
    return start;
  }
}

const [COMMA, OPEN] = [0x2c, 0x5b];
/** `"]`, the first character in the lower byte. */
const POINT_END = 0x5d22;
const POINTS_AT_ONCE = 1000;
/** `,[-1700000000.123,"-1.2345678901234567e+100"]` and some more. */
const POINT_BYTES = 64;

/** The numbers of a part as JSON, with room to read a word beyond its end. */
const numbers = Buffer.alloc(POINTS_AT_ONCE * POINT_BYTES);
const numberWords = new DataView(numbers.buffer, numbers.byteOffset);

/** Sets the highest bit of the first byte of a word that is a comma, and of none before it (Mycroft's test). */
const commasIn = (word: number): number => {
  const others = word ^ 0x2c2c2c2c;
  return (others - 0x01010101) & ~others & 0x80808080;
};

/** Writes points as `[[1700000000,"1"],[1700000015,"2"]]`. */
export const createPointWriter = (out: JsonBytes) => {
  const starts = new PointStarts();

  const writePart = (instants: readonly Ms[], values: readonly number[], bytes: DataView, from: number) => {
    // One call is many times as fast as one for each number. Their texts are then copied up to the next comma.
    numbers[numbers.write(JSON.stringify(values), 'latin1') - 1] = COMMA;
    let at = from;
    let digit = 1;
    for (let i = 0; i < values.length; i += 1) {
      const { length, words } = starts.at(instants[i] ?? 0);
      for (let k = 0; k < words.length; k += 1) bytes.setFloat64(at + 8 * k, words[k] ?? 0, true);
      at += length;
      let size = 0;
      let commas = 0;
      for (; commas === 0; size += 4) {
        const word = numberWords.getInt32(digit + size, true);
        bytes.setInt32(at + size, word, true);
        commas = commasIn(word);
      }
      size += ((31 - Math.clz32(commas & -commas)) >> 3) - 4;
      digit += size + 1;
      const value = values[i] ?? Number.NaN;
      if (isSpecial(value)) {
        const text = formatValue(value);
        for (size = 0; size < text.length; size += 1) bytes.setUint8(at + size, text.charCodeAt(size));
      }
      bytes.setUint16(at + size, POINT_END, true);
      at += size + 2;
    }
    return at;
  };

  /** Yields where the caller may pause. @param values numbers at `instants` */
  return function* write(instants: readonly Ms[], values: readonly number[]): Generator<void, void, void> {
    for (let i = 0; i < values.length; i += POINTS_AT_ONCE) {
      const isWhole = values.length <= POINTS_AT_ONCE;
      const part = isWhole ? values : values.slice(i, i + POINTS_AT_ONCE);
      const times = isWhole ? instants : instants.slice(i, i + POINTS_AT_ONCE);
      out.write(part.length * POINT_BYTES, (bytes, from) => {
        const end = writePart(times, part, bytes, from);
        if (i === 0) bytes.setUint8(from, OPEN); // instead of the comma
        return end;
      });
      if (out.pause()) yield;
    }
    out.add(values.length === 0 ? '[]' : ']');
  };
};
