import type { JsonValue } from './rules.ts';

const MAX_DEPTH = 8;
const CR_LF = Uint8Array.of(0x0d, 0x0a);

/** A reply, and where the next one begins; null if it is malformed or incomplete. */
type Parsed = { readonly value: JsonValue; readonly next: number } | null;

const replyAt = (bytes: Buffer, at: number, depth: number): Parsed => {
  const end = bytes.indexOf(CR_LF, at);
  if (end < 0 || depth > MAX_DEPTH) return null;
  const line = bytes.toString('utf8', at + 1, end);
  const next = end + CR_LF.length;
  const kind = String.fromCodePoint(bytes[at] ?? 0);
  if (kind === '+') return { value: line, next };
  if (kind === '-') return { value: { error: line }, next };
  if (!/^-?\d{1,19}$/.test(line)) return null;
  if (kind === ':') return { value: Number.isSafeInteger(Number(line)) ? Number(line) : line, next };
  const length = Number(line);
  if (length < 0) return { value: null, next };
  if (kind === '$') {
    const stop = next + length;
    return bytes[stop] === CR_LF[0] && bytes[stop + 1] === CR_LF[1]
      ? { value: bytes.toString('utf8', next, stop), next: stop + CR_LF.length }
      : null;
  }
  return kind === '*' ? listAt(bytes, next, length, depth) : null;
};

const listAt = (bytes: Buffer, from: number, length: number, depth: number): Parsed => {
  const items: JsonValue[] = [];
  let at = from;
  while (items.length < length) {
    const item = replyAt(bytes, at, depth + 1);
    if (item === null) return null;
    items.push(item.value);
    at = item.next;
  }
  return { value: items, next: at };
};

/**
 * Parses replies of Redis (RESP 2) as a list of JSON values; null if they are malformed or incomplete. An error becomes
 * an object: `{ error }`.
 */
export const parseReplies = ({ buffer, byteOffset, length }: Uint8Array): readonly JsonValue[] | null => {
  const bytes = Buffer.from(buffer, byteOffset, length);
  const replies: JsonValue[] = [];
  let at = 0;
  while (at < length) {
    const reply = replyAt(bytes, at, 0);
    if (reply === null) return null;
    replies.push(reply.value);
    at = reply.next;
  }
  return replies;
};
