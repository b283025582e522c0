import { BinaryReader } from '@bufbuild/protobuf/wire';

import type { AttributeValue, Attributes } from '#lib/model/attributes.ts';

import type { Instant } from '../span.ts';
import { KnownTexts } from './known-texts.ts';
import { instantOf, MAX_DEPTH, SPAN_LIMITS } from './limits.ts';
import type { AttributeLimits } from './limits.ts';

const KNOWN = new KnownTexts(8192);

/** Attributes within the limit, and how many are missing. */
export interface WireAttributes {
  readonly entries: [key: string, value: AttributeValue][];
  dropped: number;
}

/** Reads the messages of OTLP field by field, without an object for each (opentelemetry-proto, `common.proto`). */
export class WireReader extends BinaryReader {
  readonly #body: Buffer;
  readonly #limits: AttributeLimits;

  constructor(body: Uint8Array, limits = SPAN_LIMITS) {
    super(body);
    this.#limits = limits;
    this.#body = Buffer.from(body.buffer, body.byteOffset, body.byteLength);
  }

  /** Enters a message. @returns where it ends */
  enter(): number {
    const length = this.uint32();
    const end = this.pos + length;
    if (end > this.len) throw new RangeError('a message is longer than the body');
    return end;
  }

  /** Lets `read` enter the next message, and continues after that message wherever `read` has stopped. */
  isolated<T>(read: () => T): T {
    const start = this.pos;
    const end = this.enter();
    this.pos = start;
    const result = read();
    this.pos = end;
    return result;
  }

  /** Whether the message has another field. @throws RangeError if the last one was longer than the message */
  isWithin(end: number): boolean {
    if (this.pos > end) throw new RangeError('a field is longer than its message');
    return this.pos < end;
  }

  /** Skips a field with an unknown number, or with another type than expected. */
  skipField(tag: number): void {
    if (tag < 8) throw new RangeError('a field has no number');
    this.skip(tag & 7, tag >>> 3);
  }

  text(): string {
    const end = this.enter();
    const text = KNOWN.read(this.#body, this.pos, end);
    this.pos = end;
    return text;
  }

  /** Bytes as hexadecimal digits. */
  hex(): string {
    const end = this.enter();
    const digits = this.#body.toString('hex', this.pos, end);
    this.pos = end;
    return digits;
  }

  /** A `fixed64` of nanoseconds since 1970. */
  instant(): Instant {
    const low = this.fixed32();
    return instantOf(this.fixed32(), low);
  }

  /** An `int64`, exactly. */
  integer(): number | bigint {
    const first = this.#body[this.pos] ?? 0x80;
    if (first < 0x80) {
      this.pos += 1;
      return first;
    }
    const value = BigInt(this.int64());
    const number = Number(value);
    return Number.isSafeInteger(number) ? number : value;
  }

  /** An `AnyValue`. */
  value(depth = 0): AttributeValue {
    if (depth > MAX_DEPTH) throw new RangeError('a value has too many levels');
    const end = this.enter();
    let value: AttributeValue = null;
    while (this.isWithin(end)) {
      const tag = this.uint32();
      switch (tag) {
        case 0x0a:
          value = this.#limits.text(this.text());
          break;
        case 0x10:
          value = this.bool();
          break;
        case 0x18:
          value = this.integer();
          break;
        case 0x21: {
          const double = this.double();
          value = Number.isInteger(double) ? { double } : double;
          break;
        }
        case 0x2a: {
          const list: AttributeValue[] = [];
          const listEnd = this.enter();
          while (this.isWithin(listEnd))
            if (this.uint32() === 0x0a) list.push(this.value(depth + 1));
            else throw new RangeError('a list has an unknown field');
          value = list;
          break;
        }
        case 0x32: {
          const found: WireAttributes = { entries: [], dropped: 0 };
          const listEnd = this.enter();
          while (this.isWithin(listEnd))
            if (this.uint32() === 0x0a) this.attribute(found, depth + 1);
            else throw new RangeError('a list has an unknown field');
          value = { entries: found.entries };
          break;
        }
        case 0x3a:
          value = this.bytes().slice();
          break;
        default:
          this.skipField(tag);
      }
    }
    return value;
  }

  /** Reads a `KeyValue` into `to`. */
  attribute(to: WireAttributes, depth = 0): void {
    const end = this.enter();
    if (to.entries.length === this.#limits.entries) {
      to.dropped += 1;
      this.pos = end;
      return;
    }
    let key = '';
    let value: AttributeValue = null;
    while (this.isWithin(end)) {
      const tag = this.uint32();
      if (tag === 0x0a) key = this.text();
      else if (tag === 0x12) value = this.value(depth);
      else this.skipField(tag);
    }
    to.entries.push([key, value]);
  }

  /** The attributes of a `Resource`, whose other fields aren't kept. */
  resource(): Attributes {
    const found: WireAttributes = { entries: [], dropped: 0 };
    const end = this.enter();
    while (this.isWithin(end)) {
      const tag = this.uint32();
      if (tag === 0x0a) this.attribute(found);
      else this.skipField(tag);
    }
    return found.entries;
  }

  /** An `InstrumentationScope`. */
  scope(): { readonly name: string; readonly version: string; readonly attributes: Attributes } {
    const found: WireAttributes = { entries: [], dropped: 0 };
    let [name, version] = ['', ''];
    const end = this.enter();
    while (this.isWithin(end)) {
      const tag = this.uint32();
      if (tag === 0x0a) name = this.text();
      else if (tag === 0x12) version = this.text();
      else if (tag === 0x1a) this.attribute(found);
      else this.skipField(tag);
    }
    return { name, version, attributes: found.entries };
  }
}
