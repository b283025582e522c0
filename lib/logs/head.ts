import { Reader } from '#lib/metrics/tsdb/byte-stream.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import type { Lines } from './lines.ts';
import { readRecord } from './record.ts';
import { Shapes } from './shape.ts';

const FIRST_SIZE = 1024;

/** Numbers for each line, in memory that grows. */
class Column<List extends Int32Array | Float64Array> {
  list: List;
  readonly #create: (size: number) => List;
  constructor(create: (size: number) => List) {
    this.#create = create;
    this.list = create(FIRST_SIZE);
  }
  /** Makes room for so many numbers. */
  reserve(size: number): List {
    if (size > this.list.length) {
      const larger = this.#create(Math.max(size, 2 * this.list.length));
      larger.set(this.list);
      this.list = larger;
    }
    return this.list;
  }
}
const integers = (): Column<Int32Array> => new Column((size) => new Int32Array(size));

/** The newest lines, in memory. The records that contain them are in the journal. */
export class Head implements Lines {
  count = 0;
  readonly #us = new Column((size) => new Float64Array(size));
  readonly #ns = integers();
  readonly #stream = integers();
  readonly #shape = integers();
  readonly #record = integers();
  readonly #from = integers();
  readonly #to = integers();
  readonly #firstPlace = integers();
  readonly #places = integers();
  #placeCount = 0;
  readonly #records: Uint8Array[] = [];
  readonly streams: Labels[] = [];
  #lastSearch = { record: -1, text: '', isFound: false };
  readonly #shapes = new Shapes();
  readonly #streamIds = new Map<string, number>();
  /** The size of all lines. */
  bytes = 0;
  /** Microseconds since 1970. */
  oldest = Infinity;
  newest = -Infinity;
  /** The same for each stream. */
  readonly oldestOf: number[] = [];
  readonly newestOf: number[] = [];
  /** The time of the oldest line with each shape. */
  readonly oldestOfShape: number[] = [];

  get us(): Float64Array {
    return this.#us.list;
  }
  get ns(): Int32Array {
    return this.#ns.list;
  }
  get stream(): Int32Array {
    return this.#stream.list;
  }
  get shape(): Int32Array {
    return this.#shape.list;
  }
  /** Where each line is in its record. */
  get from(): Int32Array {
    return this.#from.list;
  }
  get to(): Int32Array {
    return this.#to.list;
  }
  /** The starts and ends of the variables of all lines, and where those of each line begin. */
  get places(): Int32Array {
    return this.#places.list;
  }
  get firstPlace(): Int32Array {
    return this.#firstPlace.list;
  }
  /** The record that contains a line. */
  recordOf(index: number): Uint8Array {
    const record = this.#records[this.#record.list[index] ?? 0];
    if (record === undefined) throw new RangeError('there is no such line');
    return record;
  }
  get shapes(): Shapes['list'] {
    return this.#shapes.list;
  }

  /** Adds the lines of a journal record. @throws RangeError if it is damaged */
  add(record: Uint8Array): void {
    const shapes = this.#shapes;
    let contexts: ReturnType<Shapes['contextOf']>[] = [];
    let stream = 0;
    this.#records.push(record);
    readRecord(record, {
      contexts: (all) => void (contexts = all.map(({ level, keys }) => shapes.contextOf(level, keys))),
      stream: (labels) => void (stream = this.#streamOf(labels)),
      line: (us, ns, context, from, to) => {
        const found = contexts[context];
        if (found === undefined) throw new RangeError('a line has no context');
        const shape = shapes.read(record, from, to, found);
        const i = this.count;
        const size = i + 1;
        this.#us.reserve(size)[i] = us;
        this.#ns.reserve(size)[i] = ns;
        this.#stream.reserve(size)[i] = stream;
        this.#shape.reserve(size)[i] = shape.id;
        this.#record.reserve(size)[i] = this.#records.length - 1;
        this.#from.reserve(size)[i] = from;
        this.#to.reserve(size)[i] = to;
        this.#firstPlace.reserve(size)[i] = this.#placeCount;
        const count = 2 * (shape.parts.length - 1);
        const places = this.#places.reserve(this.#placeCount + count);
        for (let k = 0; k < count; k += 1) places[this.#placeCount + k] = shapes.places[k] ?? 0;
        this.#placeCount += count;
        this.count = size;
        this.bytes += to - from;
        if (us < this.oldest) this.oldest = us;
        if (us > this.newest) this.newest = us;
        if (!(us > (this.oldestOfShape[shape.id] ?? Infinity))) this.oldestOfShape[shape.id] = us;
        if (us < (this.oldestOf[stream] ?? 0)) this.oldestOf[stream] = us;
        if (us > (this.newestOf[stream] ?? 0)) this.newestOf[stream] = us;
      },
    });
  }

  #streamOf(labels: Labels): number {
    const key = labelsKey(labels);
    let id = this.#streamIds.get(key);
    if (id === undefined) {
      id = this.streams.length;
      this.#streamIds.set(key, id);
      this.streams.push(labels);
      this.oldestOf.push(Infinity);
      this.newestOf.push(-Infinity);
    }
    return id;
  }

  text(index: number): string {
    const record = this.recordOf(index);
    return Buffer.from(record.buffer, record.byteOffset, record.length).toString(
      'utf8',
      this.from[index],
      this.to[index],
    );
  }

  /** The values of a line's metadata, in the order of its shape's keys. */
  values(index: number): string[] {
    const keys = this.#keys(index);
    if (keys.length === 0) return [];
    const reader = new Reader(this.recordOf(index), this.to[index]);
    return keys.map(() => reader.text());
  }

  metadata(index: number): Labels {
    const keys = this.#keys(index);
    if (keys.length === 0) return {};
    const values = this.values(index);
    return Object.fromEntries(keys.map((key, i) => [key, values[i] ?? '']));
  }

  /** Looks at the whole record, which takes less time than for each of its lines. */
  mayContain(index: number, text: string): boolean {
    const record = this.#record.list[index] ?? 0;
    const last = this.#lastSearch;
    if (last.record === record && last.text === text) return last.isFound;
    const bytes = this.recordOf(index);
    const isFound = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).includes(text);
    this.#lastSearch = { record, text, isFound };
    return isFound;
  }

  hasVariable(): null {
    return null;
  }

  #keys(index: number): readonly string[] {
    const keys = this.shapes[this.shape[index] ?? 0]?.keys ?? [];
    return keys[0] === '' ? keys.slice(1) : keys;
  }
}
