import { alertFunctions } from '#lib/alerting/rules/template/alert-functions.ts';
import { asText } from '#lib/alerting/rules/template/function.ts';
import type { TemplateFunctions } from '#lib/alerting/rules/template/function.ts';
import { timeOf, ZERO_TIME_MS } from '#lib/alerting/rules/template/methods.ts';
import { formatTime } from '#lib/alerting/rules/template/time-format.ts';
import { parseTime } from '#lib/alerting/rules/template/time-parse.ts';
import { durationValue, valueText } from '#lib/alerting/rules/template/value.ts';
import type { ListValue, MapValue, Value } from '#lib/alerting/rules/template/value.ts';
import { utcOffsetMinutes } from '#lib/model/local-time.ts';
import type { Ms } from '#lib/model/time.ts';
import { parseGoDuration } from '#lib/model/units/go-duration.ts';

import { itemsOf, texts } from './template-data.ts';
import { toJson } from './template-json.ts';

/** Each `append` copies its list, so a loop that makes a long one would block the thread. */
const MAX_ITEMS = 10_000;

const listOf = (items: readonly Value[]): ListValue => {
  if (items.length > MAX_ITEMS) throw new Error(`a list has more than ${MAX_ITEMS} items`);
  return { kind: 'list', type: '[]interface {}', items };
};

/** @param values keys and their values in turn */
const dictOf = (values: readonly Value[]): MapValue => {
  const entries = new Map<string, Value>();
  for (let i = 0; i < values.length; i += 2) {
    const [key, value] = [values[i], values[i + 1]];
    if (typeof key !== 'string' || value === undefined)
      throw new Error('dict takes pairs of a string and a value');
    entries.set(key, value);
  }
  return { kind: 'map', type: 'map[string]interface {}', entries, zero: null };
};

const fail = (reason: string): never => {
  throw new Error(reason);
};

/** With the alphabet for URLs, and with padding. */
const toBase64 = (text: string): string =>
  Buffer.from(text).toString('base64').replaceAll('+', '-').replaceAll('/', '_');

const fromBase64 = (text: string): string =>
  text.length % 4 === 0 && /^[\w-]*={0,2}$/.test(text)
    ? Buffer.from(text, 'base64url').toString()
    : fail('illegal base64 data');

const FUNCTIONS: TemplateFunctions = {
  ...alertFunctions({
    externalUrl: '',
    query: () => {
      throw new Error('notifications can’t run queries');
    },
  }),
  join: {
    parameters: ['string', 'any'],
    call: ([separator, list]) => itemsOf(list).map(valueText).join(asText(separator)),
  },
  stringSlice: { parameters: [], variadic: 'string', call: (items) => texts(items.map(asText)) },
  trimSpace: { parameters: ['string'], call: ([text]) => asText(text).trim() },
  date: {
    parameters: ['string', 'any'],
    call: ([layout, time]) =>
      formatTime(timeOf(time).unixMs, timeOf(time).offsetMinutes ?? 0, asText(layout)),
  },
  tz: {
    parameters: ['string', 'any'],
    call: ([zone, time]) => {
      const { unixMs } = timeOf(time);
      return { kind: 'time', unixMs, offsetMinutes: utcOffsetMinutes(unixMs, asText(zone)) };
    },
  },
  toDate: {
    parameters: ['string', 'string'],
    call: ([layout, text]) =>
      parseTime(asText(layout), asText(text)) ?? { kind: 'time', unixMs: ZERO_TIME_MS },
  },
  mustToDate: {
    parameters: ['string', 'string'],
    call: ([layout, text]) =>
      parseTime(asText(layout), asText(text)) ?? fail('the time doesn’t fit the layout'),
  },
  addDuration: {
    parameters: ['string', 'any'],
    call: ([text, time]) =>
      BigInt(Math.floor(timeOf(time).unixMs + (parseGoDuration(asText(text)) ?? fail('invalid duration')))),
  },
  base64encode: { parameters: ['string'], call: ([text]) => toBase64(asText(text)) },
  base64decode: { parameters: ['string'], call: ([text]) => fromBase64(asText(text)) },
  urlUnescape: {
    parameters: ['string'],
    call: ([text]) => decodeURIComponent(asText(text).replaceAll('+', ' ')),
  },
  safeUrl: { parameters: ['string'], call: ([text]) => asText(text) },
  toJson: { parameters: ['any'], call: ([value = null]) => toJson(value) },
  list: { parameters: [], variadic: 'any', call: listOf },
  append: {
    parameters: ['any'],
    variadic: 'any',
    call: ([list, ...more]) => listOf([...itemsOf(list), ...more]),
  },
  dict: { parameters: [], variadic: 'any', call: dictOf },
};

/** The functions of Alertmanager's templates, for a message that is sent at a time. */
export const functionsAt = (at: Ms): TemplateFunctions => ({
  ...FUNCTIONS,
  now: { parameters: [], call: () => ({ kind: 'time', unixMs: at }) },
  since: { parameters: ['any'], call: ([time]) => durationValue(at - timeOf(time).unixMs) },
});
