import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import { fieldOf, jsonFields } from './json-fields.ts';
import type { JsonFields } from './json-fields.ts';

/** How severe a line is, as Loki names it in `detected_level`. */
export const LEVELS = ['critical', 'error', 'warn', 'info', 'debug', 'trace', 'unknown'] as const;
export type Level = (typeof LEVELS)[number];

/** The label by which expressions refer to the level. */
export const LEVEL_LABEL = 'detected_level';

const WORDS: Readonly<Record<string, Level>> = {
  fatal: 'critical',
  critical: 'critical',
  crit: 'critical',
  emerg: 'critical',
  emergency: 'critical',
  alert: 'critical',
  panic: 'critical',
  dpanic: 'critical',
  f: 'critical',
  error: 'error',
  err: 'error',
  severe: 'error',
  e: 'error',
  warning: 'warn',
  warn: 'warn',
  w: 'warn',
  information: 'info',
  info: 'info',
  notice: 'info',
  log: 'info',
  i: 'info',
  debug: 'debug',
  verbose: 'debug',
  fine: 'debug',
  d: 'debug',
  trace: 'trace',
  finest: 'trace',
};

/** The level that a word such as `WARNING` means; null for other words. */
export const levelOfWord = (word: string): Level | null => {
  const known = word.toLowerCase().replace(/\d+$/, ''); // OpenTelemetry has ERROR2 and so on
  return Object.hasOwn(WORDS, known) ? (WORDS[known] ?? null) : null;
};

/** A regular expression in RE2 for the words that mean one of these levels. */
export const levelPattern = (levels: readonly Level[]): string => {
  const words = Object.entries(WORDS).flatMap(([word, level]) => (levels.includes(level) ? [word] : []));
  return `(?i)^(?:${words.join('|')})[0-9]*$`;
};

/** Where senders put the level: Loki's own names, and those of OpenTelemetry. */
export const LEVEL_LABELS = [LEVEL_LABEL, 'level', 'severity_text', 'severity', 'lvl', 'loglevel'];

/** The level that labels name; null if none does. */
export const levelOfLabels = (labels: Labels): Level | null => {
  for (const name of LEVEL_LABELS) {
    const level = levelOfWord(labelOf(labels, name));
    if (level !== null) return level;
  }
  return null;
};

/** The fields in which JSON loggers name the level. */
const WORD_FIELDS = [
  ['level', 'severity', 'lvl', 'log.level', 'loglevel', 'log_level', 'severity_text', '@level'],
  ['levelname', 'record.level.name'], // Python
  ['@l', 'Level', 'LogLevel'], // Serilog, .NET
  ['level_name', 'error_severity', 's'], // Monolog, PostgreSQL, MongoDB
].flat();
const SYSLOG_LEVELS: readonly Level[] = [
  'critical',
  'critical',
  'critical',
  'error',
  'warn',
  'info',
  'info',
  'debug',
];
/** The numbers that pino and bunyan write. */
export const PINO_LEVELS: ReadonlyMap<string, Level> = new Map([
  ['10', 'trace'],
  ['20', 'debug'],
  ['30', 'info'],
  ['40', 'warn'],
  ['50', 'error'],
  ['60', 'critical'],
]);

const scalarText = (value: unknown): string =>
  typeof value === 'string' || typeof value === 'number' ? String(value) : '';

/** The level that a JSON line names; null: none. */
export const levelOfFields = (fields: JsonFields): Level | null => {
  for (const name of WORD_FIELDS) {
    const value = fieldOf(fields, name);
    const level = typeof value === 'string' && value.length < 20 ? levelOfWord(value.trim()) : null;
    if (level !== null) return level;
  }
  const priority = scalarText('short_message' in fields ? fields.level : fields.PRIORITY); // GELF, journald
  if (priority !== '') return SYSLOG_LEVELS[Number(priority)] ?? null;
  if ('@t' in fields && !('@l' in fields)) return 'info'; // Serilog leaves this level out
  return (
    PINO_LEVELS.get(scalarText(fields.level ?? fields.severity ?? fields.lvl ?? fields['log.level'])) ?? null
  );
};

const levelOfJson = (line: string): Level | null => {
  const fields = jsonFields(line);
  return fields === null ? null : levelOfFields(fields);
};

const NUMBERED = /"(?:level|severity|lvl|log\.level|PRIORITY)"\s*:\s*"?\d/;

/** The level of a JSON line that gives it as a number, in which lines of the same wording differ; otherwise null. */
export const numberedLevel = (line: string): Level | null =>
  line.trimStart().startsWith('{') && NUMBERED.test(line) ? levelOfJson(line) : null;

/** `"level":"warn"`, `level=warn`, and the `"s":"W"` of MongoDB. */
const FIELD = /(?:\b(?:level|lvl|severity|loglevel)"?\s*[=:]\s*"?|"s":")([A-Za-z]+)/i;
/** A word in capitals near the start, as most servers write it, or the first letter of a line of Kubernetes. */
const CAPITALS = /\b(FATAL|CRITICAL|CRIT|PANIC|ERROR|ERR|SEVERE|WARNING|WARN|INFO|NOTICE|LOG|DEBUG|TRACE)\b/;
const KLOG = /^[IWEF](?=\d{4} )/;
/** Redis marks its lines: `1:M 31 Jan 2026 12:00:00.000 # Server started`. */
const REDIS = /^\d+:[XCSM] .{20,24} ([.\-*#]) /;
const REDIS_LEVELS: Readonly<Record<string, Level>> = {
  '.': 'debug',
  '-': 'debug',
  '*': 'info',
  '#': 'warn',
};
const LOWER = /(?:^|[[\s])(fatal|critical|panic|error|warning|warn|info|notice|debug|trace)(?=[\]:])/i;
const SEARCHED = 500;

/** Finds the level in the text of a line. */
export const levelOfLine = (line: string): Level => {
  const named = levelOfJson(line);
  if (named !== null) return named;
  const start = line.slice(0, SEARCHED);
  const word =
    FIELD.exec(start)?.[1] ?? CAPITALS.exec(start)?.[1] ?? KLOG.exec(start)?.[0] ?? LOWER.exec(start)?.[1];
  const symbol = word === undefined ? REDIS.exec(start)?.[1] : undefined;
  return levelOfWord(word ?? '') ?? REDIS_LEVELS[symbol ?? ''] ?? 'unknown';
};

/** The level of a line: the one that its sender named, or else the one in its text. */
export const levelOfEntry = (entry: {
  readonly line: string;
  readonly labels: Labels;
  readonly metadata: Labels;
}): Level => levelOfLabels(entry.metadata) ?? levelOfLabels(entry.labels) ?? levelOfLine(entry.line);
