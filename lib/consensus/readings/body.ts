import { onlyNames } from '#lib/metrics/exposition/families.ts';
import { LineReader } from '#lib/metrics/exposition/line-reader.ts';
import { Rejected } from '#lib/metrics/exposition/text-key.ts';

import type { Endpoint } from './adapter.ts';
import { parseReplies } from './resp.ts';
import { parseJson } from './json.ts';
import { familiesOf } from './rules.ts';
import type { Body, JsonValue, MetricSample, Rules } from './rules.ts';

const DECODER = new TextDecoder();

const families = new WeakMap<Rules, ReadonlySet<string>>();
const namesOf = (rules: Rules): ReadonlySet<string> => {
  const names = families.get(rules) ?? familiesOf(rules);
  families.set(rules, names);
  return names;
};

const PROPERTY = /^([^.=\s]+)(?:\.([^=\s]+))?=(.*)$/gm;

/** Reads lines of `key=value` as an object. `key.part=value` makes the part a key of a nested one. */
const parseProperties = (text: string): JsonValue => {
  const plain = new Map<string, JsonValue>();
  const nested = new Map<string, [string, string][]>();
  for (const [, key = '', part, value = ''] of text.matchAll(PROPERTY))
    if (part === undefined) plain.set(key, value.trim());
    else nested.set(key, [...(nested.get(key) ?? []), [part, value.trim()]]);
  for (const [key, parts] of nested) plain.set(key, Object.fromEntries(parts));
  return Object.fromEntries(plain);
};

/** The samples of some metrics; null if the text is malformed. */
const samplesIn = (bytes: Uint8Array, names: ReadonlySet<string>): readonly MetricSample[] | null => {
  const samples = new Map<string, MetricSample>();
  try {
    for (const line = new LineReader(onlyNames(bytes, names), 'text'); line.hasMore;)
      // A sample with its own timestamp may be old. Of repeated ones, the first counts.
      if (line.read() && line.stampMs === null && !samples.has(line.key))
        samples.set(line.key, { labels: line.labels(), value: line.value });
  } catch (cause) {
    if (cause instanceof Rejected) return null;
    throw cause;
  }
  return [...samples.values()];
};

/** Parses a response body for the rules; null if it is malformed. */
export const bodyOf = (parse: Endpoint['parse'], bytes: Uint8Array, rules: Rules): Body | null => {
  if (parse === 'metrics') {
    const samples = samplesIn(bytes, namesOf(rules));
    return samples === null ? null : { kind: 'metrics', samples };
  }
  if (typeof parse === 'object') {
    const samples = samplesIn(bytes, new Set(parse.families));
    return samples === null ? null : { kind: 'json', value: parse.toJson(samples) };
  }
  if (parse === 'resp') {
    const value = parseReplies(bytes);
    return value === null ? null : { kind: 'json', value };
  }
  const text = DECODER.decode(bytes);
  if (parse === 'text') return { kind: 'text', text };
  if (parse === 'properties') return { kind: 'json', value: parseProperties(text) };
  try {
    return { kind: 'json', value: parseJson(text) };
  } catch {
    return null;
  }
};
