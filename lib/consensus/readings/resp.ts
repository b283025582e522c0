import type { JsonValue } from './rules.ts';

const MAX_DEPTH = 8;
const CR_LF = '\r\n';

/** A reply, and where the next one begins; null if it is malformed or incomplete. */
type Parsed = { readonly value: JsonValue; readonly next: number } | null;

const utf8 = (latin1: string): string =>
  /[\u0080-\u00ff]/.test(latin1) ? Buffer.from(latin1, 'latin1').toString() : latin1;

const replyAt = (text: string, at: number, depth: number): Parsed => {
  const end = text.indexOf(CR_LF, at);
  if (end < 0 || depth > MAX_DEPTH) return null;
  const line = text.slice(at + 1, end);
  const next = end + CR_LF.length;
  const kind = text[at];
  if (kind === '+') return { value: utf8(line), next };
  if (kind === '-') return { value: { error: utf8(line) }, next };
  if (!/^-?\d{1,19}$/.test(line)) return null;
  if (kind === ':') return { value: Number.isSafeInteger(Number(line)) ? Number(line) : line, next };
  const length = Number(line);
  if (length < 0) return { value: null, next };
  if (kind === '$') {
    const stop = next + length;
    return text.startsWith(CR_LF, stop)
      ? { value: utf8(text.slice(next, stop)), next: stop + CR_LF.length }
      : null;
  }
  return kind === '*' ? listAt(text, next, length, depth) : null;
};

const listAt = (text: string, from: number, length: number, depth: number): Parsed => {
  const items: JsonValue[] = [];
  let at = from;
  while (items.length < length) {
    const item = replyAt(text, at, depth + 1);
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
export const parseReplies = (bytes: Uint8Array): readonly JsonValue[] | null => {
  const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1');
  const replies: JsonValue[] = [];
  let at = 0;
  while (at < text.length) {
    const reply = replyAt(text, at, 0);
    if (reply === null) return null;
    replies.push(reply.value);
    at = reply.next;
  }
  return replies;
};
