import { z } from 'zod';

import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { rfc3339Nano } from '#lib/model/rfc3339.ts';
import { omitLabels } from '#lib/query/promql/label-set.ts';
import { readString } from '#lib/query/promql/literal.ts';
import type { Encoding } from '#lib/ingest/network/forwarder.ts';
import { parseJsonLines } from '#lib/ingest/stores/json-lines.ts';
import type { ReadPath } from '#lib/ingest/stores/store-reader.ts';

import type { Comparison, Condition, Part } from '../condition.ts';
import { lokiJson } from '../formats/loki.ts';
import type { LabelledLine } from '../formats/loki.ts';
import { labelsOfFields } from '../formats/otlp.ts';
import { LEVEL_LABEL, LEVEL_LABELS, levelOfEntry } from '../level.ts';
import { compileLineRegex } from '../logql/line-regex.ts';
import { literal } from '../search-text.ts';
import { traceIdIn } from '../trace-id.ts';
import { translatedStore } from './translated-store.ts';
import type { Search } from './translated-store.ts';

const withFindings = (entry: LabelledLine): LabelledLine => {
  const traceId = traceIdIn(entry.line);
  const found = traceId === '' ? {} : { trace_id: traceId };
  return { ...entry, metadata: { ...found, ...entry.metadata, [LEVEL_LABEL]: levelOfEntry(entry) } };
};

/** Loki's format. VictoriaLogs doesn't look for the level or the trace in the text of a line, so they are added. */
export const VICTORIALOGS_LINES: Encoding<LabelledLine> = {
  contentType: 'application/json',
  encode: (lines) => lokiJson(lines.map(withFindings)),
  rejectedIn: () => 0,
  // Otherwise a line in JSON would be replaced by its fields.
  parameters: { disable_message_parsing: '1' },
};

/** LogsQL has no parameters. Each name and value is written as a string of Go, which those of JSON are, too. */
const quoted = (text: string): string => JSON.stringify(text.toWellFormed());

/** A field that queries add: the first of the fields for a level that a line has. */
const LEVEL_FIELD = 'quorate_level';
const LEVEL_PIPES = LEVEL_LABELS.map((name) => `format "<${name}>" as ${LEVEL_FIELD} keep_original_fields`);

/** No name in OpenTelemetry's conventions has more words. */
const MAX_WORDS = 6;

/** A name with each of its underscores as it is, and as a dot. */
const spellingsOf = (name: string): string[] => {
  const [first = '', ...words] = name.split('_');
  if (first === '' || words.length >= MAX_WORDS) return [name, name.replaceAll('_', '.')];
  return words.reduce(
    (starts, word) => starts.flatMap((start) => [`${start}_${word}`, `${start}.${word}`]),
    [first],
  );
};

/** Lines that were sent with OTLP have `http.route` for `http_route`. */
const fieldsOf = (part: Part): string[] => {
  if ('name' in part) return spellingsOf(part.name);
  return [part.of === 'text' ? '_msg' : LEVEL_FIELD];
};

const comparisonFilter = ({ type, part, text }: Comparison): string => {
  const pattern = type === 'contains' ? literal(text) : text;
  const test = type === 'equals' ? `=${quoted(text)}` : `~${quoted(pattern)}`;
  // A line has only one of the fields, and the missing one must not decide.
  const acceptsEmpty = type === 'regex' ? compileLineRegex(text).test('') : text === '';
  const filters = fieldsOf(part).map((field) => `${quoted(field)}:${test}`);
  return `(${filters.join(acceptsEmpty ? ' AND ' : ' OR ')})`;
};

const filterOf = (condition: Condition): string => {
  switch (condition.type) {
    case 'and':
      return `(${condition.all.map(filterOf).join(' AND ') || '*'})`;
    case 'or':
      return `(${condition.all.map(filterOf).join(' OR ') || 'NOT *'})`;
    case 'not':
      return `(NOT ${filterOf(condition.inner)})`;
    default:
      return comparisonFilter(condition);
  }
};

const needsLevel = (condition: Condition): boolean => {
  if ('all' in condition) return condition.all.some(needsLevel);
  return condition.type === 'not' ? needsLevel(condition.inner) : condition.part.of === 'level';
};

/** Runs a query (VictoriaLogs documentation, "LogsQL" and "Querying"). Filters come first where they can use indexes. */
const select = async <Row>(
  read: ReadPath,
  schema: z.ZodType<Row>,
  { fromUs, toUs, conditions }: Search,
  pipes: readonly string[],
): Promise<Row[]> => {
  if (toUs <= fromUs) return [];
  const time = `_time:[${rfc3339Nano(fromUs)}, ${rfc3339Nano(toUs)})`;
  const early = conditions.filter((condition) => !needsLevel(condition)).map(filterOf);
  const late = conditions.filter(needsLevel).map((condition) => `filter ${filterOf(condition)}`);
  const query = [[time, ...early].join(' '), ...(late.length === 0 ? [] : LEVEL_PIPES), ...late, ...pipes];
  const body = await read('/select/logsql/query', { query: query.join(' | ') });
  if (body === null) throw new Error('answered 404');
  return parseJsonLines(schema, body);
};

const PAIR = /[{,]([^=]+)=("(?:[^"\\]|\\.)*")/g;

/** `_stream` looks like a selector, but its names may have any characters. */
const StreamSchema = z.string().transform((text): Labels => {
  const pairs = Array.from(text.matchAll(PAIR), ([, name = '', value = '']) => {
    const read = readString(value);
    return [name, 'error' in read ? value : read.value];
  });
  return Object.fromEntries(pairs);
});

const TimeSchema = z.iso.datetime().transform((text) => {
  const nanoseconds = Number(text.slice(20, -1).padEnd(9, '0'));
  return {
    us: Date.parse(`${text.slice(0, 19)}Z`) * 1000 + Math.floor(nanoseconds / 1000),
    ns: nanoseconds % 1000,
  };
});

const FieldsSchema = z.record(z.string(), z.string());
const LineSchema = FieldsSchema.transform((fields) => {
  const stream = StreamSchema.parse(fields._stream);
  const others = omitLabels(fields, ['_time', '_msg', '_stream', '_stream_id', ...Object.keys(stream)]);
  return {
    ...TimeSchema.parse(fields._time),
    line: labelOf(fields, '_msg'),
    labels: labelsOfFields(stream),
    metadata: labelsOfFields(omitLabels(others, [LEVEL_FIELD])),
    levelWord: LEVEL_LABELS.map((name) => labelOf(fields, name)).find(Boolean) ?? '',
  };
});
const CountSchema = z.object({ quorate_step: z.coerce.number(), quorate_lines: z.coerce.number() });

/** Reads VictoriaLogs. */
export const victorialogs = translatedStore({
  lines: (read, search, newestFirst) =>
    select(read, LineSchema, search, [`sort by (_time${newestFirst ? ' desc' : ''}) limit ${search.limit}`]),
  counts: async (read, search, stepUs, by) => {
    const fields = [...new Set(['quorate_step', ...by.flatMap(fieldsOf)])];
    const rows = await select(read, FieldsSchema, search, [
      ...(fields.includes(LEVEL_FIELD) ? LEVEL_PIPES : []),
      `math floor((_time - ${search.fromUs}000) / ${stepUs}000) as quorate_step`,
      `stats by (${fields.map(quoted).join(', ')}) count() as quorate_lines`,
      `limit ${search.limit}`,
    ]);
    return rows.map((row) => {
      const { quorate_step: step, quorate_lines: lines } = CountSchema.parse(row);
      const valueOf = (part: Part): string =>
        fieldsOf(part)
          .map((field) => labelOf(row, field))
          .find(Boolean) ?? '';
      return { step: Math.max(0, step), values: by.map(valueOf), lines };
    });
  },
  streams: async (read, search) => {
    const rows = await select(read, z.object({ _stream: StreamSchema }), search, [
      `uniq by (_stream) limit ${search.limit}`,
    ]);
    return rows.map(({ _stream: stream }) => labelsOfFields(stream));
  },
});
