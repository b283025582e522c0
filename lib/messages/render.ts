import 'server-only';

import { LRUCache } from 'lru-cache';

import type { Text } from '#lib/model/text.ts';
import { namesBy, NO_TITLES } from '#lib/model/titles.ts';
import type { Titles } from '#lib/model/titles.ts';

import en from './en.json' with { type: 'json' };
import { inEnglish } from './english.ts';
import type { Lang } from './lang.ts';
import { createTranslator } from './translator.ts';
import type { Translate } from './translator.ts';
import zh from './zh.json' with { type: 'json' };

const TRANSLATORS: Readonly<Record<Lang, Translate>> = {
  en: inEnglish,
  zh: createTranslator('zh', zh),
};

/** A translator with the times of a zone; undefined: the server's. */
export const translatorIn = (lang: Lang, timeZone: string | undefined): Translate =>
  timeZone === undefined ? TRANSLATORS[lang] : createTranslator(lang, { en, zh }[lang], undefined, timeZone);

/** Open pages get the same sentences every second. The size counts characters, and suits a thousand clusters in trouble. */
const rendered = new LRUCache<string, string>({
  maxSize: 3_000_000,
  sizeCalculation: (text, key) => text.length + key.length,
});

/** Those that the cached sentences have. */
let renderedWith = NO_TITLES;

/**
 * Renders a message on the server, which has all languages. The browser loads only the reader's.
 * @param today times on other days include the day; absent: no day is shown
 */
export const renderText = (text: Text, lang: Lang, titles: Titles = NO_TITLES, today?: Date): string => {
  const isTitled = titles !== NO_TITLES;
  if (isTitled && titles !== renderedWith) {
    rendered.clear();
    renderedWith = titles;
  }
  const key = JSON.stringify([lang, isTitled, today?.toDateString(), text.code, text.params]);
  let result = rendered.get(key);
  if (result === undefined) rendered.set(key, (result = TRANSLATORS[lang](text, namesBy(titles), today)));
  return result;
};
