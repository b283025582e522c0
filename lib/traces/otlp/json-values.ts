import type { AttributeValue, Attributes } from '#lib/model/attributes.ts';

import type { Instant, SpanSource } from '../span.ts';
import { MAX_DEPTH, MAX_ENTRIES, SPAN_LIMITS } from './limits.ts';

export type Json = Readonly<Record<string, unknown>>;

const isObject = (value: unknown): value is Json =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** An object; a missing one has no members. @throws TypeError if it is something else */
export const objectOf = (value: unknown): Json => {
  if (value === undefined || value === null) return {};
  if (!isObject(value)) throw new TypeError('a value is not an object');
  return value;
};

export const listOf = (value: unknown): readonly unknown[] => {
  if (value === undefined || value === null) return [];
  if (!Array.isArray(value)) throw new TypeError('a value is not a list');
  return value;
};

export const textOf = (value: unknown): string => {
  if (value === undefined || value === null) return '';
  if (typeof value !== 'string') throw new TypeError('a value is not a text');
  return value;
};

/** An integer, which may be a text. */
const integerOf = (value: unknown): number | bigint => {
  if (value === undefined || value === null) return 0;
  const number = typeof value === 'string' && value !== '' ? Number(value) : value;
  if (typeof number !== 'number' || !Number.isFinite(number)) throw new TypeError('a value is not a number');
  if (Number.isSafeInteger(number)) return number;
  return typeof value === 'string' && /^-?\d+$/.test(value) ? BigInt(value) : Math.trunc(number);
};

export const countOf = (value: unknown): number => Number(integerOf(value));

/** Nanoseconds since 1970. */
export const instantFrom = (value: unknown): Instant => {
  const nanoseconds = integerOf(value);
  if (typeof nanoseconds === 'number')
    return { us: Math.floor(nanoseconds / 1000), ns: Math.max(0, nanoseconds % 1000) };
  return { us: Number(nanoseconds / 1000n), ns: Number(nanoseconds % 1000n) };
};

const NUMBERS = /[:[,]\s*-?\d{16}/;

/**
 * Parses JSON. Integers that a number can't represent are texts in the result.
 * @throws SyntaxError if it is malformed
 */
export const parseJson = (body: Uint8Array): unknown => {
  const text = Buffer.from(body.buffer, body.byteOffset, body.byteLength).toString('utf8');
  if (!NUMBERS.test(text)) return JSON.parse(text);
  return JSON.parse(text, (...[, value, context]: unknown[]) => {
    if (typeof value !== 'number' || Number.isSafeInteger(value)) return value;
    const { source } = objectOf(context);
    return typeof source === 'string' && /^-?\d+$/.test(source) ? source : value;
  });
};

/** An `AnyValue` in JSON. SDKs send null for numbers that JSON doesn't have (OpenTelemetry specification, "JSON Protobuf Encoding"). */
export const valueOf = (from: unknown, limits = SPAN_LIMITS, depth = 0): AttributeValue => {
  if (depth > MAX_DEPTH) throw new RangeError('a value has too many levels');
  const { stringValue, boolValue, intValue, doubleValue, arrayValue, kvlistValue, bytesValue } =
    objectOf(from);
  if (stringValue != null) return limits.text(textOf(stringValue));
  if (boolValue != null) return boolValue === true;
  if (intValue != null) return integerOf(intValue);
  if (doubleValue != null) {
    const double = Number(doubleValue); // also 'NaN' and 'Infinity'
    return Number.isInteger(double) ? { double } : double;
  }
  if (arrayValue != null)
    return listOf(objectOf(arrayValue).values).map((value) => valueOf(value, limits, depth + 1));
  if (kvlistValue != null) return { entries: attributesOf(objectOf(kvlistValue).values, limits, depth + 1) };
  if (bytesValue != null) return new Uint8Array(Buffer.from(textOf(bytesValue), 'base64'));
  return null;
};

/** The attributes within the limit. */
export const attributesOf = (from: unknown, limits = SPAN_LIMITS, depth = 0): Attributes => {
  const list = listOf(from);
  const entries: [string, AttributeValue][] = [];
  for (const one of list.length > limits.entries ? list.slice(0, limits.entries) : list) {
    const { key, value } = objectOf(one);
    entries.push([textOf(key), valueOf(value, limits, depth)]);
  }
  return entries;
};

/** How many attributes `attributesOf` leaves out. */
export const excessOf = (from: unknown): number => Math.max(0, listOf(from).length - MAX_ENTRIES);

export const scopeOf = (from: unknown): SpanSource['scope'] => {
  const { name, version, attributes } = objectOf(from);
  return { name: textOf(name), version: textOf(version), attributes: attributesOf(attributes) };
};
