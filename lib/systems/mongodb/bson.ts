import { Binary, deserialize, ObjectId, Timestamp } from 'bson';

import type { JsonValue } from '#lib/consensus/readings/rules.ts';

type JsonObject = Readonly<Record<string, JsonValue>>;

/** Integers that JSON numbers can't represent stay decimal strings. */
const integer = (value: bigint): JsonValue =>
  Number.isSafeInteger(Number(value)) ? Number(value) : String(value);

const toJson = (value: unknown): JsonValue => {
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return value;
  if (typeof value === 'bigint') return integer(value);
  if (value instanceof Date) return value.getTime();
  if (value instanceof Timestamp) return integer(value.toBigInt());
  if (value instanceof ObjectId) return value.toHexString();
  if (value instanceof Binary) return value.toString('base64');
  if (Array.isArray(value)) return value.map(toJson);
  return typeof value === 'object' && value !== null ? objectIn(value) : null;
};

const objectIn = (document: object): JsonObject =>
  Object.fromEntries(Object.entries(document).map(([name, value]) => [name, toJson(value)]));

/**
 * Decodes a document as JSON: ids are hexadecimal, dates are milliseconds, and timestamps are 64-bit integers.
 * @throws if it is malformed
 */
export const decodeBson = (bytes: Uint8Array): JsonObject =>
  objectIn(deserialize(bytes, { useBigInt64: true }));
