import { onlyNames } from '#lib/metrics/exposition/families.ts';
import { createExpositionCache } from '#lib/metrics/exposition/cache.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { runSync } from '#lib/model/task.ts';

import type { Endpoint } from './adapter.ts';
import { parseReplies } from './resp.ts';
import { familiesOf, parseJson } from './rules.ts';
import type { Body, JsonValue, MetricSample, Rules } from './rules.ts';

const NO_LIMITS = { samples: 0, labels: 0, labelNameBytes: 0, labelValueBytes: 0 } as const;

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
  const labels: Labels[] = [];
  const cache = createExpositionCache({ add: (found) => labels.push(found) - 1 }, NO_LIMITS);
  const read = runSync(cache.scrape(onlyNames(bytes, names)));
  if (!read.ok) return null;
  const { refs, values } = read.changed;
  return Array.from(refs, (ref, i) => ({ labels: labels[ref] ?? {}, value: Number(values[i] ?? 0) }));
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
  const text = new TextDecoder().decode(bytes);
  if (parse === 'text') return { kind: 'text', text };
  if (parse === 'properties') return { kind: 'json', value: parseProperties(text) };
  try {
    return { kind: 'json', value: parseJson(text) };
  } catch {
    return null;
  }
};
