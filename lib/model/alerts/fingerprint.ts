import { labelsKey } from '../series/labels.ts';
import type { Labels } from '../series/labels.ts';

const encoder = new TextEncoder();
const PRIME_LOW = 0x1b3;
const SEPARATOR = 255;
const ASCII = /^[\0-\x7f]*$/;

/**
 * 64-bit FNV-1a (Fowler, Noll, Vo; draft-eastlake-fnv) over the UTF-8 bytes of texts, as 16 hexadecimal digits. The
 * offset basis is 0xcbf29ce484222325, the prime 2^40 + 0x1b3. Both halves are kept as signed 32-bit integers, which
 * V8 calculates with many times faster than with larger numbers.
 * @param isSeparated whether the byte 255, which is never part of a text, follows each of them
 */
const hash = (texts: readonly string[], isSeparated: boolean): string => {
  let high = 0xcbf29ce4 | 0;
  let low = 0x84222325 | 0;
  for (const text of texts) {
    const bytes = ASCII.test(text) ? null : encoder.encode(text);
    const length = bytes?.length ?? text.length;
    for (let i = 0; i < length + (isSeparated ? 1 : 0); i += 1) {
      low ^= i === length ? SEPARATOR : bytes === null ? text.charCodeAt(i) : (bytes[i] ?? 0);
      const lower = (low & 0xffff) * PRIME_LOW;
      const upper = (low >>> 16) * PRIME_LOW + (lower >>> 16);
      high = (Math.imul(high, PRIME_LOW) + (low << 8) + (upper >>> 16)) | 0;
      low = (upper << 16) | (lower & 0xffff);
    }
  }
  const hex = (half: number): string => (half >>> 0).toString(16).padStart(8, '0');
  return hex(high) + hex(low);
};

export const hashText = (text: string): string => hash([text], false);

/** Differs for different lists, even if their texts are the same when joined. */
export const hashParts = (parts: readonly string[]): string => hash(parts, true);

/** A short id for a label set, independent of the label order. */
export const fingerprint = (labels: Labels): string => hashText(labelsKey(labels));
