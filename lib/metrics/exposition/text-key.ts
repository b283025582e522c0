import type { Labels } from '#lib/model/series/labels.ts';
import { sharedText } from '#lib/model/strings/shared-text.ts';

export const LF = 0x0a;
export const CR = 0x0d;
export const SPACE = 0x20;
export const TAB = 0x09;
const OPEN = 0x7b;
const COMMA = 0x2c;
const EQUALS = 0x3d;
const CLOSE = 0x7d;
const QUOTE = 0x22;
const BACKSLASH = 0x5c;

const isNameStart = (byte: number): boolean =>
  (byte >= 0x61 && byte <= 0x7a) || (byte >= 0x41 && byte <= 0x5a) || byte === 0x5f || byte === 0x3a;
const isName = (byte: number): boolean => isNameStart(byte) || (byte >= 0x30 && byte <= 0x39);

/** How many samples a body has, and how many of them are left after relabeling. */
export interface SampleCounts {
  readonly scraped: number;
  readonly kept: number;
}
const UNCOUNTED: SampleCounts = { scraped: 0, kept: 0 };

/** Why a body is rejected, and at which byte. */
export class Rejected extends Error {
  readonly at: number;
  /** Zero unless the body was read to its end. */
  readonly counts: SampleCounts;
  constructor(what: string, at: number, counts = UNCOUNTED) {
    super(what);
    this.at = at;
    this.counts = counts;
  }
}

export const latin1 = (bytes: Uint8Array, from: number, to: number): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset + from, to - from).toString('latin1');
const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Decodes UTF-8 strictly. @throws Rejected */
const decode = (bytes: Uint8Array, from: number, to: number): string => {
  try {
    return utf8.decode(bytes.subarray(from, to));
  } catch {
    throw new Rejected('invalid UTF-8', from);
  }
};

/** Skips `name{label="value",…}` or `{"name",label="value",…}`. @returns the offset after it */
export const keyEnd = (body: Uint8Array, start: number): number => {
  let at = start;
  if (!isNameStart(body[at] ?? 0) && body[at] !== OPEN) throw new Rejected('expected a metric name', at);
  while (isName(body[at] ?? 0)) at += 1;
  let brace = at;
  while (body[brace] === SPACE || body[brace] === TAB) brace += 1;
  if (body[brace] !== OPEN) {
    if (brace === at)
      throw new Rejected(
        at >= body.length || body[at] === LF || body[at] === CR
          ? 'expected a value'
          : 'unexpected byte in a metric name',
        at,
      );
    return at;
  }
  return labelsEnd(body, brace);
};

/** Skips labels in braces. @returns the offset after them */
export const labelsEnd = (body: Uint8Array, brace: number): number => {
  let quoted = false;
  let at = brace + 1;
  for (; at < body.length; at += 1) {
    const byte = body[at];
    if (byte === LF)
      throw new Rejected(quoted ? 'a label value is not closed' : 'the labels are not closed', at);
    if (quoted && byte === BACKSLASH) at += 1;
    else if (byte === QUOTE) quoted = !quoted;
    else if (byte === CLOSE && !quoted) return at + 1;
  }
  throw new Rejected(
    quoted ? 'a label value is not closed' : 'the labels are not closed',
    Math.min(at, body.length),
  );
};

export const unescapeQuoted = (text: string): string =>
  text.includes('\\')
    ? text.replace(/\\([\\"n])/g, (_all, escaped: string) => (escaped === 'n' ? '\n' : escaped))
    : text;

/**
 * Reads labels in braces that `labelsEnd` has skipped.
 * @param labels receives them. Without `__name__`, a quoted text alone is the name of the metric
 * @param isKey false for the labels of exemplars, which have no name
 */
export const readLabels = (
  body: Uint8Array,
  brace: number,
  labels: Map<string, string>,
  isKey: boolean,
): void => {
  let at = brace + 1;
  const skip = (): void => {
    while (body[at] === SPACE || body[at] === TAB) at += 1;
  };
  /** The text of a quoted string. */
  const quoted = (): string => {
    const from = at + 1;
    for (at = from; body[at] !== QUOTE; at += 1) if (body[at] === BACKSLASH) at += 1;
    at += 1;
    return unescapeQuoted(decode(body, from, at - 1));
  };
  for (;;) {
    skip();
    if (body[at] === CLOSE) return;
    const nameAt = at;
    const isQuoted = body[at] === QUOTE;
    let name = '';
    if (isQuoted) name = quoted();
    else {
      if (!isNameStart(body[at] ?? 0) || body[at] === 0x3a) throw new Rejected('expected a label name', at);
      while (isName(body[at] ?? 0) && body[at] !== 0x3a) at += 1;
      name = latin1(body, nameAt, at);
    }
    skip();
    if (isQuoted && isKey && !labels.has('__name__') && (body[at] === COMMA || body[at] === CLOSE))
      labels.set('__name__', name);
    else {
      if (body[at] !== EQUALS) throw new Rejected('expected = after the label name', at);
      at += 1;
      skip();
      if (body[at] !== QUOTE) throw new Rejected('expected a quoted label value', at);
      const value = quoted();
      if (labels.has(name)) throw new Rejected('a label is there twice', nameAt);
      labels.set(name, sharedText(value));
      skip();
    }
    if (body[at] === COMMA) at += 1;
    else if (body[at] !== CLOSE) throw new Rejected('expected , or } after a label', at);
  }
};

/** The labels of a key, including `__name__` (Prometheus documentation, "Exposition formats"). */
export const parseKey = (body: Uint8Array, from: number, to: number): Labels => {
  let at = from;
  while (at < to && isName(body[at] ?? 0)) at += 1;
  const labels = new Map<string, string>();
  if (at > from) labels.set('__name__', sharedText(latin1(body, from, at)));
  while (body[at] === SPACE || body[at] === TAB) at += 1;
  if (at < to) readLabels(body, at, labels, true);
  if ((labels.get('__name__') ?? '') === '') throw new Rejected('a series has no name', from);
  return Object.fromEntries(labels);
};
