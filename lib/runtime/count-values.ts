/** Estimates of how many values a body has, without decoding it. A few bytes can stand for a large object. */

const SEPARATORS = new Uint8Array(256);
for (const byte of Buffer.from('{[,\n')) SEPARATORS[byte] = 1;
const [QUOTE, BACKSLASH, NEWLINE] = Buffer.from('"\\\n');

/** The lines of a text, and the objects, lists and members of JSON in it. */
export const valuesInText = (body: Uint8Array): number => {
  let count = 0;
  let isQuoted = false;
  for (let i = 0; i < body.length; i += 1) {
    const byte = body[i] ?? 0;
    if (byte === NEWLINE) isQuoted = false;
    if (byte === QUOTE) isQuoted = !isQuoted;
    else if (!isQuoted) count += SEPARATORS[byte] ?? 0;
    else if (byte === BACKSLASH && body[i + 1] !== NEWLINE) i += 1;
  }
  return count;
};

const MAX_DEPTH = 128;
const [VARINT, BITS_64, BYTES, BITS_32] = [0, 1, 2, 5];

/** The messages and texts in protobuf. Without the schema, a text counts as a message as far as it reads like one. */
export const valuesInProtobuf = (body: Uint8Array): number => {
  let [at, count] = [0, 0];
  const varint = (end: number): number => {
    let value = 0;
    for (let factor = 1; at < end; factor *= 0x80) {
      const byte = body[at++] ?? 0;
      value += (byte & 0x7f) * factor;
      if (byte < 0x80) break;
    }
    return value;
  };
  const message = (end: number, depth: number): void => {
    while (at < end && depth < MAX_DEPTH) {
      const type = varint(end) & 7;
      if (type === VARINT) varint(end);
      else if (type === BITS_64) at += 8;
      else if (type === BITS_32) at += 4;
      else if (type === BYTES) {
        const length = varint(end);
        if (!(at + length <= end)) break;
        count += 1;
        message(at + length, depth + 1);
      } else if (type > BITS_32) break;
    }
    at = end;
  };
  message(body.length, 0);
  return count;
};
