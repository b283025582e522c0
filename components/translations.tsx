'use client';

import { createContext, use, useMemo, useSyncExternalStore } from 'react';

import type { TextDto } from '#lib/http/schema.ts';
import type { Lang } from '#lib/messages/lang.ts';
import type { MessageCode, ParamsOf } from '#lib/messages/message.ts';
import { createTranslator } from '#lib/messages/translator.ts';
import type { Catalog, Translate } from '#lib/messages/translator.ts';

/** Only the reader's language is loaded. Until it is there, the page shows the server's HTML. */
const LOADERS: Readonly<Record<Lang, () => Promise<{ readonly default: Catalog }>>> = {
  en: () => import('#lib/messages/en.json'),
  zh: () => import('#lib/messages/zh.json'),
};
const catalogs = new Map<Lang, Promise<Catalog>>();
const catalogOf = (lang: Lang): Promise<Catalog> => {
  const known = catalogs.get(lang);
  if (known !== undefined) return known;
  const catalog = LOADERS[lang]().then((module) => module.default);
  catalogs.set(lang, catalog);
  catalog.catch(() => catalogs.delete(lang)); // the next attempt loads it again
  return catalog;
};

interface Translations {
  readonly lang: Lang;
  readonly translate: Translate;
  /** Names the day of times on other days than the given one. */
  readonly translatorFor: (day: Date) => Translate;
  /** Translates the server's sentences again, in the user's calendar and time zone. */
  readonly write: (text: TextDto) => string;
}

const TranslationsContext = createContext<Translations | null>(null);

const never = (): (() => void) => () => undefined;

export const LangProvider = ({ value: lang, children }: { value: Lang; children: React.ReactNode }) => {
  const catalog = use(catalogOf(lang));
  /** Null until hydration: the server doesn't know the user's day. */
  const today = useSyncExternalStore(
    never,
    () => new Date().toDateString(),
    () => null,
  );
  const translations = useMemo((): Translations => {
    const translatorFor = (day: Date): Translate => createTranslator(lang, catalog, day);
    const translateToday = today === null ? null : translatorFor(new Date(today));
    return {
      lang,
      translate: createTranslator(lang, catalog),
      translatorFor,
      write: (text) => translateToday?.(text) ?? text.text,
    };
  }, [lang, catalog, today]);
  return <TranslationsContext value={translations}>{children}</TranslationsContext>;
};

const useContextTranslations = (): Translations => {
  const translations = use(TranslationsContext);
  if (translations === null) throw new Error('translations need a LangProvider');
  return translations;
};

export const useLang = (): Lang => useContextTranslations().lang;

/** What stands between two sentences. */
export const useBetween = (): string => (useLang() === 'zh' ? '' : ' ');

/** Translates messages of the UI to the user's language. */
export const useTranslations = () => {
  const { translate } = useContextTranslations();
  return useMemo(
    () =>
      <K extends MessageCode>(code: K, ...[params]: ParamsOf<K>): string =>
        translate({ code, params: params ?? {} }),
    [translate],
  );
};

/** Renders the server's sentences in the user's calendar and time zone, and unchanged until hydration. */
export const useText = (): Translations['write'] => useContextTranslations().write;

/** For texts that aren't about today: names the day of times on other days than the given one. */
export const useTranslatorFor = (): Translations['translatorFor'] => useContextTranslations().translatorFor;
