import type { Reader, Writer } from './byte-stream.ts';

/**
 * Writes the lowest byte of each number, then the next byte of each … Bytes that mean the same compress best together.
 * @param words two for each number, the lower one first
 * @param bytes how many bytes the largest number has
 */
export const writePlanes = (out: Writer, words: Uint32Array, bytes: number): void => {
  for (let byte = 0; byte < bytes; byte += 1) {
    const plane = out.room(words.length / 2);
    const shift = 8 * (byte & 3);
    for (let i = 0, word = byte >> 2; i < plane.length; i += 1, word += 2)
      plane[i] = (words[word] ?? 0) >>> shift;
  }
};

/** @returns two words for each number, the lower one first */
export const readPlanes = (reader: Reader, count: number, bytes: number): Uint32Array<ArrayBuffer> => {
  const planes = reader.take(bytes * count);
  const words = new Uint32Array(2 * count);
  for (let byte = 0, at = 0; byte < bytes; byte += 1) {
    const shift = 8 * (byte & 3);
    for (let i = 0, word = byte >> 2; i < count; i += 1, word += 2, at += 1)
      words[word] = (words[word] ?? 0) | ((planes[at] ?? 0) << shift);
  }
  return words;
};

/** Fills an array of doubles from their eight planes, in one pass. */
export const readDoubles = (reader: Reader, values: Float64Array): Float64Array => {
  const count = values.length;
  if (count === 0) return values;
  const planes = reader.take(8 * count);
  const words = new Int32Array(values.buffer, values.byteOffset, 2 * count);
  const wordAt = (at: number): number =>
    (planes[at] ?? 0) |
    ((planes[at + count] ?? 0) << 8) |
    ((planes[at + 2 * count] ?? 0) << 16) |
    ((planes[at + 3 * count] ?? 0) << 24);
  for (let i = 0; i < count; i += 1) {
    words[2 * i] = wordAt(i);
    words[2 * i + 1] = wordAt(i + 4 * count);
  }
  return values;
};

/** Writes the eight planes of doubles in one pass. */
export const writeDoubles = (out: Writer, values: Float64Array): void => {
  const count = values.length;
  if (count === 0) return;
  const planes = out.room(8 * count);
  const words = new Int32Array(values.buffer, values.byteOffset, 2 * count);
  const put = (at: number, word: number): void => {
    planes[at] = word;
    planes[at + count] = word >> 8;
    planes[at + 2 * count] = word >> 16;
    planes[at + 3 * count] = word >> 24;
  };
  for (let i = 0; i < count; i += 1) {
    put(i, words[2 * i] ?? 0);
    put(i + 4 * count, words[2 * i + 1] ?? 0);
  }
};
