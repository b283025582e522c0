import type { Labels } from '#lib/model/series/labels.ts';

const P1 = 0x9e3779b185ebca87n;
const P2 = 0xc2b2ae3d27d4eb4fn;
const P3 = 0x165667b19e3779f9n;
const P4 = 0x85ebca77c2b2ae63n;
const P5 = 0x27d4eb2f165667c5n;

const wrap = (value: bigint): bigint => BigInt.asUintN(64, value);
const rotate = (value: bigint, bits: bigint): bigint => wrap(value << bits) | (wrap(value) >> (64n - bits));
const round = (lane: bigint, word: bigint): bigint => wrap(rotate(lane + word * P2, 31n) * P1);

/** XXH64 with the seed 0. */
const xxh64 = (bytes: Uint8Array<ArrayBuffer>): bigint => {
  const { length } = bytes;
  const view = new DataView(bytes.buffer);
  const word = (offset: number): bigint => view.getBigUint64(offset, true);
  let at = 0;
  let hash = P5;
  if (length >= 32) {
    let [a, b, c, d] = [P1 + P2, P2, 0n, -P1];
    for (; at + 32 <= length; at += 32) {
      a = round(a, word(at));
      b = round(b, word(at + 8));
      c = round(c, word(at + 16));
      d = round(d, word(at + 24));
    }
    hash = rotate(a, 1n) + rotate(b, 7n) + rotate(c, 12n) + rotate(d, 18n);
    for (const lane of [a, b, c, d]) hash = wrap((hash ^ round(0n, lane)) * P1 + P4);
  }
  hash += BigInt(length);
  for (; at + 8 <= length; at += 8) hash = rotate(hash ^ round(0n, word(at)), 27n) * P1 + P4;
  for (; at + 4 <= length; at += 4)
    hash = rotate(hash ^ (BigInt(view.getUint32(at, true)) * P1), 23n) * P2 + P3;
  for (; at < length; at += 1) hash = rotate(hash ^ (BigInt(view.getUint8(at)) * P5), 11n) * P1;
  hash = wrap((hash ^ (wrap(hash) >> 33n)) * P2);
  hash = wrap((hash ^ (hash >> 29n)) * P3);
  return hash ^ (hash >> 32n);
};

const encoder = new TextEncoder();

/** Names and values in the order of the names, each after its size in bytes. */
const encoded = (labels: Labels): Uint8Array<ArrayBuffer> => {
  const bytes: number[] = [];
  for (const text of Object.entries(labels)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flat()) {
    const utf8 = encoder.encode(text);
    const size = utf8.length;
    bytes.push(...(size < 255 ? [size] : [255, size & 255, (size >> 8) & 255, size >> 16]));
    for (const byte of utf8) bytes.push(byte);
  }
  return new Uint8Array(bytes);
};

const offsets = new WeakMap<Labels, number>();

/** The fixed position of a label set in `[0, 1)`, by the hash that Prometheus 3 has for it. */
export const offsetOf = (labels: Labels): number => {
  let offset = offsets.get(labels);
  if (offset === undefined) {
    offset = Number(xxh64(encoded(labels)) >> 11n) / 2 ** 53;
    offsets.set(labels, offset);
  }
  return offset;
};
