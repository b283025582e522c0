import { z } from 'zod';

import { rfc3339Nano } from '#lib/model/rfc3339.ts';

import type { Encoding } from '../network/forwarder.ts';
import { parseJsonLines } from './json-lines.ts';
import type { ReadPath } from './store-reader.ts';

/** A part of a statement, with its values kept apart from its text. */
export interface Sql {
  readonly parts: readonly (string | { readonly value: string | number })[];
}

/**
 * Writes SQL. Texts and whole numbers in it become parameters of the query, so that they can't change what it means
 * (ClickHouse documentation, "HTTP interface").
 */
export const sql = (texts: TemplateStringsArray, ...values: readonly (Sql | string | number)[]): Sql => ({
  parts: texts.flatMap((text, i) => {
    const value = values[i];
    if (value === undefined) return [text];
    return typeof value === 'object' ? [text, ...value.parts] : [text, { value }];
  }),
});

/** Puts a comma or an operator between parts. */
export const joinSql = (all: readonly Sql[], separator: ',' | 'AND' | 'OR'): Sql => ({
  parts: all.flatMap(({ parts }, i) => (i === 0 ? parts : [` ${separator} `, ...parts])),
});

const timeSql = (us: number): Sql =>
  sql`toDateTime64(${rfc3339Nano(us).replace('T', ' ').replace('Z', '')}, 9, 'UTC')`;

/** The rows from one time on and before another one, both in microseconds. */
export const betweenSql = (fromUs: number, toUs: number): Sql =>
  sql`Timestamp >= ${timeSql(fromUs)} AND Timestamp < ${timeSql(toUs)}`;

/** ClickHouse reads a parameter like a field of tab-separated values. */
const escaped = (value: string | number): string =>
  String(value).toWellFormed().replaceAll('\\', '\\\\').replaceAll('\t', '\\t').replaceAll('\n', '\\n');

/**
 * Runs a query. It is sent by GET, for which ClickHouse allows no changes.
 * @throws Error if it fails
 */
export const selectRows = async <Row>(read: ReadPath, schema: z.ZodType<Row>, query: Sql): Promise<Row[]> => {
  const parameters: Record<string, string> = {};
  const texts = query.parts.map((part, i) => {
    if (typeof part === 'string') return part.replaceAll(/\s+/g, ' ');
    parameters[`param_p${i}`] = escaped(part.value);
    return `{p${i}:${typeof part.value === 'string' ? 'String' : 'Int64'}}`;
  });
  const body = await read('/', { query: `${texts.join('').trim()} FORMAT JSONEachRow`, ...parameters });
  if (body === null)
    throw new Error('answered 404: the database, the table or one of its columns is missing');
  return parseJsonLines(schema, body);
};

/** A column of type `Map(String, String)`. */
export const MapSchema = z.record(z.string(), z.string());

/** A time that was selected as a text of nanoseconds, because the settings decide how other forms are written. */
export const NanosecondsSchema = z
  .string()
  .regex(/^\d+$/)
  .transform((digits) => ({ us: Number(digits.slice(0, -3)), ns: Number(digits.slice(-3)) }));

/** ClickHouse refuses a whole request for half a surrogate pair, which is all that `JSON.stringify` escapes like this. */
const withoutHalves = (json: string): string =>
  json.replaceAll(/\\(?:(ud[89a-f][0-9a-f]{2})|.)/g, (all, half?: string) =>
    half === undefined ? all : '\uFFFD',
  );

/**
 * Sends items as the rows of a table, which is created if it is missing.
 * @param definition what follows the name in `CREATE TABLE`
 */
export const tableEncoding = <Item>(
  table: string,
  definition: string,
  rowOf: (item: Item) => Readonly<Record<string, unknown>>,
): Encoding<Item> => ({
  contentType: 'application/x-ndjson',
  encode: (items) => items.map((item) => `${withoutHalves(JSON.stringify(rowOf(item)))}\n`).join(''),
  rejectedIn: () => 0,
  parameters: {
    query: `INSERT INTO ${table} FORMAT JSONEachRow`,
    date_time_input_format: 'best_effort',
    // Otherwise a request with times of more than 100 days would fail each time, and hold up all others.
    max_partitions_per_insert_block: '0',
  },
  setup: `CREATE TABLE IF NOT EXISTS ${table} ${definition}`,
});
