import { LRUCache } from 'lru-cache';

import type { Exemplar } from '#lib/model/series/exemplar.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';

import { parseComment } from './comment.ts';
import type { ExposedSample } from './draft.ts';
import { boundText } from './format.ts';
import { parseNumber } from './number.ts';
import { CR, keyEnd, labelsEnd, latin1, LF, parseKey, readLabels, Rejected, SPACE, TAB } from './text-key.ts';

/** The two families of text formats. `text` is 0.0.4 and 1.0.0. */
export type TextFormat = 'text' | 'openmetrics';

const HASH = 0x23;
const OPEN = 0x7b;
const TYPES: Readonly<Record<TextFormat, ReadonlySet<string>>> = {
  text: new Set(['counter', 'gauge', 'histogram', 'summary', 'untyped', 'unknown']),
  openmetrics: new Set([
    'counter',
    'gauge',
    'histogram',
    'gaugehistogram',
    'summary',
    'info',
    'stateset',
    'unknown',
  ]),
};
const MAX_LINE_BYTES = 1024 * 1024;
/** Seconds with a fraction in OpenMetrics, milliseconds elsewhere. */
const MILLISECONDS = /^-?\d{1,16}$/;
const MAX_MS = Number.MAX_SAFE_INTEGER;
const NONE: readonly Exemplar[] = [];

/** Metrics of these types may have a sample `…_created` in OpenMetrics, which is a time and no series. */
const WITH_START: ReadonlySet<string> = new Set(['counter', 'histogram', 'summary']);
const CREATED = /^(?:[\w:]*_created(?:[ \t]*\{|$)|\{[ \t]*"(?:\\.|[^"\\])*_created"[ \t]*[,}])/;

/** The labels whose values are numbers, by type. The same number may be written differently by each format. */
const NUMBER_LABELS: ReadonlyMap<string, string> = new Map([
  ['histogram', 'le'],
  ['summary', 'quantile'],
]);

/** Writes the bound of a bucket or the quantile of a summary in the same way for all formats, as Prometheus does. */
const withPlainBound = (labels: Labels, type: string): Labels => {
  const name = NUMBER_LABELS.get(type) ?? '';
  const text = labels[name];
  if (text === undefined) return labels;
  const value = parseNumber(Buffer.from(text), 0, text.length);
  return value === null ? labels : { ...labels, [name]: boundText(value) };
};

/** A timestamp in milliseconds. @throws Rejected */
const stampOf = (body: Uint8Array, from: number, to: number, format: TextFormat): Ms => {
  if (format === 'openmetrics') {
    const seconds = parseNumber(body, from, to);
    if (seconds !== null && Math.abs(seconds * 1000) <= MAX_MS) return Math.trunc(seconds * 1000);
    throw new Rejected('expected a timestamp in seconds or the end of the line', from);
  }
  const text = latin1(body, from, to);
  if (!MILLISECONDS.test(text))
    throw new Rejected('expected a timestamp in milliseconds or the end of the line', from);
  return Number(text);
};

/** What follows the value of a sample. */
interface Tail {
  readonly stampMs: Ms | null;
  readonly exemplars: readonly Exemplar[];
}
const NO_TAIL: Tail = { stampMs: null, exemplars: NONE };

const blanks = (body: Uint8Array, from: number): number => {
  let at = from;
  while (body[at] === SPACE || body[at] === TAB || body[at] === CR) at += 1;
  return at;
};
const wordEnd = (body: Uint8Array, from: number, lineEnd: number): number => {
  let at = from;
  while (at < lineEnd && (body[at] ?? 0) > SPACE) at += 1;
  return at;
};

/** Reads `{trace_id="…"} 0.5 1700000000.5`. */
const exemplarAt = (body: Uint8Array, from: number, lineEnd: number): Exemplar => {
  const brace = blanks(body, from);
  if (body[brace] !== OPEN) throw new Rejected('expected the labels of an exemplar', brace);
  const labels = new Map<string, string>();
  const end = labelsEnd(body, brace);
  readLabels(body, brace, labels, false);
  const valueAt = blanks(body, end);
  const valueEnd = wordEnd(body, valueAt, lineEnd);
  const value = parseNumber(body, valueAt, valueEnd);
  if (value === null) throw new Rejected('the value of an exemplar is not a number', valueAt);
  const stampAt = blanks(body, valueEnd);
  if (stampAt >= lineEnd) return { labels: Object.fromEntries(labels), value, at: null };
  const stampEnd = wordEnd(body, stampAt, lineEnd);
  const at = stampOf(body, stampAt, stampEnd, 'openmetrics');
  if (blanks(body, stampEnd) < lineEnd) throw new Rejected('expected the end of the line', stampEnd);
  return { labels: Object.fromEntries(labels), value, at };
};

/** Reads the timestamp and the exemplar after a value. @throws Rejected */
export const readTail = (body: Uint8Array, from: number, lineEnd: number, format: TextFormat): Tail => {
  let at = blanks(body, from);
  if (at >= lineEnd) return NO_TAIL;
  let stampMs: Ms | null = null;
  if (body[at] !== HASH || format === 'text') {
    const end = wordEnd(body, at, lineEnd);
    stampMs = stampOf(body, at, end, format);
    at = blanks(body, end);
    if (at >= lineEnd) return { stampMs, exemplars: NONE };
  }
  if (body[at] !== HASH || format === 'text') throw new Rejected('expected the end of the line', at);
  return { stampMs, exemplars: [exemplarAt(body, at + 1, lineEnd)] };
};

/** @param keyLength see `LineReader` */
export const keyOf = (body: Uint8Array, at: number, keyLength: number): string =>
  latin1(body, at, at + Math.abs(keyLength)) + (keyLength < 0 ? '\u0000' : '');

/** The labels of recent keys: the targets of a job mostly have the same series. The size counts characters. */
const parsedKeys = new LRUCache<string, Labels>({
  maxSize: 1_000_000,
  sizeCalculation: (_labels, key) => key.length + 1,
});

/** Reads a body of a text format line by line. Its fields describe the last sample. */
export class LineReader implements ExposedSample {
  readonly #body: Uint8Array;
  readonly #format: TextFormat;
  #isEnded: boolean;
  /** Where the next line starts. */
  next = 0;
  /** The metric and the type of the last `# TYPE`. */
  family = { metric: '', type: '' };
  key = '';
  at = 0;
  keyEnd = 0;
  valueAt = 0;
  value = 0;
  stampMs: Ms | null = null;
  exemplars = NONE;
  /**
   * The length of the key in the body. Negative if its labels are read in another way because of the metric's type.
   */
  keyLength = 0;
  /** Whether the value can be replaced without reading the rest of the line again. */
  isPlain = false;

  constructor(body: Uint8Array, format: TextFormat) {
    if (body[0] === 0xef && body[1] === 0xbb && body[2] === 0xbf)
      throw new Rejected('the body begins with a byte order mark', 0);
    this.#body = body;
    this.#format = format;
    this.#isEnded = format === 'text' || body.length === 0;
  }

  /** Whether there is another line. @throws Rejected if the body was cut off */
  get hasMore(): boolean {
    if (this.next < this.#body.length) return true;
    if (!this.#isEnded) throw new Rejected('the body does not end with # EOF', this.#body.length);
    return false;
  }

  /** Reads a line. @returns whether it is a sample. @throws Rejected */
  read(): boolean {
    const body = this.#body;
    let at = blanks(body, this.next);
    if (this.#isEnded && this.#format === 'openmetrics') throw new Rejected('there is more after # EOF', at);
    if (at >= body.length || body[at] === LF) {
      if (this.#format === 'openmetrics') throw new Rejected('a line is empty', at);
      this.next = Math.min(body.length, at + 1);
      return false;
    }
    const newline = body.indexOf(LF, at);
    const lineEnd = newline === -1 ? body.length : newline;
    if (lineEnd - at > MAX_LINE_BYTES)
      throw new Rejected(`a line is longer than ${MAX_LINE_BYTES} bytes`, at);
    this.next = Math.min(body.length, lineEnd + 1);
    if (body[at] === HASH) {
      this.#comment(at, lineEnd);
      return false;
    }
    this.at = at;
    this.keyEnd = keyEnd(body, at);
    if (this.#isStart()) return false;
    const isTyped = NUMBER_LABELS.has(this.family.type);
    this.keyLength = isTyped ? at - this.keyEnd : this.keyEnd - at;
    this.key = keyOf(body, at, this.keyLength);
    at = this.keyEnd;
    while (body[at] === SPACE || body[at] === TAB) at += 1;
    this.valueAt = at;
    const valueEnd = wordEnd(body, at, lineEnd);
    if (valueEnd === at) throw new Rejected('expected a value', at);
    const value = parseNumber(body, at, valueEnd);
    if (value === null) throw new Rejected('the value is not a number', at);
    this.value = value;
    const isLast = valueEnd === lineEnd;
    const { stampMs, exemplars } = isLast ? NO_TAIL : readTail(body, valueEnd, lineEnd, this.#format);
    this.stampMs = stampMs;
    this.exemplars = exemplars;
    this.isPlain = isLast || (stampMs === null && exemplars.length > 0);
    return true;
  }

  labels(): Labels {
    let labels = parsedKeys.get(this.key);
    if (labels === undefined) parsedKeys.set(this.key, (labels = parseKey(this.#body, this.at, this.keyEnd)));
    return withPlainBound(labels, this.family.type);
  }

  #comment(from: number, lineEnd: number): void {
    const line = latin1(this.#body, from, Math.min(lineEnd, from + 2000)).trimEnd();
    if (this.#format === 'openmetrics' && line === '# EOF') {
      this.#isEnded = true;
      return;
    }
    const comment = parseComment(line);
    if (comment === null) {
      if (this.#format === 'text') return;
      throw new Rejected('expected # TYPE, # HELP, # UNIT or # EOF', from);
    }
    const { kind, metric, text } = comment;
    if (kind === 'TYPE') {
      const types = TYPES[this.#format];
      if (!types.has(text.trim()))
        throw new Rejected(`expected "# TYPE <name> <${[...types].slice(0, -1).join('|')}>"`, from);
      this.family = { metric, type: text.trim() };
    } else if (kind === 'UNIT' && this.#format === 'openmetrics' && text !== '')
      if (!metric.endsWith(`_${text}`)) throw new Rejected('the unit is no suffix of the metric', from);
  }

  /** Whether the line is the time at which a metric was created. */
  #isStart(): boolean {
    if (this.#format === 'text' || !WITH_START.has(this.family.type)) return false;
    return CREATED.test(latin1(this.#body, this.at, this.keyEnd));
  }
}
