import { setupI18n } from '@lingui/core';
import { compileMessage } from '@lingui/message-utils/compileMessage';

import type { Text, TextParam } from '#lib/model/text.ts';
import type { NamedKind, NameOf } from '#lib/model/titles.ts';
import { bytesText } from '#lib/model/units/bytes.ts';

import { writeSpan } from './duration.ts';
import { writeInstant } from './instant.ts';
import type { Lang } from './lang.ts';
import { NAMED_PARAMS, partsOfList } from './named.ts';
import { isolated } from './visible.ts';

/** The messages of one language, by code, in the ICU message format. */
export type Catalog = Readonly<Record<string, string>>;

/**
 * Renders a message. If the catalog lacks it, this returns the server's `text`, or else the code.
 * @param nameOf absent: ids are shown
 * @param today replaces the day that the translator was made for
 */
export type Translate = (text: Text & { readonly text?: string }, nameOf?: NameOf, today?: Date) => string;

/** Compiled messages. Lingui would compile them again for each call. */
const compiled = new Map<string, ReturnType<typeof compileMessage>>();
const compile = (message: string): ReturnType<typeof compileMessage> => {
  const known = compiled.get(message) ?? compileMessage(message);
  compiled.set(message, known);
  return known;
};

const instantOf = (
  text: string,
  lang: Lang,
  today: Date | undefined,
  timeZone: string | undefined,
  namesZone: boolean,
): string => {
  const at = new Date(text);
  // Some callers pass a time that is already written, and `Date` would take `3 Jan, 12:00` for one of 2001.
  return !/^\d{4}-/.test(text) || Number.isNaN(at.getTime())
    ? text
    : writeInstant(at, lang, today, timeZone, namesZone);
};

/** Names come from outside. An unknown value is shown as a question mark, never as a zero or an empty text. */
const shown = (value: TextParam): string | number =>
  value === null ? '?' : typeof value === 'string' ? isolated(value) : Number(value);

/** A Chinese unit needs no space before Chinese text; a Latin one does. */
const CHINESE_UNIT = /(\d\u00a0(?:\u5929|\u5c0f\u65f6|\u5206\u949f|\u79d2)) (?=[\u3400-\u9fff])/g; // 天, 小时, 分钟, 秒

/** As in "Next: restart", with the letter after it. */
const LABEL = /^[^:\uff1a]*[:\uff1a] ?(.)/u;

/** Not every system numbers its leaders' terms. */
const NO_TERM = '\uE000';
const IN_BRACKETS = new RegExp(` \\(${NO_TERM}\\)|（${NO_TERM}）`, 'g');

/**
 * @param today the reader's current day: times on other days include the day; absent: no day is shown
 * @param timeZone absent: that of the process or browser
 * @param namesZone whether times are followed by their zone
 */
export const createTranslator = (
  lang: Lang,
  catalog: Catalog,
  today?: Date,
  timeZone?: string,
  namesZone = false,
): Translate => {
  const ofNumber =
    (write: (value: number) => string) =>
    (value: unknown): string =>
      typeof value === 'number' ? write(value) : String(value);
  /** A value such as `epoch 4` or `rack r7`: its kind has a message of its own, which writes the rest. */
  const ofKind =
    (codes: string, param: string) =>
    (value: unknown): string => {
      const [kind = '', ...rest] = String(value).split(' ');
      const code = `${codes}.${kind}`;
      const text = rest.join(' ');
      if (!Object.hasOwn(catalog, code)) return String(value);
      return i18n._(code, { [param]: param === 'count' ? Number(text) : text });
    };
  /** Those of the message being rendered, since formatters get only their value. */
  let nameOf: NameOf | undefined;
  let day = today;
  const named = (kind: NamedKind, list: unknown): string =>
    partsOfList(String(list))
      .map((part, i) => (i % 2 === 1 ? part : isolated(nameOf?.(kind, part) ?? part)))
      .join('');
  const termText = ofKind('term', 'text');
  const i18n = setupI18n({
    locale: lang,
    messages: { [lang]: catalog },
    formatters: {
      duration: ofNumber((ms) => writeSpan(ms, lang)),
      decimal: ofNumber((value) => value.toFixed(1)),
      quantity: ofNumber((value) => value.toLocaleString('en')),
      instant: (value: unknown) => instantOf(String(value), lang, day, timeZone, namesZone),
      term: (value: unknown) => (value === '?' ? NO_TERM : termText(value)),
      bytes: ofNumber(bytesText),
      resource: (value: unknown) => {
        const [resource = '', ...part] = String(value).split(' ');
        const name = i18n._(`resource.${resource}`);
        return part.length === 0 ? name : i18n._('limit.part', { name, part: part.join(' ') });
      },
      place: ofKind('place', 'name'),
      places: ofKind('places', 'count'),
      cluster: (value: unknown) => named('cluster', value),
      node: (value: unknown) => named('node', value),
      host: (value: unknown) => named('host', value),
      subject: (value: unknown) => named('subject', value),
      level: (value: unknown) => i18n._(`ui.level.${String(value)}`),
    },
  });
  i18n.setMessagesCompiler(compile);
  return ({ code, params, text: rendered = code }, given, givenDay = today) => {
    if (!Object.hasOwn(catalog, code)) return rendered;
    nameOf = given;
    day = givenDay;
    const values = Object.fromEntries(
      Object.entries(params).map(([name, value]) => {
        const kind = typeof value === 'string' ? NAMED_PARAMS.get(name) : undefined;
        return [name, kind === undefined ? shown(value) : named(kind, value)];
      }),
    );
    const text = i18n
      ._(code, values)
      .replace(CHINESE_UNIT, '$1')
      .replace(IN_BRACKETS, '')
      .replaceAll(NO_TERM, '?');
    return params.labelled === false
      ? text.replace(LABEL, (_label, first: string) => first.toUpperCase())
      : text;
  };
};
