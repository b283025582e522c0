import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';

import { fieldOf, jsonFields } from '../json-fields.ts';
import { levelOfFields, PINO_LEVELS } from '../level.ts';
import type { Level } from '../level.ts';
import { MAX } from '../limits.ts';
import type { LogEntry, LogStream } from '../log-stream.ts';

import { linesOf } from './json-lines.ts';
import { timeOfFields } from './json-time.ts';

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
/** Where some loggers have the same. These only count if the line has none of the above. */
const OTHER_SOURCES = [
  ['host.name', 'host'],
  ['_HOSTNAME', 'host'],
  ['MachineName', 'host'],
  ['service.name', 'service_name'],
  ['SYSLOG_IDENTIFIER', 'app'],
] as const;
const ID = /^(?:(trace[_.]?id|@tr)|span[_.]?id|@sp)$/i;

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

const isLabelValue = (value: unknown): value is string =>
  typeof value === 'string' && value !== '' && value.length <= MAX.labelValue;

/** Whether a level says all that was written: `notice` is more than `info`. */
const isSameLevel = (written: unknown, level: Level | null): boolean => {
  const word =
    typeof written === 'string' || typeof written === 'number' ? String(written).toLowerCase() : '';
  return (PINO_LEVELS.get(word) ?? word) === level;
};

/** Reads a line that may be a JSON object. Other text is the line itself. */
const readJsonLine = (line: string, now: Ms): ReadLine => {
  const arrival = { us: now * 1000, ns: 0 };
  const fields = jsonFields(line);
  if (fields === null) return { labels: {}, entry: { ...arrival, line, metadata: {} } };
  const take = (names: readonly string[]): unknown =>
    names.map((name) => fields[name]).find((value) => value !== undefined);
  const level = levelOfFields(fields);
  const labels = new Map<string, string>();
  const ids = new Map<string, string>();
  const entries = Object.entries(fields);
  for (const [name, value] of entries) {
    if (!isLabelValue(value)) continue;
    const label = Object.hasOwn(SOURCES, name) ? SOURCES[name] : undefined;
    if (label !== undefined) labels.set(label, value);
    const id = ID.exec(name);
    if (id !== null) ids.set(id[1] === undefined ? 'span_id' : 'trace_id', value.toLowerCase());
  }
  const time = timeOfFields(fields, now);
  const text = take(TEXTS);
  // A message needs no JSON around it if each of the other fields is stored elsewhere.
  const stored =
    1 + labels.size + ids.size + Number(time?.isGuess === false) + Number(isSameLevel(take(LEVELS), level));
  const isBare = typeof text === 'string' && entries.length === stored && writtenFields(line) === stored;
  for (const [name, label] of OTHER_SOURCES) {
    const value = fieldOf(fields, name);
    if (isLabelValue(value) && !labels.has(label)) labels.set(label, value);
  }
  return {
    labels: Object.fromEntries(labels),
    entry: {
      ...(time?.at ?? arrival),
      line: isBare ? text : line,
      metadata: Object.fromEntries(level === null ? ids : [['level', level], ...ids]),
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
  groupLines(linesOf(text).map((line) => readJsonLine(line, now)));
