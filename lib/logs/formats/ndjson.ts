import type { Labels } from '#lib/model/labels.ts';
import type { Ms } from '#lib/model/time.ts';

import { levelOfWord } from '../level.ts';
import { MAX } from '../limits.ts';
import type { LogEntry, LogStream } from '../log-stream.ts';

import { instantOf } from './instant.ts';

const TIMES = ['ts', 'time', '@timestamp', 'timestamp', 't'];
const TEXTS = ['msg', 'message', '@message', 'log', 'body'];
const LEVELS = ['level', 'severity', 'lvl', 'log.level'];
/** What identifies the source of a line: it becomes a label of the stream. */
const SOURCES: Readonly<Record<string, string>> = {
  service: 'service_name',
  service_name: 'service_name',
  'service.name': 'service_name',
  app: 'app',
  job: 'job',
  node: 'node',
  host: 'host',
  hostname: 'host',
  'host.name': 'host',
  instance: 'instance',
  pod: 'pod',
};
/** The numbers that pino and bunyan write. */
const PINO_LEVELS: ReadonlyMap<string, string> = new Map([
  ['10', 'trace'],
  ['20', 'debug'],
  ['30', 'info'],
  ['40', 'warn'],
  ['50', 'error'],
  ['60', 'critical'],
]);
/** Earlier times are durations, or dates without a year, which `Date.parse` puts into 2001. */
const EARLIEST_US = Date.UTC(2002, 0) * 1000;

/** Seconds, milliseconds, microseconds or nanoseconds since 1970, by their size. */
const instantFrom = (value: unknown): Pick<LogEntry, 'us' | 'ns'> | null => {
  const text = typeof value === 'number' ? String(value) : typeof value === 'string' ? value : '';
  if (/^\d{17,19}$/.test(text) && typeof value === 'string') return instantOf(text);
  const number = Number(text);
  const ms = text === '' ? Number.NaN : Number.isNaN(number) ? Date.parse(text) : number;
  if (Number.isNaN(ms) || ms <= 0) return null;
  const isDate = Number.isNaN(number);
  const fraction = isDate ? /\.\d{3}(\d{1,6})/.exec(text)?.[1]?.padEnd(6, '0') : undefined;
  if (fraction !== undefined)
    return { us: ms * 1000 + Number(fraction.slice(0, 3)), ns: Number(fraction.slice(3)) };
  const factor = isDate || (ms >= 1e11 && ms < 1e14) ? 1e3 : ms < 1e11 ? 1e6 : ms < 1e17 ? 1 : 1e-3;
  return { us: Math.round(ms * factor), ns: 0 };
};

/** How many fields a flat JSON object has in its text, where loggers may repeat a name. */
const writtenFields = (line: string): number =>
  line
    .replaceAll(/\\./g, '')
    .replaceAll(/"[^"]*"/g, '')
    .split(',').length;

/** A line, and the labels of its stream. */
export interface ReadLine {
  readonly labels: Labels;
  readonly entry: LogEntry;
}

/** Reads a line that may be a JSON object. Other text is the line itself. */
const readJsonLine = (line: string, now: Ms): ReadLine => {
  const plain = { labels: {}, entry: { us: now * 1000, ns: 0, line, metadata: {} } };
  if (!line.startsWith('{')) return plain;
  let parsed: unknown;
  try {
    parsed = JSON.parse(line);
  } catch {
    return plain;
  }
  const fields = new Map<string, unknown>(Object.entries(Object(parsed)));
  const take = (names: readonly string[]): unknown => {
    const found = names.find((name) => fields.has(name));
    return found === undefined ? undefined : fields.get(found);
  };
  const level = take(LEVELS);
  const written = typeof level === 'string' || typeof level === 'number' ? String(level).toLowerCase() : '';
  const word = PINO_LEVELS.get(written) ?? levelOfWord(written);
  const labels = new Map<string, string>();
  const ids = new Map<string, string>();
  for (const [name, value] of fields) {
    if (typeof value !== 'string' || value.length > MAX.labelValue) continue;
    const label = Object.hasOwn(SOURCES, name) ? SOURCES[name] : undefined;
    if (label !== undefined && value !== '') labels.set(label, value);
    if (/^(?:trace|span)_?id$/i.test(name))
      ids.set(name.toLowerCase().startsWith('trace') ? 'trace_id' : 'span_id', value.toLowerCase());
  }
  const instant = instantFrom(take(TIMES));
  const at = instant !== null && instant.us >= EARLIEST_US ? instant : null;
  const text = take(TEXTS);
  // A message needs no JSON around it if each of the other fields is stored elsewhere.
  const stored =
    1 + labels.size + ids.size + Number(at !== null) + Number(word === written || PINO_LEVELS.has(written));
  const isBare = typeof text === 'string' && fields.size === stored && writtenFields(line) === stored;
  return {
    labels: Object.fromEntries(labels),
    entry: {
      ...(at ?? { us: now * 1000, ns: 0 }),
      line: isBare ? text : line,
      metadata: Object.fromEntries(word === null ? ids : [['level', word], ...ids]),
    },
  };
};

/** Groups lines by their labels. */
export const groupLines = (lines: readonly ReadLine[]): readonly LogStream[] =>
  [...Map.groupBy(lines, ({ labels }) => JSON.stringify(labels)).values()].map((group) => ({
    labels: group[0]?.labels ?? {},
    entries: group.map(({ entry }) => entry),
  }));

/** Reads a JSON object from each line of a text. */
export const parseNdjson = (text: string, now: Ms): readonly LogStream[] =>
  groupLines(
    text
      .replace(/^\uFEFF/, '')
      .split(/\r?\n/)
      .filter((line) => line !== '')
      .map((line) => readJsonLine(line, now)),
  );
